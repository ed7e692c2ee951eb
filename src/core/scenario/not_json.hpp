// Recognises what people write in place of JSON, so that a refusal can name it.
#pragma once

#include <algorithm>
#include <optional>
#include <string>
#include <string_view>

namespace flatline::scenario {

/// Names a character that looks like a part of JSON, or that cannot be seen. Empty for others.
inline std::string name_of_character(std::string_view character) {
  for (const std::string_view quote : {"\u201c", "\u201d", "\u201e", "\u2018", "\u2019"}) {
    if (character == quote) return "curly quote " + std::string(quote);
  }
  if (character == "\u00a0" || character == "\u202f") return "no-break space";
  return character == "\u200b" || character == "\ufeff" ? "invisible character" : "";
}

/// Whether a text in this line of JSON begins with a straight quote and ends with a curly one. An
/// editor that replaces quotes as they are typed leaves such texts.
inline bool ends_text_with_curly_quote(std::string_view line) {
  constexpr std::string_view kOpening = "\u201c", kClosing = "\u201d", kAfterText = ",:}]";
  line = line.substr(0, line.find("//"));
  const std::size_t curly = line.find(kClosing);
  if (curly == std::string_view::npos || line.find('"') > curly || line.find(kOpening) < curly)
    return false;
  const std::size_t next = line.find_first_not_of(" \t\r", curly + kClosing.size());
  return next == std::string_view::npos || kAfterText.find(line[next]) != std::string_view::npos;
}

/// What stands in a file, and what to write instead.
struct Slip {
  std::string found, fix;
};

/// The habit of another language that has stopped the parser at the byte `at`: a comment with "#",
/// single quotes, a decimal comma, or a key or a value without quotes.
std::optional<Slip> slip_at(std::string_view text, std::size_t at);

/// The line of the byte at `at`, from 1.
inline int line_of_byte(std::string_view text, std::size_t at) {
  return 1 + static_cast<int>(std::ranges::count(text.substr(0, at), '\n'));
}

/// The first line that begins with a Markdown fence, as text from a chat or a wiki has; 0 if none.
inline int fence_line(std::string_view text) {
  const std::size_t at = text.find("```");
  if (at == std::string_view::npos) return 0;
  const std::size_t before = text.substr(0, at).find_last_not_of(" \t");
  return before == std::string_view::npos || text[before] == '\n' ? line_of_byte(text, at) : 0;
}

/// REQUIRES: the text is no valid JSON.
inline bool is_yaml(std::string_view text, std::string_view file) {
  const std::size_t first = text.find_first_not_of(" \t\r\n");
  if (first == std::string_view::npos || text[first] == '{' || text[first] == '/') return false;
  if (file.ends_with(".yaml") || file.ends_with(".yml") || text.starts_with("---")) return true;
  return text.starts_with("nodes:") || text.find("\nnodes:") != std::string_view::npos;
}

}  // namespace flatline::scenario
