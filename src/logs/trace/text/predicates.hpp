#pragma once
// Simple tests on text that the readers of many formats need.

#include <algorithm>
#include <string_view>

#include "base/words.hpp"

namespace flatline::trace {

inline bool has_digit(std::string_view text) {
  return std::ranges::any_of(text, is_digit);
}

inline bool all_digits(std::string_view text) {
  return !text.empty() && std::ranges::all_of(text, is_digit);
}

}  // namespace flatline::trace
