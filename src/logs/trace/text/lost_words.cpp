// Compares words with the vocabulary, whatever stands in the places of their accents.

#include "trace/text/lost_words.hpp"

#include <algorithm>
#include <set>
#include <string>

#include "base/utf8.hpp"
#include "trace/text/vocabulary.hpp"
#include "trace/time/decimal.hpp"

namespace flatline::trace {
namespace {

// Takes the next run of letters off the front; empty if there is none.
std::string_view take_letters(std::string_view& text) {
  const auto begin = std::find_if(text.begin(), text.end(), is_letter_byte);
  const auto end = std::find_if_not(begin, text.end(), is_letter_byte);
  text.remove_prefix(static_cast<std::size_t>(end - text.begin()));
  return {begin, end};
}

// "Échec" is "?chec" in UTF-8 and in any encoding with one byte a letter.
std::string without_accents(std::string_view word) {
  return lower_case(valid_utf8(masked(word), [](char32_t code) { return code >= 0x80; }));
}

// A word without any Latin letter would match every word of its length.
std::set<std::string> accented_words() {
  std::set<std::string> out;
  std::string_view text = built_in_bytes(embedded_files(), "words.txt");
  while (!text.empty()) {
    const std::string word = without_accents(take_letters(text));
    if (word.find('?') != std::string::npos && word.find_first_not_of('?') != std::string::npos)
      out.insert(word);
  }
  return out;
}

}  // namespace

bool has_lost_word(std::string_view line) {
  constexpr std::size_t kLongestWord = 24;
  static const std::set<std::string> keywords = accented_words();
  static const std::set<std::string> of_times{"?s",    "m?r",  "m?rz", "f?v", "f?vr",    "f?vrier",
                                              "mar?o", "ao?t", "ao?",  "d?c", "d?cembre"};
  // In prose, a keyword such as "état" means nothing.
  const bool is_row = line.find_first_of(",;\t|") < line.size() && line.find(": ") > line.size();
  for (std::string_view rest = line; !rest.empty();) {
    const std::string_view word = take_letters(rest);
    if (word.size() > kLongestWord || first_invalid_byte(word) == std::string_view::npos) continue;
    const char before = word.data() == line.data() ? '\n' : *(word.data() - 1);
    if (is_digit(before) && word.front() == '\xa0') return true;
    // 0x92 is the apostrophe of Windows: "node 2's".
    if (word.front() == '\x92') continue;
    const std::string plain = without_accents(word);
    if (of_times.contains(plain) || ((is_row || before == '"') && keywords.contains(plain)))
      return true;
  }
  return false;
}

}  // namespace flatline::trace
