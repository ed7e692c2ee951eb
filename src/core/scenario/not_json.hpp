// Recognises what people write in place of JSON, so that a refusal can name it.
#pragma once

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

/// Whether a line of JSON has a curly quote where the straight one that ends a text is missing.
/// An editor that replaces quotes as they are typed leaves such lines.
inline bool ends_text_with_curly_quote(std::string_view line) {
  bool is_in_text = false, has_curly = false;
  for (std::size_t at = 0; at < line.size(); ++at) {
    const std::string_view rest = line.substr(at);
    if (!is_in_text && rest.starts_with("//")) break;
    has_curly = has_curly || (is_in_text && rest.starts_with("\u201d"));
    if (line[at] == '"') is_in_text = !is_in_text;
    if (line[at] == '\\') ++at;
  }
  return is_in_text && has_curly;
}

/// REQUIRES: the text is no valid JSON.
inline bool is_yaml(std::string_view text, std::string_view file) {
  const std::size_t first = text.find_first_not_of(" \t\r\n");
  if (first == std::string_view::npos || text[first] == '{' || text[first] == '/') return false;
  if (file.ends_with(".yaml") || file.ends_with(".yml") || text.starts_with("---")) return true;
  return text.starts_with("nodes:") || text.find("\nnodes:") != std::string_view::npos;
}

}  // namespace flatline::scenario
