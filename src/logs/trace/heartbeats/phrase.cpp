// Learns the sentence in which an unknown log reports a heartbeat. Words with digits become
// wildcards, and the most frequent sentence wins. Its wildcards and keys become columns.

#include "trace/heartbeats/phrase.hpp"

#include <algorithm>
#include <array>
#include <map>

#include "trace/heartbeats/source.hpp"
#include "trace/table/cells.hpp"
#include "trace/text/predicates.hpp"
#include "trace/text/vocabulary.hpp"

namespace flatline::trace {
namespace {

// A sentence that reports a received heartbeat weighs this many times more than any other.
constexpr std::size_t kHeartbeatWeight = 20;
const WordList kLevels("log level"), kTelling("log telling");
const WordList kSpeaks("heartbeat within"), kSpeakingWords("heartbeat word");
const WordList kFailed("heartbeat failed within"), kOtherNews("heartbeat other within");
const WordList kAlive("alive within"), kNotReceived("heartbeat not received within");

bool equals(std::string_view text, std::string_view lower) {
  return std::equal(text.begin(), text.end(), lower.begin(), lower.end(),
                    [](char a, char b) { return small_letter(a) == b; });
}

bool is_around(char c) {
  return std::string_view("()[]{}<>\"',;:.!").find(c) != std::string_view::npos;
}

std::string_view bare(std::string_view text) {
  while (!text.empty() && is_around(text.front())) text.remove_prefix(1);
  while (!text.empty() && is_around(text.back())) text.remove_suffix(1);
  return text;
}

bool is_key(std::string_view text) {
  return !text.empty() && text.size() <= 40 && !is_digit(text.front()) &&
         std::ranges::all_of(text, [](char c) {
           return is_digit(c) || c == '_' || c == '-' || c == '.' || c == '@' ||
                  small_letter(c) != c || (c >= 'a' && c <= 'z');
         });
}

// Whether a word says nothing by itself: a number, a name with digits, a dash.
bool is_filling(std::string_view word) {
  return has_digit(word) || word.find_first_not_of("-|=*/") == std::string_view::npos;
}

// The text with blanks for what a web page, a chat or a fixed-width export leaves in it. Uses
// `buffer` if there is any.
std::string_view without_markup(std::string_view text, std::string& buffer) {
  using namespace std::string_view_literals;
  constexpr std::array kMarks{"&nbsp;"sv, "\0"sv,    "**"sv,       "<b>"sv,      "</b>"sv,
                              "<i>"sv,    "</i>"sv,  "<p>"sv,      "</p>"sv,     "<br>"sv,
                              "<em>"sv,   "</em>"sv, "<strong>"sv, "</strong>"sv};
  const auto may_begin_one = [](char c) { return c == '<' || c == '&' || c == '*' || c == '\0'; };
  if (std::none_of(text.begin(), text.end(), may_begin_one)) return text;
  buffer = text;
  for (const std::string_view mark : kMarks) {
    for (std::size_t at = 0; (at = buffer.find(mark, at)) != std::string::npos;)
      buffer.replace(at, mark.size(), mark.size(), ' ');
  }
  return buffer;
}

// What texts of the same kind have in common.
struct Shape {
  std::vector<std::string> words;  // empty: a word with digits, which varies
  std::vector<std::string> keys;
  std::size_t count = 0;
  bool is_other = false;  // does not report a received heartbeat

  void add(const Shape& other) {
    count += other.count;
    for (const std::string& key : other.keys) {
      if (std::ranges::find(keys, key) == keys.end()) keys.push_back(key);
    }
  }
  // How many words a matching text must have: "- 12.3" behind "ping OK" is optional.
  [[nodiscard]] std::size_t needed() const {
    std::size_t end = words.size();
    while (end > 0 && is_filling(words[end - 1])) --end;
    const bool goes_on = end > 0 && end < words.size() && !words[end].empty();
    return goes_on && says_success(words[end - 1]) ? end : words.size();
  }
};

std::string sentence_of(const std::vector<std::string>& words) {
  std::string out;
  for (const std::string& word : words) out.append(word).append(" ");
  return out;
}

Shape shape_of_words(const std::vector<Word>& words) {
  Shape out;
  for (const Word& word : words) {
    if (!word.key.empty()) {
      if (std::ranges::find(out.keys, word.key) == out.keys.end()) out.keys.emplace_back(word.key);
      continue;
    }
    if (kLevels.has(word.text)) continue;
    out.words.push_back(has_digit(word.text) ? "" : lower_case(word.text));
  }
  return out;
}

// The one place where two sentences differ, if it is the name of a sender.
std::optional<std::size_t> only_difference(const Shape& a, const Shape& b) {
  if (a.words.size() != b.words.size()) return std::nullopt;
  std::optional<std::size_t> out;
  for (std::size_t i = 0; i < a.words.size(); ++i) {
    if (a.words[i] == b.words[i]) continue;
    if (out || a.is_other != b.is_other || kTelling.has(a.words[i]) || kTelling.has(b.words[i]) ||
        is_bad_result(a.words[i]) || is_bad_result(b.words[i]))
      return std::nullopt;
    out = i;
  }
  return out;
}

using Shapes = std::map<std::vector<std::string>, Shape>;

// The sentences of the texts that speak of heartbeats, or else of all texts.
Shapes shapes_of(std::span<const std::string_view> texts, bool speaks) {
  Shapes out;
  std::vector<Word> words;
  std::string plain;
  for (const std::string_view text : texts) {
    if (speaks && !speaks_of_heartbeats(text)) continue;
    split_words(without_markup(text, plain), words);
    Shape shape = shape_of_words(words);
    shape.words.resize(shape.needed());
    shape.count = 1;
    // A key may be called "timeout"; only the sentence counts.
    const bool is_other =
        speaks ? !tells_of_heartbeat(text) : tells_of_failure(sentence_of(shape.words));
    out.try_emplace(shape.words, Shape{shape.words, {}, 0, is_other}).first->second.add(shape);
  }
  return out;
}

// The most frequent sentence, merged with those that differ only in the sender's name. A sentence
// that reports no received heartbeat wins only if nearly all texts have it: "heartbeat, interval
// 1.002 s".
Shape usual_shape(const Shapes& shapes) {
  const auto weight = [](const auto& one) {
    return one.second.count * (one.second.is_other ? 1 : kHeartbeatWeight);
  };
  const auto most = std::ranges::max_element(
      shapes, [&](const auto& a, const auto& b) { return weight(a) < weight(b); });
  if (most == shapes.end()) return {};
  Shape chosen = most->second;
  std::optional<std::size_t> differs;
  for (const auto& [key, shape] : shapes) {
    const auto at = only_difference(most->second, shape);
    if (!at || (differs && *at != *differs)) continue;
    differs = at;
    chosen.add(shape);
    chosen.words[*at].clear();
  }
  return chosen;
}

// Heartbeats run through a whole log. Lines that come only in blocks, and stop while others go on,
// tell of a state: "heartbeat suspended".
bool speak_in_blocks(std::span<const std::string_view> texts) {
  constexpr std::size_t kLongBlock = 4;
  std::size_t lines = 0, blocks = 0;
  bool spoke = false;
  for (const std::string_view text : texts) {
    const bool speaks = speaks_of_heartbeats(text);
    lines += speaks ? 1 : 0;
    blocks += speaks && !spoke ? 1 : 0;
    spoke = speaks;
  }
  // Several senders make blocks too, but many of them.
  return blocks <= kLongBlock && lines >= kLongBlock * blocks;
}

}  // namespace

void split_words(std::string_view text, std::vector<Word>& out) {
  out.clear();
  for (text = trimmed(text); !text.empty(); text = trimmed(text)) {
    // JSON within a text: {"from":"worker-17","seq":8123}
    std::size_t end = std::min({text.find_first_of(" \t"), text.find(",\""), text.size()});
    if (end == 0) end = 1;
    const std::string_view word = text.substr(0, end);
    const std::size_t equal = word.find('=');
    const std::size_t colon = word.find(':');
    std::size_t mark = equal != std::string_view::npos ? equal : colon;
    if (mark != std::string_view::npos && !is_key(bare(word.substr(0, mark))))
      mark = std::string_view::npos;
    if (mark != std::string_view::npos && mark + 1 < word.size() && word[mark + 1] == '"') {
      const std::size_t close = text.find('"', mark + 2);
      if (close != std::string_view::npos) {
        out.push_back({bare(word.substr(0, mark)), text.substr(mark + 2, close - mark - 2)});
        text.remove_prefix(close + 1);
        continue;
      }
    }
    text.remove_prefix(end);
    if (mark != std::string_view::npos && mark + 1 == word.size() &&
        equal == std::string_view::npos && !text.empty()) {
      // "seq: 8123" is a key and a value, but "heartbeat: from ..." is not, because a plain word
      // follows.
      const std::string_view rest = trimmed(text);
      end = std::min(rest.find_first_of(" \t"), rest.size());
      const std::string_view next = bare(rest.substr(0, end));
      if (has_digit(next) && next.find_first_of("=:") == std::string_view::npos) {
        out.push_back({bare(word.substr(0, mark)), next});
        text = rest.substr(end);
        continue;
      }
    }
    if (mark != std::string_view::npos && mark + 1 < word.size()) {
      out.push_back({bare(word.substr(0, mark)), bare(word.substr(mark + 1))});
    } else if (const std::string_view plain = bare(word); !plain.empty()) {
      out.push_back({{}, plain});
    }
  }
}

bool speaks_of_heartbeats(std::string_view text) {
  if (kSpeaks.is_within(text)) return true;
  while (!text.empty()) {
    const std::size_t end = std::min(text.find_first_of(" \t=:_"), text.size());
    if (kSpeakingWords.has(bare(text.substr(0, end)))) return true;
    text.remove_prefix(std::min(end + 1, text.size()));
  }
  return false;
}

bool tells_of_failure(std::string_view text) {
  return kFailed.is_within(text);
}

bool tells_of_other_heartbeat(std::string_view text) {
  return speaks_of_heartbeats(text) && kNotReceived.is_within(text);
}

bool tells_of_heartbeat(std::string_view text) {
  return speaks_of_heartbeats(text) && !tells_of_failure(text) && !kNotReceived.is_within(text) &&
         !kOtherNews.is_within(text);
}

bool tells_of_life(std::string_view text) {
  return kAlive.is_within(text) && !tells_of_failure(text);
}

std::optional<Phrase> Phrase::learn(std::span<const std::string_view> texts) {
  constexpr std::size_t kFewest = 4;
  Shape chosen = usual_shape(shapes_of(texts, true));
  // A word in a line or two does not decide what the file is.
  bool speaks = chosen.count >= kFewest || (chosen.count > 0 && chosen.count * 3 >= texts.size());
  bool passes_over_others = false;
  if (!speaks || (chosen.count * 2 < texts.size() && (chosen.is_other || speak_in_blocks(texts)))) {
    Shapes shapes = shapes_of(texts, false);
    // A loop also writes a line for each failure.
    std::erase_if(shapes, [](const auto& one) { return one.second.is_other; });
    Shape usual = usual_shape(shapes);
    std::size_t good = 0;
    for (const auto& [words, shape] : shapes) good += shape.count;
    const bool prevails = usual.count > 0 && usual.count * 2 >= good;
    if (!speaks && !prevails) return std::nullopt;
    passes_over_others =
        speaks && prevails && usual.count > chosen.count && tells_of_life(sentence_of(usual.words));
    speaks = speaks && !passes_over_others;
    if (!speaks) chosen = std::move(usual);
  }
  // Other senders may appear later, although the first lines all name the same one.
  for (std::size_t i = 1; speaks && i < chosen.words.size(); ++i) {
    if (chosen.words[i - 1] == "from" && !kTelling.has(chosen.words[i]) &&
        (i + 1 == chosen.words.size() || !chosen.words[i + 1].empty()))
      chosen.words[i].clear();
  }
  Phrase out;
  out.speaks_ = speaks;
  out.passes_over_others_ = passes_over_others;
  out.count_ = chosen.count;
  out.words_ = std::move(chosen.words);
  out.keys_ = std::move(chosen.keys);
  for (std::size_t i = 0; i < out.words_.size(); ++i) {
    if (out.words_[i].empty()) out.names_.push_back(i > 0 ? out.words_[i - 1] : "");
  }
  out.names_.insert(out.names_.end(), out.keys_.begin(), out.keys_.end());
  out.may_go_on_ = !out.words_.empty() && says_success(out.words_.back());
  return out;
}

bool Phrase::match(std::string_view text, std::vector<std::string_view>& fields) {
  split_words(without_markup(text, plain_), found_);
  const std::size_t before = fields.size();
  std::size_t at = 0;
  for (const Word& word : found_) {
    if (!word.key.empty() || kLevels.has(word.text)) continue;
    if (at == words_.size() && may_go_on_ && is_filling(word.text)) continue;
    // "timeout" or "None" may stand where a name or a number is expected.
    const auto has_failed = [&] {
      return says_failure(word.text) ||
             (!speaks_ && (is_bad_result(word.text) || is_blank_cell(word.text)));
    };
    if (at == words_.size() ||
        (words_[at].empty() ? has_failed() : !equals(word.text, words_[at]))) {
      fields.resize(before);
      return false;
    }
    if (words_[at].empty()) fields.push_back(word.text);
    ++at;
  }
  if (at != words_.size()) {
    fields.resize(before);
    return false;
  }
  for (const std::string& key : keys_) {
    const auto found = std::ranges::find(found_, key, &Word::key);
    fields.push_back(found == found_.end() ? std::string_view() : found->text);
  }
  return true;
}

bool Phrase::is_failure() const {
  return tells_of_failure(sentence_of(words_));
}

std::string Phrase::text() const {
  std::string out;
  for (const std::string& word : words_)
    out += (out.empty() ? "" : " ") + (word.empty() ? "*" : word);
  for (const std::string& key : keys_) out += (out.empty() ? "" : " ") + key + "=*";
  return out;
}

}  // namespace flatline::trace
