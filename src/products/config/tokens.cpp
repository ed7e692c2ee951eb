#include "config/tokens.hpp"

#include <algorithm>
#include <array>
#include <cctype>

#include "config/tree.hpp"
#include "config/word_kinds.hpp"

namespace flatline::config {
namespace {

// The length of the code through the next `closer`, or its whole length if there is none.
std::size_t size_through(std::string_view code, std::string_view closer, std::size_t from) {
  const std::size_t found = code.find(closer, from);
  return found == std::string_view::npos ? code.size() : found + closer.size();
}

std::size_t size_of_comment(std::string_view code, bool is_by_hash) {
  if (code.starts_with(is_by_hash ? "#" : "//")) return size_through(code, "\n", 0);
  return !is_by_hash && code.starts_with("/*") ? size_through(code, "*/", 2) : 0;
}

// A string without a closing quote ends with its line.
std::size_t size_of_string(std::string_view code) {
  if (code.starts_with(R"(""")") || code.starts_with("'''"))
    return size_through(code, code.substr(0, 3), 3);
  if (const std::size_t end = code.starts_with('`') ? code.find('`', 1) : 0;
      end != 0 && end != std::string_view::npos)
    return end + 1;
  std::size_t at = 1;
  while (at < code.size() && code[at] != code[0] && code[at] != '\n')
    at += code[at] == '\\' ? 2U : 1U;
  return std::min(code.size(), at < code.size() && code[at] == code[0] ? at + 1 : at);
}

bool is_of_name(char c) {
  return belongs_to_name(c) || c == '.' || c == '$' || c == '@';
}

Token token_at(std::string_view code) {
  if (code[0] == '"' || code[0] == '\'' || code[0] == '`')
    return {Token::Kind::string, code.substr(0, size_of_string(code))};
  const auto name = std::find_if_not(code.begin(), code.end(), is_of_name) - code.begin();
  if (name > 0) return {Token::Kind::name, code.substr(0, static_cast<std::size_t>(name))};
  // Two question marks and an equals sign would be a trigraph.
  constexpr std::array<std::string_view, 15> kLongMarks{
      "::", "===", "!==", "||=", "?\?=", "||", "??", "?.",
      ":=", "==",  "!=",  "<=",  ">=",   "=>", "+="};
  for (const std::string_view mark : kLongMarks) {
    if (code.starts_with(mark)) return {Token::Kind::mark, code.substr(0, mark.size())};
  }
  return {Token::Kind::mark, code.substr(0, 1)};
}

void pair_brackets(std::vector<Token>& tokens) {
  std::size_t open = Token::kNone;
  for (std::size_t at = 0; at < tokens.size(); ++at) {
    const std::string_view text = tokens[at].text;
    if (open != Token::kNone && (text == ")" || text == "]" || text == "}")) {
      tokens[at].partner = open;
      tokens[open].partner = at;
      open = tokens[open].opener;
    }
    tokens[at].opener = open;
    if (text == "(" || text == "[" || text == "{") open = at;
  }
}

}  // namespace

std::vector<Token> tokens_of(const Text& text) {
  const bool is_by_hash = has_ending(text.file(), {"py", "rb", "ex", "exs"});
  std::vector<Token> out;
  int line = 1;
  bool is_at_margin = true;
  for (std::string_view code = text.content(); !code.empty();) {
    std::size_t size = std::isspace(static_cast<unsigned char>(code[0])) != 0
                           ? 1
                           : size_of_comment(code, is_by_hash);
    const bool is_token = size == 0;
    if (is_token) {
      // A backtick behind a slash belongs to a regular expression.
      const bool is_pattern = code[0] == '`' && !out.empty() && out.back().text == "/";
      out.push_back(is_pattern ? Token{Token::Kind::mark, code.substr(0, 1)} : token_at(code));
      out.back().line = line;
      out.back().is_at_margin = is_at_margin;
      size = out.back().text.size();
    }
    line += static_cast<int>(std::ranges::count(code.substr(0, size), '\n'));
    if (is_token) out.back().last_line = line;
    is_at_margin = code[size - 1] == '\n';
    code.remove_prefix(size);
  }
  pair_brackets(out);
  return out;
}

}  // namespace flatline::config
