#pragma once
// Calls in code. Their parentheses make no blocks, so they are looked for in the text itself.

#include <set>
#include <string_view>

namespace flatline::config {

/// The numbers of the lines that hold a call of this function, or a part of its arguments.
std::set<int> lines_of_calls(std::string_view code, std::string_view function);

}  // namespace flatline::config
