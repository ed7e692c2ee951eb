#pragma once
// Calls in code. Their parentheses make no blocks, so they are looked for in the text itself.

#include <cstddef>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "flatline/config/text.hpp"

namespace flatline::config {

struct Call {
  std::size_t word = 0;  ///< The name of the function.
  int line = 1, last_line = 1;
  std::map<std::string, int> named = {};  ///< The line of each argument that has a name.
  int unnamed = 0;
  bool unpacks = false;       ///< It takes arguments from a list or a dictionary: f(**options).
  bool has_variable = false;  ///< Not all that it is given stands in plain strings.
  bool is_quoted = false;     ///< It stands in a string, such as an example in a docstring.
};

/// A setting that is an argument of a call.
struct Argument {
  std::string function, key;
};

/// Reads a name that a product's file writes as "Function(key)"; nothing for any other name.
std::optional<Argument> argument_named(const std::string& name);

/// All calls of a function whose name ends so, in the order of the file.
std::vector<Call> calls_in(const Text& text, std::string_view function);

/// The variable that the statement around this word assigns to; empty if there is none.
std::string assigned_at(const Text& text, std::size_t word);

}  // namespace flatline::config
