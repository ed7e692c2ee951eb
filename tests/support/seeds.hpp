#pragma once
// Selects an exhaustive test's random seeds. The defaults fit the hour that all such tests share.

#include <cstdint>
#include <cstdlib>
#include <string>

#include "support/catch.hpp"

namespace flatline::test {

struct Seeds {
  std::uint64_t first = 0, last = 0;
};

/// The seeds that FLATLINE_SEEDS names, as in "20001-30000", or else the usual ones.
inline Seeds seeds_to_run(Seeds usual) {
  const char* const text = std::getenv("FLATLINE_SEEDS");
  if (text == nullptr) return usual;
  const std::string part = text;
  const auto dash = part.find('-');
  REQUIRE(dash != std::string::npos);
  const Seeds named{std::stoull(part.substr(0, dash)), std::stoull(part.substr(dash + 1))};
  REQUIRE(named.first <= named.last);
  return named;
}

}  // namespace flatline::test
