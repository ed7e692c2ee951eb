#pragma once
// Function calls in code. The words of a Text have no parentheses, so calls are found in the raw
// text. That also finds calls inside strings, such as a script within YAML.

#include <cstddef>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "config/text.hpp"

namespace flatline::config {

struct Call {
  std::size_t word = 0;  ///< The index of the word that names the function.
  int line = 1, last_line = 1;
  std::map<std::string, int> named = {};  ///< The line of each keyword argument.
  int unnamed = 0;
  bool unpacks = false;       ///< The call unpacks a list or a dictionary: f(**options).
  bool has_variable = false;  ///< Some argument is more than a plain string.
  bool is_quoted = false;     ///< The call is inside a string, such as a docstring.
  /// The string that is the only argument, perhaps behind "name +". Empty if there is none, or if
  /// the call is one of a choice.
  std::string sole_string = {};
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

/// A query parameter of a URI. The scanner splits "amqp://host?heartbeat=30" into the words "amqp",
/// "//host?heartbeat" and "30".
struct UriParameter {
  std::size_t word = 0;               ///< The word of the key. Another word always follows.
  std::optional<std::size_t> scheme;  ///< The last scheme before the key in the same row.
};

/// The places that set `key`, such as "?name", in file order.
std::vector<UriParameter> parameters_named(const Text& text, const std::string& key);

}  // namespace flatline::config
