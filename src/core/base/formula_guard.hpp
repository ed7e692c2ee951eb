#pragma once
// A spreadsheet runs a cell of CSV that looks like a formula. An apostrophe in front, the guard,
// keeps such a cell text.

#include <string_view>

namespace flatline {

/// True for "=1+1", "@x", "+1+1" and "-a"; false for numbers and amounts such as "-5" and "-1m30s".
bool needs_guard(std::string_view text);

/// The text that a cell was written from.
std::string_view without_guard(std::string_view cell);

}  // namespace flatline
