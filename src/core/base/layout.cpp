// Breaks text into lines for a terminal. Words are first tied together: a command must stay on one
// line so that users can paste it, and a number should stay beside its unit.
#include "base/layout.hpp"

#include <utf8proc.h>

#include <algorithm>
#include <array>
#include <cstdint>

#include "base/printable.hpp"
#include "base/utf8.hpp"
#include "base/words.hpp"

namespace flatline::layout {
namespace {

/// How a word is tied to the one before it.
enum class Tie : std::uint8_t {
  none,
  loose,  ///< They share a line if a line can hold them.
  firm,   ///< They always share a line.
};

struct Word {
  std::string_view text;
  std::size_t blanks = 1;  ///< Before it.
  Tie tie = Tie::none;
  bool is_quoted = false;  ///< The blanks before it stand inside quotation marks.
};
using Words = std::vector<Word>;

constexpr std::size_t kLongestQuote = 32;
constexpr std::size_t kLeastRoom = 16;

// Chinese and Japanese characters take two columns, and a combining accent takes none.
std::size_t columns_of(Character one) {
  if (one.code < 0x80 || one.code == Character::kInvalid) return 1;
  return static_cast<std::size_t>(utf8proc_charwidth(static_cast<utf8proc_int32_t>(one.code)));
}

// An apostrophe inside a word opens no quotation.
bool opens_quote(std::string_view text, std::size_t at) {
  const char sign = text[at];
  const bool is_first =
      at == 0 || std::string_view(" =('").find(text[at - 1]) != std::string_view::npos;
  return (sign == '"' || sign == '`' || (sign == '\'' && is_first)) &&
         text.find(sign, at + 1) != std::string_view::npos;
}

Words words_of(std::string_view text) {
  Words words;
  char open = 0;
  std::size_t end = 0;
  for (std::size_t at = text.find_first_not_of(' '); at != std::string_view::npos;
       at = text.find_first_not_of(' ', end)) {
    const std::size_t blanks = at - end;
    end = std::min(text.find(' ', at), text.size());
    words.push_back({text.substr(at, end - at), blanks, Tie::none, open != 0});
    for (std::size_t i = at; i < end; ++i) {
      if (text[i] == open) {
        open = 0;
      } else if (open == 0 && opens_quote(text, i)) {
        open = text[i];
      }
    }
  }
  return words;
}

std::string_view bare(std::string_view word) {
  word.remove_prefix(std::min(word.find_first_not_of("([`"), word.size()));
  return word.substr(0, word.find_last_not_of(")]`.,;:?") + 1);
}

bool is_option(std::string_view word) {
  word = bare(word);
  return word.size() > 1 && word[0] == '-' && !is_digit(word[1]);
}

// An option, a file, a number, a placeholder or a sign of the shell.
bool is_argument(std::string_view word) {
  return word.starts_with('\'') ||
         bare(word).find_first_not_of("abcdefghijklmnopqrstuvwxyz'") != std::string_view::npos;
}

bool is_unit(std::string_view word) {
  constexpr std::array<std::string_view, 9> kUnits{"%", "ns",  "us", "µs", "ms",
                                                   "s", "min", "h",  "d"};
  return std::find(kUnits.begin(), kUnits.end(), bare(word)) != kUnits.end();
}

bool ends_clause(const Words& words, std::size_t i) {
  if (i + 1 == words.size()) return true;
  const std::string_view word = words[i].text;
  return !words[i + 1].is_quoted && !word.ends_with("...") &&
         std::string_view(".,;:?)`").find(word.back()) != std::string_view::npos;
}

// The last word of the command that begins at `first`. A command ends with its clause, or before
// plain words that cannot be subcommands: more than kMostPlain in a row, or any after an option.
std::size_t end_of_command(const Words& words, std::size_t first) {
  constexpr std::size_t kMostPlain = 3;  // flatline explain system etcd
  std::size_t last = first;
  bool has_options = false;
  for (std::size_t i = first + 1; !ends_clause(words, i - 1); ++i) {
    const Word& word = words[i];
    if (word.text.starts_with('(')) return i - 1;
    if (word.is_quoted || is_argument(word.text) || is_option(words[i - 1].text)) last = i;
    if (has_options && last != i) return last;
    has_options = word.text != "|" && word.text != "&&" && (has_options || is_option(word.text));
    if (i - last > kMostPlain) return std::max(last, first + 1);
    if (ends_clause(words, i)) return i;
  }
  return last;
}

// A command is flatline's own, or it follows a colon and has an option: "run: ping -D HOST".
bool begins_command(const Words& words, std::size_t i) {
  if (bare(words[i].text) == "flatline") return true;
  if (i == 0 || !words[i - 1].text.ends_with(':') || is_argument(words[i].text)) return false;
  const std::size_t last = end_of_command(words, i);
  const bool has_option =
      std::any_of(&words[i], &words[last] + 1, [](const Word& w) { return is_option(w.text); });
  return has_option && ends_clause(words, last) && words[i].text != "expected";
}

std::size_t span_of(const Words& words, std::size_t first, std::size_t end) {
  std::size_t width = width_of(words[first].text);
  for (std::size_t i = first + 1; i < end; ++i) width += words[i].blanks + width_of(words[i].text);
  return width;
}

void tie_loosely(Words& words) {
  for (std::size_t i = 1; i < words.size(); ++i) {
    const std::string_view before = words[i - 1].text;
    const bool is_value = is_option(before) && !ends_clause(words, i - 1) &&
                          is_argument(words[i].text) && !is_option(words[i].text) &&
                          !before.ends_with(']');
    if (is_value || (is_digit(before.back()) && is_unit(words[i].text))) words[i].tie = Tie::loose;
  }
  for (std::size_t first = 0, end = 1; first < words.size(); first = end++) {
    while (end < words.size() && words[end].is_quoted) ++end;
    // An interval: (160 to 570).
    if (first + 2 < words.size() && words[first].text.starts_with('(') &&
        words[first + 1].text == "to")
      end = first + 3;
    if (span_of(words, first, end) > kLongestQuote) continue;
    for (std::size_t i = first + 1; i < end; ++i) words[i].tie = Tie::loose;
  }
}

void tie_commands(Words& words) {
  for (std::size_t i = 0; i < words.size(); ++i) {
    if (!begins_command(words, i)) continue;
    // A line of usage may be broken, because nobody pastes it.
    if (i > 0 && lower_case(words[i - 1].text) == "usage:") continue;
    for (const std::size_t last = end_of_command(words, i); i < last;) words[++i].tie = Tie::firm;
  }
}

// The options of "sweep again with --axis ...": each stays whole, and all share a line if they fit.
void tie_added_options(Words& words) {
  for (std::size_t i = 2; i < words.size(); ++i) {
    if (words[i - 2].text != "again" || words[i - 1].text != "with" || !is_option(words[i].text))
      continue;
    for (const std::size_t last = end_of_command(words, i); i < last;) {
      Word& word = words[++i];
      word.tie = is_option(word.text) && !word.is_quoted ? Tie::loose : Tie::firm;
    }
  }
}

// The end of the words from `first` on that have to share a line.
std::size_t end_of_piece(const Words& words, std::size_t first, std::size_t width) {
  const auto end_with = [&](Tie least) {
    std::size_t end = first + 1;
    while (end < words.size() && words[end].tie >= least) ++end;
    return end;
  };
  const std::size_t end = end_with(Tie::loose);
  return span_of(words, first, end) <= width ? end : end_with(Tie::firm);
}

std::vector<std::string> filled(const Words& words, std::size_t width) {
  std::vector<std::string> out(1);
  std::size_t used = 0;
  for (std::size_t first = 0, end = 0; first < words.size(); first = end) {
    end = end_of_piece(words, first, width);
    if (used > 0 && used + words[first].blanks + span_of(words, first, end) > width) {
      out.emplace_back();
      used = 0;
    }
    for (std::size_t i = first; i < end; ++i) {
      const std::size_t blanks = out.back().empty() ? 0 : words[i].blanks;
      out.back().append(blanks, ' ').append(words[i].text);
      used += blanks + width_of(words[i].text);
    }
  }
  return out;
}

std::size_t room_after(std::size_t indent, std::size_t width) {
  return std::max(width - std::min(width, indent), std::min(width, kLeastRoom));
}

// An indented line that begins with flatline, or that has options and is no sentence.
bool is_command_line(std::string_view line) {
  if (!line.starts_with(' ')) return false;
  const Words words = words_of(line);
  if (words.empty() || words.front().text == "flatline") return true;
  if (is_argument(words.front().text) || line.ends_with('.')) return false;
  return std::any_of(words.begin(), words.end(), [](const Word& w) { return is_option(w.text); });
}

}  // namespace

std::size_t width_of(std::string_view text) {
  std::size_t width = 0;
  for (Character one; !text.empty(); text.remove_prefix(one.size))
    width += columns_of(one = first_character(text));
  return width;
}

std::string_view front_within(std::string_view text, std::size_t width) {
  std::size_t end = 0;
  for (std::size_t used = 0; end < text.size();) {
    const Character one = first_character(text.substr(end));
    if ((used += columns_of(one)) > width) break;
    end += one.size;
  }
  return text.substr(0, end);
}

std::size_t longest_word(std::string_view text) {
  std::size_t longest = 0;
  for (const Word& word : words_of(text)) longest = std::max(longest, width_of(word.text));
  return longest;
}

std::vector<std::string> lines_of(std::string_view paragraph, std::size_t width) {
  const std::string plain = printable(paragraph);
  Words words = words_of(plain);
  tie_loosely(words);
  tie_commands(words);
  tie_added_options(words);
  return filled(words, width);
}

std::string paragraph(std::string_view text, std::size_t width, std::string_view lead) {
  if (text.empty() && lead.find_first_not_of(' ') == std::string_view::npos) return {};
  const std::size_t indent = width_of(lead);
  std::string out;
  for (const std::string& line : lines_of(text, room_after(indent, width))) {
    out.append(out.empty() ? std::string(lead) : std::string(indent, ' ')).append(line);
    out.erase(out.find_last_not_of(' ') + 1).push_back('\n');
  }
  return out;
}

std::string lines(std::string_view text, std::size_t width) {
  std::string out;
  while (!text.empty()) {
    const std::string_view line = text.substr(0, text.find('\n'));
    text.remove_prefix(std::min(line.size() + 1, text.size()));
    if (width_of(line) <= width || is_command_line(line)) {
      out.append(line).push_back('\n');
    } else {
      out += paragraph(line, width, line.substr(0, line.find_first_not_of(' ')));
    }
  }
  return out;
}

std::string entry(std::string_view name, std::string_view meaning, std::size_t indent,
                  std::size_t width) {
  constexpr std::size_t kRoomForMeaning = 36, kNarrowIndent = 6;
  if (indent + kRoomForMeaning > width) indent = std::min(indent, kNarrowIndent);
  const std::size_t used = width_of(name);
  if (used + 2 <= indent)
    return paragraph(meaning, width, std::string(name) + std::string(indent - used, ' '));
  return lines(name, width) + paragraph(meaning, width, std::string(indent, ' '));
}

std::string command(std::string_view text, std::size_t width, std::size_t indent) {
  constexpr std::size_t kFurther = 4, kBackslash = 2;
  const std::string margin(indent, ' ');
  if (indent + width_of(text) <= width) return margin + std::string(text) + "\n";
  Words words = words_of(text);
  for (std::size_t i = 1; i < words.size(); ++i) {
    if (is_option(words[i - 1].text) && !is_option(words[i].text)) words[i].tie = Tie::loose;
    if (words[i].is_quoted) words[i].tie = Tie::firm;
  }
  std::string out;
  const std::string between = " \\\n" + margin + std::string(kFurther, ' ');
  for (const std::string& line : filled(words, room_after(indent + kFurther + kBackslash, width)))
    out.append(out.empty() ? margin : between).append(line);
  return out + "\n";
}

std::string shortened(std::string_view text, std::size_t width) {
  if (width_of(text) <= width) return std::string(text);
  const std::string_view dots = std::string_view("...").substr(0, width);
  return std::string(front_within(text, width - dots.size())).append(dots);
}

}  // namespace flatline::layout
