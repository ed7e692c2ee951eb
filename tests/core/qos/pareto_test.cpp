#include "qos/pareto.hpp"

#include <cmath>

#include "support/catch.hpp"

using namespace flatline::qos;

TEST_CASE("the Pareto front keeps what nothing beats") {
  const std::vector<CostPair> points{{1, 10}, {2, 5}, {3, 7}, {4, 1}, {2, 6}, {4, 1}, {5, 1}};
  CHECK(pareto_front(points) == std::vector<bool>{true, true, false, true, false, false, false});
}

TEST_CASE("the Pareto front of nothing, of one point and of NaN") {
  CHECK(pareto_front({}).empty());
  CHECK(pareto_front(std::vector<CostPair>{{1, 1}}) == std::vector<bool>{true});
  CHECK(pareto_front(std::vector<CostPair>{{std::nan(""), 1}, {1, std::nan("")}, {9, 9}}) ==
        std::vector<bool>{false, false, true});
}
