#pragma once
// Calls in code. Their parentheses make no blocks, so they are looked for in the text itself.

#include <set>
#include <string_view>

namespace flatline::config {

struct Calls {
  std::set<int> lines;  ///< That hold a call, or a part of its arguments.
  bool unpack = false;  ///< A call takes arguments from a dictionary: f(**options).
};

/// All calls of a function whose name ends so.
Calls calls_in(std::string_view code, std::string_view function);

}  // namespace flatline::config
