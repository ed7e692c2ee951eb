#pragma once
// A product may take a value that flatline does not simulate. Such a value is unknown, not invalid.

#include <string>
#include <string_view>

#include "flatline/base/result.hpp"

namespace flatline::systems {

inline constexpr std::string_view kNotSimulated = "flatline does not simulate ";

inline Problem beyond_simulation(std::string_view what, std::string_view expected) {
  Problem out;
  out.message = std::string(kNotSimulated).append(what);
  out.expected = expected;
  return out;
}

inline bool is_beyond_simulation(const Problem& problem) {
  return problem.message.starts_with(kNotSimulated);
}

}  // namespace flatline::systems
