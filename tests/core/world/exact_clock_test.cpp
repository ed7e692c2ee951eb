// Tests the fast time conversions of simulated clocks against plain divisions and a plain search.

#include <algorithm>
#include <array>
#include <cmath>
#include <random>
#include <vector>

#include "core/world/kit.hpp"
#include "support/catch.hpp"
#include "world/clock.hpp"
#include "world/normal.hpp"
#include "world/pace.hpp"

namespace flatline::world {
namespace {

constexpr std::int64_t kRateUnit = 1'000'000'000'000'000;

// From 0 to `most`: the ends, and numbers of every size.
std::int64_t any_size(std::mt19937_64& bits, std::int64_t most) {
  const std::uint64_t kind = bits() % 8, draw = bits() % (static_cast<std::uint64_t>(most) + 1);
  const auto small = static_cast<std::int64_t>(draw >> (bits() % 63));
  return kind == 0 ? most : kind == 1 ? most - small : small;
}

std::int64_t any_sign(std::mt19937_64& bits, std::int64_t most) {
  const std::int64_t size = any_size(bits, most);
  return bits() % 2 == 0 ? size : -size;
}

// A clock as docs/reference/MODEL.md describes it. It adds up its whole past for every answer.
struct PlainClock {
  SimInstant begin, end;
  std::int64_t granularity = 0;
  std::vector<std::int64_t> rates;  // one for each step of the wander; the last stays
  std::vector<Interval> steps;

  [[nodiscard]] std::int64_t monotonic(SimInstant t) const {
    __int128 sum = 0;
    std::int64_t left = (t - begin).ns;
    for (std::size_t i = 0; left > 0; ++i) {
      const std::int64_t time = i + 1 < rates.size() ? std::min(left, Clock::kWanderStep.ns) : left;
      sum += __int128{kRateUnit + rates[i]} * time;
      left -= time;
    }
    return begin.ns + static_cast<std::int64_t>(sum / kRateUnit);
  }
  // Steps back count if they come after `since`.
  [[nodiscard]] std::int64_t at(SimInstant t, Face face, SimInstant since) const {
    std::int64_t shown = monotonic(t);
    for (const Interval& step : steps) {
      if (face == Face::wall && step.start <= std::min(t, end) &&
          (step.by.ns > 0 || step.start > since))
        shown += step.by.ns;
    }
    return shown;
  }
  [[nodiscard]] SimInstant when(std::int64_t reading, Face face, SimInstant since) const {
    if (granularity > 0) reading += (granularity - reading % granularity) % granularity;
    // Between two steps the clock only goes on.
    SimInstant low = since;
    for (std::size_t i = 0;; ++i) {
      SimInstant high =
          i < steps.size() ? steps[i].start - nanoseconds(1) : SimInstant{5 * kLongestTime.ns};
      if (high < low) continue;
      if (at(high, face, since) < reading) {
        low = high + nanoseconds(1);
        continue;
      }
      while (low < high) {
        const SimInstant middle = low + (high - low) / 2;
        if (at(middle, face, since) < reading) {
          low = middle + nanoseconds(1);
        } else {
          high = middle;
        }
      }
      return low;
    }
  }
  [[nodiscard]] std::optional<SimInstant> step_in(SimInstant from, SimInstant to) const {
    for (const Interval& step : steps) {
      if (step.start > from && step.start <= std::min(to, end)) return step.start;
    }
    return std::nullopt;
  }
};

PlainClock plain_clock(const ClockLaw& law, const random::StreamFactory& streams,
                       std::mt19937_64& bits) {
  PlainClock plain{{-any_size(bits, seconds(30).ns)},
                   {seconds(200).ns},
                   law.granularity.ns,
                   {std::llround(law.drift_ppm * 1e9)},
                   {}};
  const double wander = law.wander_ppm * 1e9 * std::sqrt(Clock::kWanderStep.seconds() / 3600);
  const random::Stream draws = streams.stream("clock/a/wander");
  for (SimInstant t = plain.begin + Clock::kWanderStep; t <= plain.end; t += Clock::kWanderStep) {
    const double rate = static_cast<double>(plain.rates.back()) +
                        wander * normal_from(draws.bits(plain.rates.size() - 1));
    plain.rates.push_back(std::llround(std::clamp(rate, -5e14, 5e14)));
  }
  Interval step;
  step.start = plain.begin;
  for (std::uint64_t left = bits() % 2 * 12; left > 0; --left) {
    // Some come together with a change of the rate.
    step.start +=
        bits() % 2 == 0 ? Clock::kWanderStep : Duration{2 + any_size(bits, seconds(40).ns)};
    step.end = step.start + nanoseconds(1);
    step.by = {any_sign(bits, seconds(25).ns) | 1};
    plain.steps.push_back(step);
  }
  return plain;
}

}  // namespace

TEST_CASE("a pace gives the quotient and the rest of a plain division") {
  std::mt19937_64 bits(47);
  for (int i = 0; i < 400'000; ++i) {
    const std::int64_t unit = 1 + any_size(bits, (std::int64_t{1} << 51) - 2);
    const std::int64_t offset = any_sign(bits, 3 * unit - 1), excess = any_sign(bits, unit);
    const std::int64_t x = any_sign(bits, INT64_MAX);
    const __int128 sum = offset + __int128{unit + excess} * x;
    const __int128 rest = (sum % unit + unit) % unit;
    const Pace::Quotient quick = Pace(offset, excess, unit)(x);
    if (quick.rest != rest || quick.whole != static_cast<std::uint64_t>((sum - rest) / unit))
      FAIL("(" << offset << " + (" << unit << " + " << excess << ") " << x << ") / unit");
  }
  CHECK(Pace()(12'345).whole == 12'345);
}

TEST_CASE("a clock answers as a plain one does, in any order and however far ahead") {
  // The last wander drives the rate to its limits.
  constexpr std::array kWanders{0.0, 0.0, 1e-3, 1e5, 1e7};
  for (std::uint64_t seed = 1; seed <= 150; ++seed) {
    std::mt19937_64 bits(seed);
    const random::StreamFactory streams(seed, 0);
    const ClockLaw law{static_cast<double>(any_sign(bits, 100'000'000) | 1) * 1e-3,
                       0,
                       kWanders[seed % kWanders.size()],
                       {seed % 3 == 0 ? any_size(bits, seconds(20).ns) : 0}};
    const PlainClock plain = plain_clock(law, streams, bits);
    Clock clock(law, streams, "a", plain.steps.empty() ? Timeline() : kit::fixed(plain.steps),
                plain.begin, plain.end);
    SimInstant known = plain.begin;
    for (int i = 0; i < 100; ++i) {
      const auto any_time = [&] {
        return any_size(bits, bits() % 8 == 0 ? kLongestTime.ns / 2 : seconds(40).ns);
      };
      const Face face = bits() % 2 == 0 ? Face::wall : Face::monotonic;
      const SimInstant t = known + Duration{any_time()}, later = t + Duration{any_time()};
      const std::int64_t shown = plain.at(t, face, t);
      const std::int64_t reading =
          std::min(kLongestTime.ns, shown + (bits() % 8 == 0 ? -any_time() : any_time()));
      INFO("seed " << seed << ", question " << i);
      REQUIRE(clock.when({reading}, face, t).ns == plain.when(reading, face, t).ns);
      REQUIRE(clock.at(t, face).ns == shown);
      REQUIRE((clock.step_in(t, later) == plain.step_in(t, later)));
      if (reading > shown && face == Face::monotonic)
        REQUIRE(plain.monotonic(plain.when(reading, face, t)) - reading <= clock.overshoot().ns);
      // Sometimes jump exactly to the next change of the rate.
      known += bits() % 8 == 0
                   ? Clock::kWanderStep - Duration{(known - plain.begin).ns % Clock::kWanderStep.ns}
                   : Duration{any_size(bits, seconds(5).ns)};
      if (bits() % 2 == 0) clock.forget_before(known);
    }
  }
}

}  // namespace flatline::world
