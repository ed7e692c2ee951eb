#include "results/judged_state.hpp"

#include <vector>

#include "support/catch.hpp"

using flatline::results::judged_state;

namespace {

std::string counting(const std::vector<std::string>& states, const std::string& asked = "") {
  const auto at = judged_state(states, asked);
  return at ? states[*at] : "none";
}

}  // namespace

TEST_CASE("the state that a cluster acts on counts, unless another is asked for") {
  CHECK(counting({"suspected"}) == "suspected");
  CHECK(counting({"suspected", "dead"}) == "dead");
  CHECK(counting({"suspected", "dead", "first", "majority", "all"}) == "first");
  CHECK(counting({"suspected", "replaced"}) == "suspected");
  CHECK(counting({"replaced"}) == "replaced");
  CHECK(counting({"suspected", "dead"}, "suspected") == "suspected");
  CHECK(counting({"suspected"}, "dead") == "none");
  CHECK(counting({}) == "none");
}
