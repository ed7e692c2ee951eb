// Work cut into strands, and shared out.

#include "sweep/strands.hpp"

#include <numeric>

#include "support/catch.hpp"
#include "sweep/portions.hpp"

namespace flatline::sweep {
namespace {

using Ranges = std::vector<Strands::Range>;

// A plan of worlds with these numbers of heartbeats; nothing else of it is asked for.
Plan worlds(const std::vector<double>& heartbeats) {
  Plan plan;
  for (const double each : heartbeats) {
    plan.worlds.emplace_back();
    plan.worlds.back().heartbeats = each;
    plan.worlds.back().cells = 10;
    plan.worlds.back().strands = 1000;
  }
  return plan;
}

double cost(const Plan& plan, const std::vector<Portion>& portions) {
  double sum = 0;
  for (const Portion& portion : portions)
    sum += plan.worlds[portion.world].heartbeats *
           static_cast<double>(portion.last - portion.first) / 1000;
  return sum;
}

}  // namespace

TEST_CASE("of sums that were made more than once those are taken that hold the most together") {
  using Chosen = std::vector<std::size_t>;
  // One process was stopped at 10 of 16; two shards did all.
  CHECK(most_apart({{0, 10}, {0, 8}, {8, 16}}) == Chosen{1, 2});
  CHECK(most_apart({{0, 10}, {0, 8}}) == Chosen{0});
  CHECK(most_apart({{4, 8}, {0, 4}, {3, 9}, {9, 12}, {8, 9}}) == Chosen{0, 1, 3, 4});
  CHECK(most_apart({}).empty());
  CHECK(most_apart({Strands()}).empty());
  Strands gaps(0, 3);
  gaps.add(5, 9);
  CHECK(most_apart({{0, 3}, gaps, {3, 5}}) == Chosen{1, 2});
}

TEST_CASE("strands are kept as ranges that neither touch nor meet") {
  Strands strands(10, 20);
  strands.add(30, 40);
  strands.add(5, 5);
  CHECK(strands.ranges() == Ranges{{10, 20}, {30, 40}});
  strands.add(20, 25);
  strands.add(0, 3);
  CHECK(strands.ranges() == Ranges{{0, 3}, {10, 25}, {30, 40}});
  CHECK(strands.size() == 28);
  CHECK(strands.without({12, 35}).ranges() == Ranges{{0, 3}, {10, 12}, {35, 40}});
  CHECK(strands.hold({30, 33}));
  CHECK_FALSE(strands.hold({24, 31}));
  CHECK(strands.meet({24, 31}));
  CHECK_FALSE(strands.meet({25, 30}));
  strands.add(0, 50);
  CHECK(strands.ranges() == Ranges{{0, 50}});
}

TEST_CASE("a sum is the same after it was bytes") {
  Sum sum{Strands(3, 9), qos::Tally(1, 2, 3)};
  sum.strands.add(20, 21);
  sum.tally.messages = 5;
  const auto again = sum_of(to_bytes(sum));
  REQUIRE(again.has_value());
  CHECK(again->strands == sum.strands);
  CHECK(again->tally.messages == 5);
  for (const char* wrong : {"", "3-9", "3-9\n", "3\n", "3-x\n", "-\n", "9 - 3\n"})
    CHECK_FALSE(sum_of(wrong).has_value());
}

TEST_CASE("shards together do everything once, and about the same each") {
  std::vector<double> rising(2000), equal(2000, 1e6), few{1e6, 3e8, 1e6, 5e7, 2e5};
  for (std::size_t i = 0; i < rising.size(); ++i) rising[i] = 1e5 * static_cast<double>(i + 1);
  for (const auto& heartbeats : {rising, equal, few, std::vector<double>{1e9}}) {
    const Plan plan = worlds(heartbeats);
    const double total = std::accumulate(heartbeats.begin(), heartbeats.end(), 0.0);
    for (const std::size_t of : std::vector<std::size_t>{1, 2, 7, 50}) {
      std::vector<Strands> done(heartbeats.size());
      for (std::size_t number = 1; number <= of; ++number) {
        const std::vector<Portion> portions = portions_of(std::span(&plan, 1), {number, of});
        // A world that is not cut may be too much by half of a sixteenth, and making worlds costs a
        // little.
        CHECK(cost(plan, portions) <= 1.1 * total / static_cast<double>(of));
        for (const Portion& portion : portions) {
          REQUIRE_FALSE(done[portion.world].meet(portion.strands()));
          done[portion.world].add(portion.strands());
        }
      }
      for (const Strands& all : done) CHECK(all == Strands(0, 1000));
    }
  }
}

TEST_CASE("no shard gets one value of an axis") {
  // The last of two axes has two values, and two shards share the work.
  const Plan plan = worlds(std::vector<double>(1000, 1e6));
  const std::vector<Portion> portions = portions_of(std::span(&plan, 1), {1, 2});
  const auto odd = std::count_if(portions.begin(), portions.end(),
                                 [](const Portion& portion) { return portion.world % 2 == 1; });
  CHECK(std::abs(static_cast<double>(odd) - 250) < 25);
}

}  // namespace flatline::sweep
