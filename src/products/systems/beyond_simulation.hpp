#pragma once
// A product may take a value that flatline does not simulate. Such a value is unknown, not invalid.

#include <string>
#include <string_view>

#include "flatline/base/result.hpp"

namespace flatline::systems {

inline Problem beyond_simulation(std::string_view what, std::string_view expected) {
  Problem out;
  out.kind = Problem::Kind::not_simulated;
  out.message = "flatline does not simulate " + std::string(what);
  out.expected = expected;
  return out;
}

inline bool is_beyond_simulation(const Problem& problem) {
  return problem.kind == Problem::Kind::not_simulated;
}

}  // namespace flatline::systems
