#pragma once
// Calls in code. Their parentheses make no blocks, so they are looked for in the text itself.

#include <cstddef>
#include <map>
#include <optional>
#include <string>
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
  std::string function;
  std::optional<std::string> key;  ///< Nothing for "Function()", the call without any argument.
};

/// Reads a name that a product's file writes as "Function(key)"; nothing for any other name.
std::optional<Argument> argument_named(const std::string& name);

/// The calls of one file. The file is searched only once for each function.
class CallIndex {
 public:
  /// REQUIRES: `text` outlives the index.
  explicit CallIndex(const Text& text) : text_(text) {}

  /// The calls of all functions whose names end with `function`, in file order.
  const std::vector<Call>& calls_of(const std::string& function);

 private:
  const Text& text_;
  std::map<std::string, std::vector<Call>> by_function_;
};

/// The variable that the statement around this word assigns to; empty if there is none.
std::string assigned_at(const Text& text, std::size_t word);

}  // namespace flatline::config
