// Whole records of planted worlds: a fit names what is there, and nothing else.

#include "fit/trace_fit.hpp"

#include <algorithm>
#include <cmath>
#include <numbers>
#include <vector>

#include "fit/correlation.hpp"
#include "fit/prepared.hpp"
#include "law_traces.hpp"
#include "random/order.hpp"
#include "support/catch.hpp"

namespace flatline::fit {
namespace {

using namespace traces;

constexpr std::int64_t kEta = 100'000'000;

/// What happens to heartbeat k on its way, besides its delay.
struct World {
  std::int64_t begun = 0;  ///< The first send time.
  std::vector<std::int64_t> delays;
  std::vector<std::int64_t>
      late;  ///< Arrivals are later by this, by the receiver's clock; or empty.
};

Record record_of(const World& world) {
  Record record;
  record.has_seq = record.has_sent = true;
  record.interval = {kEta};
  for (std::size_t k = 0; k < world.delays.size(); ++k) {
    Beat beat;
    beat.seq = static_cast<std::int64_t>(k);
    beat.sent = world.begun + beat.seq * kEta;
    beat.at = beat.sent + world.delays[k] + (world.late.empty() ? 0 : world.late[k]);
    record.add(beat);
  }
  record.keep(random::order_of(record.at));
  return record;
}

std::vector<std::int64_t> in_order(const Distribution& law, std::uint64_t trace, std::size_t n) {
  const random::Sampler sampler = compiled(law);
  const random::Stream bits = random::StreamFactory(77, trace).stream("delays");
  std::vector<std::int64_t> out;
  for (std::size_t i = 0; i < n; ++i) out.push_back(sampler(bits.bits(i)));
  return out;
}

/// Exponential delays (mean 10 ms, 5 ms more) of which neighbours have a rank correlation of 0.41,
/// those 50 apart still 0.15.
std::vector<std::int64_t> dependent(std::uint64_t trace, std::size_t n) {
  const random::Stream bits = random::StreamFactory(78, trace).stream("dependent");
  std::uint64_t next = 0;
  const auto uniform = [&] {
    return (static_cast<double>(bits.bits(next++) >> 11) + 0.5) * 0x1p-53;
  };
  const auto normal = [&] {
    const double radius = std::sqrt(-2 * std::log(uniform()));
    return radius * std::cos(2 * std::numbers::pi * uniform());
  };
  double slow = normal();
  std::vector<std::int64_t> out;
  for (std::size_t i = 0; i < n; ++i) {
    slow = 0.98 * slow + std::sqrt(1 - 0.98 * 0.98) * normal();
    const double z = std::sqrt(0.42) * slow + std::sqrt(0.58) * normal();
    out.push_back(5'000'000 + std::llround(-1e7 * std::log(std::erfc(z / std::sqrt(2.0)) / 2)));
  }
  return out;
}

/// Link holds of 250 ms, one a minute on average: how much later each heartbeat arrives.
std::vector<std::int64_t> held(std::uint64_t trace, std::size_t n) {
  const random::Sampler up = compiled(law(Family::exponential, seconds(60), 0, {}));
  const random::Stream bits = random::StreamFactory(79, trace).stream("holds");
  std::vector<std::int64_t> out(n, 0);
  std::uint64_t k = 0;
  for (std::int64_t begin = up(bits.bits(k++));; begin += 250'000'000 + up(bits.bits(k++))) {
    const std::int64_t end = begin + 250'000'000;
    for (std::int64_t i = (begin + kEta - 1) / kEta; i * kEta < end; ++i) {
      if (i >= static_cast<std::int64_t>(n)) return out;
      out[static_cast<std::size_t>(i)] = end - i * kEta;
    }
  }
}

/// Whether a fit finds a fault in it. What it finds before it fits laws to the delays is enough.
bool has_fault(const Record& record) {
  const Prepared p = prepare(record, {});
  return !p.sender.stalls.empty() || !p.hold_ups.stalls.empty() || !leaps_in(p).empty();
}

/// Traces in which the fit finds a fault, for each family of delays.
void check_calm(std::size_t beats, std::uint64_t traces, int most) {
  for (const Distribution& d :
       {law(Family::uniform, {}, 0, k5ms, milliseconds(60)),
        law(Family::exponential, milliseconds(30), 0, k5ms),
        law(Family::normal, milliseconds(40), 0, k5ms, k10ms),
        law(Family::lognormal, k10ms, 1.2, k5ms), law(Family::gamma, k10ms, 2, k5ms),
        law(Family::weibull, k10ms, 0.6, k5ms), law(Family::pareto, k10ms, 1.8, k5ms)}) {
    int faults = 0;
    for (std::uint64_t t = 0; t < traces; ++t) {
      const Record record = record_of({0, in_order(d, t, beats), {}});
      faults += has_fault(record) ? 1 : 0;
      if (t > 0) continue;
      const TraceFit fit = fit_trace(record);
      CHECK(has_fault(record) == (fit.sender.seen + fit.way->seen > 0 || !fit.leaps.empty()));
    }
    INFO(label(d) << ": " << faults);
    CHECK(faults <= most);
  }
}

}  // namespace

TEST_CASE("a fit finds no fault where delays of any family are all there is", "[slow]") {
  check_calm(4000, 20, 1);
}

// One trace in a hundred is allowed to have a hold-up by chance: 8 or more of 200 have a chance of
// 1e-3.
TEST_CASE("a fit finds no fault in long traces of any family either", "[exhaustive]") {
  check_calm(20'000, 200, 7);
}

TEST_CASE("links that hold messages for 250 ms are found, and how long and how often they do") {
  const TraceFit fit = fit_trace(record_of(
      {0, in_order(law(Family::exponential, k10ms, 0, k5ms), 1, 40'000), held(1, 40'000)}));
  REQUIRE(fit.way->seen > 50);
  // Own delays stray by 10 ms, and so do the ends of what was held up.
  for (const std::int64_t length : fit.way->lengths_ns)
    CHECK(std::abs(length - 250'000'000) < 30'000'000);
  CHECK(fit.way->mean_time_between.lo < 60);
  CHECK(fit.way->mean_time_between.hi > 60);
  CHECK(fit.sender.seen == 0);
  CHECK_FALSE(fit.way->in_delays);
  REQUIRE_FALSE(fit.law.recorded);  // what remains is the delay itself
  CHECK(fit.law.families.front().law.family == Family::exponential);
}

TEST_CASE("a clock that was set is named with size and time, and no drift is made of it") {
  World world{0, in_order(law(Family::exponential, k10ms, 0, k5ms), 2, 20'000), {}};
  for (const std::int64_t size : {50'000'000, -20'000'000}) {
    world.late.assign(20'000, 3'000'000'000);
    for (std::size_t k = 12'000; k < 20'000; ++k) world.late[k] += size;
    Record record = record_of(world);
    record.clocks = fit_clock(record.sent, record.at);
    CHECK(std::abs(record.clocks->drift) < 1e-6);
    const TraceFit fit = fit_trace(record);
    REQUIRE(fit.leaps.size() == 1);
    CHECK(fit.leaps[0].of == Leap::Of::receiver_clock);
    CHECK(std::abs(fit.leaps[0].size_ns - size) < 1'000'000);
    CHECK(std::abs(fit.leaps[0].after.seconds() - 1200) < 2);
    // The mean beyond the least delay, which two clocks cannot tell.
    double mean = 0;
    for (const std::int64_t delay : fit.delays) mean += static_cast<double>(delay) / 20'000;
    CHECK(mean == Approx(1e7).epsilon(0.05));
  }
}

TEST_CASE("one clock that was set moves the grid, a new route only the delays", "[slow]") {
  World world{0, in_order(law(Family::exponential, k10ms, 0, k5ms), 3, 20'000), {}};
  Record record = record_of(world);
  for (std::size_t row = 0; row < record.at.size(); ++row) {
    if (record.seq[row] < 8000) continue;
    record.sent[row] += 70'000'000;
    record.at[row] += 70'000'000;
  }
  const TraceFit set = fit_trace(record);
  REQUIRE(set.leaps.size() == 1);
  CHECK(set.leaps[0].of == Leap::Of::clock);
  CHECK(std::abs(set.leaps[0].size_ns - 70'000'000) < 1000);
  CHECK(set.sender.seen == 0);

  for (std::size_t k = 8000; k < 20'000; ++k) world.delays[k] += 25'000'000;
  const TraceFit moved = fit_trace(record_of(world));
  REQUIRE(moved.leaps.size() == 1);
  CHECK(moved.leaps[0].of == Leap::Of::way);
  CHECK(std::abs(moved.leaps[0].size_ns - 25'000'000) < 1'000'000);
  CHECK(moved.law.recorded);  // two routes are no law
}

// 100 intervals: 90 % or more are asked; at a coverage of 93 %, 85 or fewer have a chance of 0.4 %.
TEST_CASE("the interval of the mean delay holds it though slow heartbeats come together",
          "[slow]") {
  LawOptions options;
  options.families = {Family::exponential};
  int held_mean = 0, rejected = 0;
  for (std::uint64_t trace = 0; trace < 100; ++trace) {
    std::vector<std::int64_t> delays = dependent(trace, 10'000);
    options.information = rank_correlation(delays).information;
    std::sort(delays.begin(), delays.end());
    const LawFit fit = fit_laws(delays, options).front();
    if (fit.parameters[0].lo <= 0.01 && 0.01 <= fit.parameters[0].hi) ++held_mean;
    if (!fit.goodness.rates_match || fit.goodness.p_value < 0.01) ++rejected;
  }
  INFO("held " << held_mean << " rejected " << rejected);
  CHECK(held_mean >= 86);
  CHECK(rejected <= 5);
}

TEST_CASE("delays that depend on their neighbours are drawn in stretches of their order") {
  const std::vector<std::int64_t> delays = dependent(1, 10'000);
  const TraceFit fit = fit_trace(record_of({0, delays, {}}));
  CHECK(fit.delays_depend);
  CHECK(fit.law.recorded);
  CHECK(fit.in_order.all == delays);
  CHECK(fit.stretch == seconds(50));
}

TEST_CASE("whether a law is drawn from hangs on the rates it gives, not on how long the record is",
          "[slow]") {
  // Delays from 8 to 10 ms come 0.2 ms later: no setting depends on it.
  std::vector<std::int64_t> values = in_order(law(Family::exponential, k10ms, 0, {}), 5, 1'000'000);
  for (std::int64_t& v : values) v += v >= 8'000'000 && v < 10'000'000 ? 200'000 : 0;
  for (const std::size_t n : {std::size_t{10'000}, values.size()}) {
    std::vector<std::int64_t> some(values.begin(), values.begin() + static_cast<std::ptrdiff_t>(n));
    std::sort(some.begin(), some.end());
    const LawFit best = fit_laws(some).front();
    INFO(n << " values, p " << best.goodness.p_value);
    CHECK((n < values.size() || best.goodness.p_value < 1e-4));
    CHECK_FALSE(drawn_law({best}, some, LawChoice::automatic).recorded);
    // A tenth of all values twice as late is another matter, for ten thousand already.
    for (std::size_t i = 0; i < some.size(); i += 10) some[i] = 2 * some[i] + 30'000'000;
    std::sort(some.begin(), some.end());
    CHECK(drawn_law(fit_laws(some), some, LawChoice::automatic).recorded);
  }
}

}  // namespace flatline::fit
