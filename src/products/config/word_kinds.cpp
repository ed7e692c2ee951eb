// Classifies and normalises the words of a configuration by their spelling.

#include "config/word_kinds.hpp"

#include <algorithm>
#include <array>
#include <cctype>

#include "base/text.hpp"
#include "base/words.hpp"

namespace flatline::config {

bool is_one_of(std::string_view word, std::initializer_list<std::string_view> words) {
  return std::find(words.begin(), words.end(), word) != words.end();
}

bool is_english(const Word& word) {
  constexpr std::array<std::string_view, 24> kWords{
      "the",    "was",  "were",  "we",   "our",  "you",    "your",    "is",
      "are",    "been", "had",   "has",  "that", "should", "must",    "because",
      "please", "used", "would", "will", "than", "before", "earlier", "formerly"};
  return !word.assigns && !word.text.starts_with('-') &&
         std::find(kWords.begin(), kWords.end(), word.name) != kWords.end();
}

std::optional<int> indent_asked_by(std::string_view piece) {
  constexpr std::string_view kIndent = "indent ";
  const std::size_t at = piece.rfind(kIndent);
  if (at == std::string_view::npos) return std::nullopt;
  piece.remove_prefix(at + kIndent.size());
  const auto count =
      parse_count(piece.substr(0, std::min<std::size_t>(3, piece.find_first_not_of("0123456789"))));
  return count.ok() ? std::optional(static_cast<int>(count.value())) : std::nullopt;
}

std::string name_of(std::string_view word) {
  if (word.starts_with("-D")) word.remove_prefix(2);
  while (word.size() > 1 && word[0] == '-' && !is_digit(word[1])) word.remove_prefix(1);
  return lower_case(word);
}

bool holds_prose(std::string_view name) {
  constexpr std::array<std::string_view, 17> kNames{
      "description", "desc",    "note",    "notes",     "comment",     "comments",
      "_comment",    "summary", "message", "msg",       "help",        "remarks",
      "doc",         "title",   "todo",    "changelog", "change-cause"};
  // kubectl keeps an old copy of the manifest in an annotation, whose name has a prefix.
  name = without_folders(name);
  return name == "last-applied-configuration" ||
         std::find(kNames.begin(), kNames.end(), name) != kNames.end();
}

bool holds_flags(std::string_view name) {
  return name == "command" || name == "args";
}

bool inserts_block(std::string_view text) {
  constexpr std::size_t kFront = 40;
  const std::string_view front = text.substr(0, kFront);
  const std::string_view line = front.substr(0, front.find('\n'));
  return line.starts_with("{{") && (line.find("toYaml") != std::string_view::npos ||
                                    line.find("tpl ") != std::string_view::npos ||
                                    line.find("include ") != std::string_view::npos);
}

bool belongs_to_name(char c) {
  return std::isalnum(static_cast<unsigned char>(c)) != 0 || c == '_';
}

std::size_t size_of_name(std::string_view code) {
  return static_cast<std::size_t>(std::find_if_not(code.begin(), code.end(), belongs_to_name) -
                                  code.begin());
}

std::string_view last_part(std::string_view path) {
  return path.substr(path.rfind('.') + 1);
}

std::string last_key(const Word& word) {
  const std::size_t mark = word.name.find_last_of(".?&");
  if (mark == std::string::npos) return word.name;
  return (word.name[mark] == '.' ? "" : "?") + word.name.substr(mark + 1);
}

std::string letters_of(std::string_view name) {
  std::string out = lower_case(name);
  std::erase_if(out, [](char c) { return c == '.' || c == '-' || c == '_'; });
  return out;
}

bool is_name_of_entry(const std::vector<Word>& words, std::size_t at) {
  return at > 0 && at < words.size() &&
         is_one_of(words[at - 1].name,
                   {"name", "key", "option", "path", "parameterkey", "optionname"});
}

bool is_key(const std::vector<Word>& words, std::size_t at) {
  const Word& word = words[at];
  if (word.is_prose || word.is_directive || word.holds == Holds::nothing || has_variable(word.text))
    return false;
  return word.holds != Holds::unparsed || word.assigns || (word.begins && !word.is_in_string) ||
         is_name_of_entry(words, at);
}

bool has_variable(std::string_view word) {
  return word.find_first_of("${<%@") != std::string_view::npos;
}

}  // namespace flatline::config
