// Tests the statistical comparison of false-alarm rates: how often equal settings are wrongly
// called different if they met different random faults, in equal or unequal observed time.
#include <algorithm>
#include <cmath>
#include <vector>

#include "qos/contrast.hpp"
#include "support/catch.hpp"

namespace flatline::qos {

namespace {

// Splitmix64: a fixed sequence on every machine.
class FixedDraws {
 public:
  explicit FixedDraws(std::uint64_t seed) : state_(seed * 2 + 1) {}
  double uniform() {
    std::uint64_t z = (state_ += 0x9e3779b97f4a7c15ULL);
    z = (z ^ (z >> 30)) * 0xbf58476d1ce4e5b9ULL;
    z = (z ^ (z >> 27)) * 0x94d049bb133111ebULL;
    return (static_cast<double>((z ^ (z >> 31)) >> 11) + 0.5) * 0x1p-53;
  }
  double exponential(double mean) { return -mean * std::log(uniform()); }

 private:
  std::uint64_t state_;
};

// A trouble that begins at random, and causes false alarms while it lasts. Times are in days.
struct AlarmSource {
  double every = 1;    ///< Mean time from the end of one to the beginning of the next.
  double length = 0;   ///< Mean; 0: one false alarm.
  double each = 0;     ///< Mean time between two false alarms of one trouble.
  double at_once = 1;  ///< Nodes that err together.
};

// False alarms of a side that was watched for `days`, in stretches of this length.
std::vector<std::int64_t> alarms(FixedDraws& draws, const std::vector<AlarmSource>& world,
                                 double days, double stretch) {
  std::vector<std::int64_t> out(static_cast<std::size_t>(std::floor(days / stretch + 1e-9)), 0);
  const auto add = [&](double at, double nodes) {
    const auto i = static_cast<std::size_t>(at / stretch);
    if (i < out.size()) out[i] += static_cast<std::int64_t>(nodes);
  };
  for (const AlarmSource& kind : world) {
    const bool begins_in_one = draws.uniform() < kind.length / (kind.length + kind.every);
    for (double at = begins_in_one ? 0 : draws.exponential(kind.every); at < days;
         at += draws.exponential(kind.every)) {
      if (kind.length == 0) {
        add(at, kind.at_once);
        continue;
      }
      const double end = std::min(days, at + draws.exponential(kind.length));
      for (at += draws.exponential(kind.each); at < end; at += draws.exponential(kind.each))
        add(at, kind.at_once);
      at = end;
    }
  }
  return out;
}

RateRatio compared(const std::vector<std::int64_t>& a, const std::vector<std::int64_t>& b) {
  const std::vector<double> time_a(a.size(), 1.0), time_b(b.size(), 1.0);
  return ratio_of_rates_apart(EventsOverTime{a, time_a}, EventsOverTime{b, time_b});
}

bool differ(const RateRatio& found) {
  return (found.ratio.lo && *found.ratio.lo > 1) || (found.ratio.hi && *found.ratio.hi < 1);
}

}  // namespace

TEST_CASE(
    "of equal settings at most 7 % are called different, whatever they met and for how long") {
  const std::vector<std::vector<AlarmSource>> worlds{
      {{0.3}},                               // single false alarms
      {{0.5}, {45, 0, 0, 100}},              // a switch that a hundred nodes share
      {{30, 1 / 24.0, 1 / 7000.0}},          // a bad hour a month
      {{0.5, 0.25, 1 / 300.0}},              // hours that are bad
      {{3}, {3, 0, 0, 5}, {10, 0.1, 0.01}},  // a little of everything
  };
  constexpr int kSeeds = 60;
  constexpr double kStretches = 20;
  int pairs = 0, different = 0;
  for (const auto& world : worlds) {
    int here = 0;
    for (const auto& [days_a, days_b] : {std::pair(10.0, 10.0), std::pair(10.0, 20.0),
                                         std::pair(30.0, 4.0), std::pair(7.0, 7.3)}) {
      const double stretch = std::min(days_a, days_b) / kStretches;
      for (int seed = 0; seed < kSeeds; ++seed) {
        FixedDraws draws(static_cast<std::uint64_t>(seed) * 1000);
        const auto a = alarms(draws, world, days_a, stretch);
        here += differ(compared(a, alarms(draws, world, days_b, stretch))) ? 1 : 0;
        ++pairs;
      }
    }
    different += here;
    // 5 % of 240, and three standard errors.
    INFO("every " << world.front().every << " days");
    CHECK(here <= 22);
  }
  CHECK(pairs == 1200);
  CHECK(different <= pairs * 7 / 100);
}

TEST_CASE("a third more false alarms are seen, also by a side that was watched longer") {
  constexpr int kSeeds = 100;
  int equally_long = 0, longer = 0;
  for (int seed = 0; seed < kSeeds; ++seed) {
    FixedDraws draws(static_cast<std::uint64_t>(seed));
    const auto a = alarms(draws, {{1 / 300.0}}, 1, 0.05);
    equally_long += *compared(a, alarms(draws, {{1 / 400.0}}, 1, 0.05)).ratio.lo > 1 ? 1 : 0;
    longer += *compared(a, alarms(draws, {{1 / 400.0}}, 10, 0.05)).ratio.lo > 1 ? 1 : 0;
  }
  // The difference of 0.29 is 3.8 standard errors, or 4.8.
  CHECK(equally_long >= 85);
  CHECK(longer >= 95);
}

TEST_CASE("events without an interval tell nothing of a difference") {
  const EventsInAll many{100, 1, {100.0, {}, {}}}, few{10, 1, {10.0, 5.0, 18.0}};
  const RateRatio found = ratio_of_rates(few, many);
  CHECK(found.too_short);
  CHECK_FALSE(differ(found));
}

TEST_CASE("what is shorter than its troubles last is too short for a comparison") {
  std::vector<std::int64_t> a(20, 0), b(20, 0);
  std::fill(b.begin() + 10, b.end(), 50);
  const RateRatio found = compared(a, b);
  CHECK(found.too_short);
  CHECK_FALSE(differ(found));
}

}  // namespace flatline::qos
