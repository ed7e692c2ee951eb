#pragma once
// Splits code into names, strings and punctuation, and pairs its brackets. The words of a Text have
// no operators or parentheses, so they cannot show what an expression does.

#include <cstddef>
#include <string_view>
#include <vector>

#include "flatline/config/text.hpp"

namespace flatline::config {

struct Token {
  enum class Kind { name, string, mark };
  static constexpr std::size_t kNone = static_cast<std::size_t>(-1);

  Kind kind = Kind::mark;
  std::string_view text;  ///< A name has its dots: "os.environ.get".
  int line = 1, last_line = 1;
  bool is_at_margin = false;    ///< The token is in the first column.
  std::size_t opener = kNone;   ///< The opening bracket that encloses the token.
  std::size_t partner = kNone;  ///< For a bracket: the matching bracket.
};

/// The tokens of a file of code, without its comments. They point into `text`.
std::vector<Token> tokens_of(const Text& text);

}  // namespace flatline::config
