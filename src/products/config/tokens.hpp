#pragma once
// Code as names, strings and marks, with its brackets. The words of a Text have neither operators
// nor parentheses, so they cannot tell what an expression does.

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
  bool is_at_margin = false;    ///< It begins its line, without an indent.
  std::size_t opener = kNone;   ///< The bracket around it.
  std::size_t partner = kNone;  ///< Of a bracket: the other one of its pair.
};

/// The tokens of a file of code, without its comments. They point into `text`.
std::vector<Token> tokens_of(const Text& text);

}  // namespace flatline::config
