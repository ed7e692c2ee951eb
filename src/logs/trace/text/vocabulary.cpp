// Loads the word lists of embedded/words.txt, and looks words up in them regardless of case.

#include "trace/text/vocabulary.hpp"

#include <algorithm>
#include <array>
#include <map>
#include <string>
#include <vector>

#include "base/words.hpp"
#include "flatline/base/check.hpp"
#include "trace/time/decimal.hpp"

namespace flatline::trace {

struct WordList::Entries {
  struct Entry {
    std::string text;
    int place = 0;
    bool begins_word = false;
  };
  std::vector<Entry> all;                  // by their first byte
  std::array<unsigned short, 257> from{};  // where those of each first byte begin
};

namespace {

using KeyRoom = std::array<char, 40>;

// The text in lower case and without separators; empty if it is longer than any entry.
std::string_view key_of_word(std::string_view text, KeyRoom& room) {
  std::size_t length = 0;
  for (std::size_t i = 0; i < text.size(); ++i) {
    char c = small_letter(text[i]);
    if (i > 0 && (c == ' ' || c == '_' || c == '-' || c == '.')) continue;
    if (length == room.size()) return {};
    // Capitals with an accent, in UTF-8.
    const auto code = static_cast<unsigned char>(c);
    if (i > 0 && text[i - 1] == '\xc3' && code >= 0x80 && code <= 0x9e)
      c = static_cast<char>(code + 0x20);
    room[length++] = c;
  }
  return {room.data(), length};
}

bool is_part_of_word(char c) {
  return is_letter_byte(c) || is_digit(c);
}

bool begins_with_entry(std::string_view text, std::string_view entry) {
  for (std::size_t i = 0; i < entry.size(); ++i) {
    const char c = i < text.size() ? small_letter(text[i]) : ' ';
    if (entry[i] == '_' ? is_part_of_word(c) : c != entry[i]) return false;
  }
  return true;
}

void add_entries(std::string_view line, bool within, WordList::Entries& list) {
  while (!line.empty()) {
    std::string_view word = line.substr(0, line.find(", "));
    line.remove_prefix(std::min(line.size(), word.size() + 2));
    const bool begins_word = within && word.starts_with('_');
    if (begins_word) word.remove_prefix(1);
    const bool is_quoted = word.starts_with('"');
    if (is_quoted) word = word.substr(1, word.size() - 2);
    KeyRoom room;
    list.all.push_back({std::string(within || is_quoted ? word : key_of_word(word, room)),
                        static_cast<int>(list.all.size()), begins_word});
  }
}

std::map<std::string_view, WordList::Entries> read_word_lists(std::string_view text) {
  std::map<std::string_view, WordList::Entries> out;
  std::string_view name;
  while (!text.empty()) {
    const std::string_view line = text.substr(0, text.find('\n'));
    text.remove_prefix(std::min(text.size(), line.size() + 1));
    if (line.starts_with('[')) {
      name = line.substr(1, line.size() - 2);
    } else if (!name.empty() && !line.starts_with("# ")) {
      add_entries(line, name.ends_with("within"), out[name]);
    }
  }
  const auto first = [](const auto& entry) { return static_cast<unsigned char>(entry.text[0]); };
  for (auto& [called, list] : out) {
    std::stable_sort(list.all.begin(), list.all.end(),
                     [&](const auto& a, const auto& b) { return first(a) < first(b); });
    for (const auto& entry : list.all) ++list.from[first(entry) + 1U];
    for (std::size_t i = 1; i < list.from.size(); ++i) list.from[i] += list.from[i - 1];
  }
  return out;
}

}  // namespace

const WordList::Entries& WordList::entries() const {
  if (const Entries* known = entries_.load(std::memory_order_acquire)) return *known;
  static const auto kLists = read_word_lists(built_in_bytes(embedded_files(), "words.txt"));
  const auto found = kLists.find(name_);
  FLATLINE_CHECK(found != kLists.end(), "words.txt has each list");
  entries_.store(&found->second, std::memory_order_release);
  return found->second;
}

std::optional<int> WordList::place_of(std::string_view text) const {
  if (text.empty()) return std::nullopt;
  const Entries& list = entries();
  const std::size_t first = static_cast<unsigned char>(small_letter(text.front()));
  if (list.from[first] == list.from[first + 1]) return std::nullopt;
  KeyRoom room;
  const std::string_view key = key_of_word(text, room);
  for (std::size_t i = list.from[first]; i < list.from[first + 1]; ++i) {
    if (list.all[i].text == key) return list.all[i].place;
  }
  return std::nullopt;
}

std::vector<std::string> WordList::texts() const {
  std::vector<std::string> out(entries().all.size());
  for (const auto& entry : entries().all) out[static_cast<std::size_t>(entry.place)] = entry.text;
  return out;
}

bool WordList::is_within(std::string_view text) const {
  const Entries& list = entries();
  for (std::size_t at = 0; at < text.size(); ++at) {
    const std::size_t first = static_cast<unsigned char>(small_letter(text[at]));
    for (std::size_t i = list.from[first]; i < list.from[first + 1]; ++i) {
      const Entries::Entry& entry = list.all[i];
      if (entry.begins_word && at > 0 && is_part_of_word(text[at - 1])) continue;
      if (begins_with_entry(text.substr(at), entry.text)) return true;
    }
  }
  return false;
}

}  // namespace flatline::trace
