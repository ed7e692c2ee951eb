// Recorded delays, a stretch of the record at a time.

#include <algorithm>
#include <set>

#include "core/world/kit.hpp"
#include "support/catch.hpp"

namespace flatline::world {
namespace {

constexpr std::int64_t kSize = 1000;

/// Value i of the record is (7 i mod 1000) + 1 us: each once, in no order.
std::int64_t recorded(std::int64_t i) {
  return (7 * i % kSize + 1) * 1000;
}
/// Where in the record a delay stands: 7 x 143 = 1001.
std::int64_t place_of(Duration delay) {
  return (delay.ns / 1000 - 1) * 143 % kSize;
}

LinkRule record(Duration length, Duration spacing) {
  LinkRule rule;
  random::Distribution& delay = rule.delay.emplace();
  delay.family = random::Family::empirical;
  for (std::int64_t i = 0; i < kSize; ++i) delay.values.push_back(recorded(i));
  rule.stretches = Stretches{length, spacing};
  return rule;
}

/// The places that messages `interval` apart read, the first sent at `begin`.
std::vector<std::int64_t> places(const LinkRule& rule, SimInstant begin, Duration interval,
                                 std::size_t n, std::uint64_t seed = 1) {
  Link link = kit::link_of(rule, random::StreamFactory(seed, 0));
  std::vector<std::int64_t> out;
  for (std::size_t i = 0; i < n; ++i) {
    const SimInstant at = begin + interval * static_cast<std::int64_t>(i);
    out.push_back(place_of(link.transmit(at, 17 * i, 100).arrival - at));
  }
  return out;
}

}  // namespace

TEST_CASE("the record is followed value by value up to the end of each stretch") {
  // 100 values in a stretch; a warm-up lies before instant zero.
  const auto read =
      places(record(seconds(10), milliseconds(100)), {-seconds(95).ns}, milliseconds(100), 100'000);
  std::vector<std::size_t> jumps;
  for (std::size_t i = 1; i < read.size(); ++i) {
    if (read[i] != (read[i - 1] + 1) % kSize) jumps.push_back(i);
  }
  // One in a thousand stretches goes on where the last one ended.
  CHECK(jumps.size() <= 1000);
  CHECK(jumps.size() >= 990);
  for (const std::size_t jump : jumps) REQUIRE((jump - jumps.front()) % 100 == 0);
}

TEST_CASE("half as many heartbeats read every second value of the same stretches") {
  const LinkRule rule = record(seconds(10), milliseconds(100));
  const auto all = places(rule, {0}, milliseconds(100), 2000);
  const auto half = places(rule, {0}, milliseconds(200), 1000);
  std::size_t ends = 0;
  for (std::size_t i = 0; i < half.size(); ++i) {
    REQUIRE(half[i] == all[2 * i]);
    if (i > 0 && half[i] != (half[i - 1] + 2) % kSize) ++ends;
  }
  CHECK(ends <= 20);  // 200 s
}

// Chi-squared over 50 equally likely cells: 49 degrees, 0.999999 quantile 109.
TEST_CASE("each value of the record is read as often, at any moment of a stretch") {
  const LinkRule rule = record(seconds(10), milliseconds(100));
  // One message in each stretch, ever later in it.
  const auto read = places(rule, {0}, milliseconds(10'001), 50'000);
  std::vector<double> cells(50, 0);
  for (const std::int64_t place : read) cells[static_cast<std::size_t>(place / 20)] += 1;
  double chi = 0;
  for (const double cell : cells) chi += (cell - 1000) * (cell - 1000) / 1000;
  CHECK(chi < 109);
}

// The first end of a stretch is uniform in one: the mean of 2000 has a standard error of 0.65 % of
// it.
TEST_CASE("no moment is special: links begin anywhere in a stretch") {
  const LinkRule rule = record(seconds(10), milliseconds(100));
  double sum = 0;
  for (std::uint64_t seed = 1; seed <= 2000; ++seed) {
    const auto read = places(rule, {0}, milliseconds(100), 101, seed);
    std::size_t end = 1;
    while (end < read.size() && read[end] == (read[end - 1] + 1) % kSize) ++end;
    sum += static_cast<double>(end);
  }
  CHECK(sum / 2000 == Approx(50.5).margin(5 * .65));
}

TEST_CASE("a rule with another delay, or a correlation, ends the stretches of an earlier one") {
  Model model;
  model.cluster = Cluster({{"a", 3}});
  model.default_link = record(seconds(10), milliseconds(100));
  LinkRule other;
  other.from = {{0}};
  other.to = {{1}};
  other.delay = kit::constant(milliseconds(3));
  LinkRule correlated;
  correlated.from = {{0}};
  correlated.to = {{2}};
  correlated.correlation_time = seconds(1);
  model.links = {other, correlated};
  const LinkTable table(model);
  CHECK_FALSE(table.law({0}, {1}).record);
  CHECK_FALSE(table.law({0}, {2}).record);
  const LinkLaw law = table.law({1}, {0}), same = table.law({2}, {0});
  REQUIRE(law.record);
  CHECK(law.record->places == same.record->places);  // one copy
}

}  // namespace flatline::world
