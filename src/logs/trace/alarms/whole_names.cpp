// A name reaches back over plain words. It stops at the time stamp, at a mark such as a colon, and
// at any word that may differ between the line of an alarm and that of its end.

#include "trace/alarms/whole_names.hpp"

#include <algorithm>
#include <vector>

#include "trace/text/predicates.hpp"
#include "trace/text/vocabulary.hpp"
#include "trace/time/decimal.hpp"
#include "trace/time/log_stamps.hpp"

namespace flatline::trace {
namespace {

const WordList kLevelsOfLine("log level"), kTagsOfLine("log tag");
const WordList kDownInLine("log down"), kUpInLine("log up");
const WordList kTitlesOfName("log name title"), kNounsOfName("log name noun");

bool is_capital_letter(char c) {
  return c >= 'A' && c <= 'Z';
}

bool is_in_plain_word(char c) {
  return is_letter_byte(c) || is_digit(c) || std::string_view("-_.'/#").contains(c);
}

// The plain word that ends at `end`. Empty if it is none, or a part of something else.
std::string_view word_before(std::string_view line, std::size_t from, std::size_t end) {
  std::size_t begin = end;
  while (begin > from && is_in_plain_word(line[begin - 1])) --begin;
  const std::string_view word = line.substr(begin, end - begin);
  if (word.empty() || word.back() == '.' || (begin > from && line[begin - 1] == ':')) return {};
  return is_letter_byte(word.front()) || is_digit(word.front()) ? word : std::string_view();
}

bool may_vary(std::string_view word) {
  return kLevelsOfLine.has(word) || kTagsOfLine.has(word) || kDownInLine.has(word) ||
         kUpInLine.has(word);
}

// Such a word is a counter, or a tag like "FIRING". Short ones in capitals may be "DNS" or "HTTP".
bool is_no_part_of_name(std::string_view word, std::string_view last) {
  constexpr std::size_t kLongestAcronym = 4;
  const bool is_in_capitals = std::ranges::all_of(word, is_capital_letter);
  return has_digit(word) ||
         (is_in_capitals && (word.size() > kLongestAcronym || !kNounsOfName.has(last)));
}

// Without an address, only words such as those of "Mail Server" or "Camera 2" belong together.
bool belongs_before(std::string_view word, std::string_view last) {
  if (kNounsOfName.has(last)) return true;
  return is_capital_letter(word.front()) &&
         (all_digits(last) ||
          (is_capital_letter(last.front()) && std::ranges::all_of(last, is_letter_byte)));
}

// A client's port differs from one connection to the next.
std::string without_own_port(std::string name) {
  constexpr std::size_t kDigits = 5;
  constexpr std::string_view kFirstEphemeral = "32768";
  const std::size_t colon = name.rfind(':');
  if (colon == std::string::npos) return name;
  const std::string_view port = std::string_view(name).substr(colon + 1, kDigits);
  if (port.size() == kDigits && all_digits(port) && port >= kFirstEphemeral &&
      colon + kDigits + 2 >= name.size())
    name.erase(colon, kDigits + 1);
  return name;
}

// The place of the bracket that is closed just before `end`.
std::optional<std::size_t> begin_of_address(std::string_view line, std::size_t from,
                                            std::size_t end) {
  constexpr std::size_t kLongestAddress = 255;
  if (line[end - 1] != ')' && line[end - 1] != ']') return std::nullopt;
  const std::size_t open = line.rfind(line[end - 1] == ')' ? '(' : '[', end - 1);
  const bool is_near = open != std::string_view::npos && open >= from && open + 2 < end &&
                       end - open <= kLongestAddress;
  return is_near ? std::optional(open) : std::nullopt;
}

}  // namespace

std::optional<WholeName> whole_name(std::string_view line, std::size_t from, std::size_t end) {
  constexpr std::size_t kMostWords = 5;
  if (const auto stamp = find_log_stamp(line); stamp && stamp->end < end)
    from = std::max(from, stamp->end);
  if (end <= from) return std::nullopt;
  const std::optional<std::size_t> open = begin_of_address(line, from, end);
  std::size_t at = open.value_or(end);
  if (open && at > from && line[at - 1] == ' ') --at;
  const std::size_t end_of_words = at;
  std::vector<std::string_view> words;  // the last first
  while (words.size() < kMostWords) {
    const std::string_view word = word_before(line, from, at);
    if (word.empty() || may_vary(word) ||
        (!words.empty() && (is_no_part_of_name(word, words.front()) ||
                            (!open && !belongs_before(word, words.front())))))
      break;
    words.push_back(word);
    at -= word.size();
    if (at == from || line[at - 1] != ' ') break;
    --at;
  }
  while (words.size() > 1 && kTitlesOfName.has(words.back())) words.pop_back();
  if (!open && words.size() < 2) return std::nullopt;
  const std::size_t begin =
      words.empty() ? *open : static_cast<std::size_t>(words.back().data() - line.data());
  if (open) {
    const std::string_view address = line.substr(*open + 1, end - *open - 2);
    if (words.empty() || line.substr(begin, end_of_words - begin) == address)
      return WholeName{without_own_port(std::string(address)), begin};
  }
  const std::string name(line.substr(begin, end - begin));
  return WholeName{open ? without_own_port(name) : name, begin};
}

}  // namespace flatline::trace
