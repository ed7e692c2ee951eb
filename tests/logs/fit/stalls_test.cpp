// Stalls against planted ones. Seeds are fixed. An interval that covers with 95 % does so in 180 to
// 198 of 200 traces (90 % to 99 %) but for a chance of 2e-3 below and 3e-3 above (binomial).

#include "fit/stalls.hpp"

#include <algorithm>
#include <cmath>
#include <iterator>
#include <vector>

#include "flatline/random/stream.hpp"
#include "planted.hpp"
#include "qos/intervals.hpp"
#include "support/catch.hpp"

using namespace flatline;
using namespace flatline::fit;
using random::Family;

namespace {

constexpr Duration kThreshold = milliseconds(50);

random::Distribution law_of(Family family, Duration value, double shape = 0) {
  random::Distribution law;
  law.family = family;
  law.value = value;
  law.shape = shape;
  return law;
}

struct Send {
  std::int64_t slot = 0, sent_ns = 0, skipped = 0;
};

struct Columns {
  std::vector<std::int64_t> slot, sent_ns, skipped;

  explicit Columns(const std::vector<Send>& rows) {
    for (const Send& row : rows) {
      slot.push_back(row.slot);
      sent_ns.push_back(row.sent_ns);
      skipped.push_back(row.skipped);
    }
  }
  [[nodiscard]] Sends sends() const { return {slot, sent_ns, skipped}; }
};

/// A sender of the world: a stall begins after an exponential time up, lasts as the law says, and
/// the beat that was due goes out on waking; other places that were missed are skipped. Beats leave
/// up to 0.1 ms late besides.
std::vector<Send> planted(const random::Distribution& law, Duration time, std::uint64_t seed) {
  const random::StreamFactory streams(seed, 0);
  const random::Stream gaps = streams.stream("gaps");
  const random::Stream lengths = streams.stream("lengths");
  const random::Stream jitter = streams.stream("jitter");
  const random::Sampler up = random::compile(law_of(Family::exponential, seconds(20))).value();
  const random::Sampler length = random::compile(law).value();
  std::uint64_t k = 0;
  std::int64_t start = up(gaps.bits(0));
  std::int64_t end = start + length(lengths.bits(0));
  std::vector<Send> sends;
  std::int64_t skipped = 0;
  for (std::int64_t slot = 0; slot * kInterval.ns < time.ns; ++slot) {
    while (end <= slot * kInterval.ns) {
      ++k;
      start = end + up(gaps.bits(k));
      end = start + length(lengths.bits(k));
    }
    std::int64_t now = slot * kInterval.ns;
    if (start <= now) {
      now = end;
      skipped += end / kInterval.ns - slot;
      slot = end / kInterval.ns;
    }
    const auto late = jitter.bits(static_cast<std::uint64_t>(slot)) % 100'000;
    sends.push_back({slot, now + static_cast<std::int64_t>(late), skipped});
  }
  return sends;
}

StallFit fitted_late(const std::vector<Send>& sends, const std::vector<std::int64_t>& late) {
  return fit_stalls(stalls_behind(Columns(sends).sends(), late, kInterval, kThreshold),
                    sends.front().sent_ns, sends.back().sent_ns, kInterval, kThreshold);
}

StallFit fitted(const std::vector<Send>& sends) {
  return fitted_late(sends, lateness(Columns(sends).sends(), kInterval).late_ns);
}

/// Stalls an hour that make a beat later than `late`, by lengths and the time between them.
template <typename Share>
double later(double between_s, double mean_s, std::int64_t late, const Share& longer) {
  double sum = 0;
  for (int i = 0; i < 100; ++i) sum += longer(late + (2 * i + 1) * kInterval.ns / 200);
  return 3600 / (between_s + mean_s) * sum / 100;
}

/// How many traces of 150 minutes give an interval that holds the true rate of silences.
void check_silences(const random::Distribution& law, double mean_s) {
  const std::int64_t times[] = {100'000'000, 300'000'000, 600'000'000, 1'000'000'000};
  int covered[4] = {}, clustered = 0, traces = 0;
  const auto often = [&](int count) { return count >= (traces == 100 ? 92 : 180); };
  const auto sound = [&] {
    return std::all_of(std::begin(covered), std::end(covered), often) && clustered >= 2 &&
           rare(clustered, traces);
  };
  while (traces < 200 && !(traces == 100 && sound())) {
    const auto seed = static_cast<std::uint64_t>(traces++);
    const StallFit fit = fitted(planted(law, minutes(150), seed));
    if (fit.dispersion_p_value < 0.05) ++clustered;
    double mean = 0;
    for (const std::int64_t length : fit.lengths_ns) mean += static_cast<double>(length) * 1e-9;
    mean /= static_cast<double>(fit.lengths_ns.size());
    for (int i = 0; i < 4; ++i) {
      const double truth = later(20, mean_s, times[i], [&](std::int64_t y) {
        return survival(law, static_cast<double>(y));
      });
      const double found = later(fit.mean_time_between.value, mean, times[i], [&](std::int64_t y) {
        const auto above = std::upper_bound(fit.lengths_ns.begin(), fit.lengths_ns.end(), y);
        return static_cast<double>(fit.lengths_ns.end() - above) /
               static_cast<double>(fit.lengths_ns.size());
      });
      const qos::Bounds count = qos::garwood(std::llround(2.5 * found), 2.5);
      if (count.lo <= truth && truth <= count.hi) ++covered[i];
    }
  }
  for (int i = 0; i < 4; ++i) {
    INFO(times[i] << " ns covered " << covered[i]);
    CHECK(often(covered[i]));
  }
  CHECK(clustered >= 2);
  CHECK(rare(clustered, traces));
}

}  // namespace

TEST_CASE("silences of every length come as often as planted stalls make them", "[slow]") {
  check_silences(law_of(Family::lognormal, milliseconds(300), 0.8), 0.3 * std::exp(0.32));
}

TEST_CASE("silences come as often as stalls of other laws make them", "[exhaustive]") {
  check_silences(law_of(Family::exponential, milliseconds(400)), 0.4);
  check_silences(law_of(Family::constant, milliseconds(700)), 0.7);
}

TEST_CASE("stalls that are all alike are found to be so, and to the millisecond") {
  const StallFit fit =
      fitted(planted(law_of(Family::constant, milliseconds(250)), minutes(150), 2));
  REQUIRE(fit.seen > 300);
  // 0.1 ms of jitter, and the nearest of 400 beginnings to a place of the grid: 0.25 ms.
  CHECK(std::abs(fit.lengths_ns.front() - 250'000'000) < 2'000'000);
  CHECK(std::abs(fit.lengths_ns.back() - 250'000'000) < 2'000'000);
  CHECK(fit.mean_time_between.lo < 20);
  CHECK(fit.mean_time_between.hi > 20);
}

TEST_CASE("lateness is exact to the nanosecond after ten days of a slow timer") {
  // The timer's interval is 100 ms and 1234 ns; every 11th beat is late by a known time.
  std::vector<Send> sends;
  std::vector<std::int64_t> planted_late;
  for (std::int64_t slot = 0; slot <= 8'640'000; slot += 10) {
    const std::int64_t late = slot % 11 == 3 ? 1 + slot % 1'000'003 : 0;
    sends.push_back({slot, 1'700'000'000'000'000'000 + slot * (kInterval.ns + 1234) + late});
    planted_late.push_back(late);
  }
  const Lateness found = lateness(Columns(sends).sends(), kInterval);
  CHECK(found.late_ns == planted_late);
  CHECK(found.measured_interval_s == Approx(0.100001234).epsilon(1e-15));
  CHECK_FALSE(found.free_running);
}

TEST_CASE("a sender that numbers its beats, not places, is late once after a stall") {
  std::vector<Send> sends;
  std::int64_t place = 0;
  for (std::int64_t seq = 0; seq < 4000; ++seq, ++place) {
    std::int64_t late = 10'000 * (seq % 7);
    if (seq == 1000) late = 916'000'000;
    if (seq == 3000) late = 120'000'000;
    sends.push_back({seq, place * kInterval.ns + late});
    if (seq == 1000) place += 9;
    if (seq == 3000) place += 1;
  }
  const Lateness found = lateness(Columns(sends).sends(), kInterval);
  CHECK_FALSE(found.free_running);
  CHECK(found.measured_interval_s == Approx(0.1).epsilon(1e-12));
  for (std::size_t i = 0; i < sends.size(); ++i) {
    const std::int64_t expected = i == 1000   ? 916'000'000
                                  : i == 3000 ? 120'000'000
                                              : 10'000 * static_cast<std::int64_t>(i % 7);
    REQUIRE(found.late_ns[i] == expected);
  }
  const StallFit fit = fitted_late(sends, found.late_ns);
  CHECK(fit.lengths_ns == std::vector<std::int64_t>{170'000'000, 966'000'000});
}

TEST_CASE("a sender that sleeps from beat to beat is told, and its stalls are its long sleeps") {
  const random::Stream draws = random::StreamFactory(8, 0).stream("sleep");
  for (const bool jitter : {false, true}) {
    std::vector<Send> sends;
    std::int64_t now = 0;
    for (std::int64_t seq = 0; seq < 20'000; ++seq) {
      now +=
          kInterval.ns +
          (jitter ? static_cast<std::int64_t>(draws.bits(static_cast<std::uint64_t>(seq)) % 400'000)
                  : 0);
      if (seq % 500 == 499) now += 70'000'000 + 11'000'000 * (seq / 500);
      sends.push_back({seq, now});
    }
    const Lateness found = lateness(Columns(sends).sends(), kInterval);
    INFO("jitter " << jitter);
    CHECK(found.free_running);
    CHECK(found.measured_interval_s == Approx(jitter ? 0.1002 : 0.1).margin(1e-5));
    CHECK(fitted_late(sends, found.late_ns).seen == 40);
  }
}

TEST_CASE("the beats that a sender makes up for after a stall are one stall") {
  std::vector<Send> sends;
  for (std::int64_t slot = 0; slot < 300; ++slot) {
    std::int64_t at = slot * kInterval.ns;
    if (slot >= 100 && slot < 105) at = 100 * kInterval.ns + 450'000'000;  // sent together
    if (slot == 200) at += 80'000'000;
    sends.push_back({slot, at});
  }
  const StallFit fit = fitted(sends);
  CHECK(fit.seen == 2);
  CHECK(fit.lengths_ns == std::vector<std::int64_t>{130'000'000, 500'000'000});
}

TEST_CASE("skipped places make a stall long, though the beat after it is hardly late") {
  std::vector<Send> sends;
  for (std::int64_t slot = 0; slot < 300; ++slot) {
    if (slot >= 100 && slot < 107) continue;
    sends.push_back(
        {slot, slot * kInterval.ns + (slot == 107 ? 20'000'000 : 0), slot >= 107 ? 7 : 0});
  }
  const StallFit fit = fitted(sends);
  CHECK(fit.lengths_ns == std::vector<std::int64_t>{770'000'000});
  // Without the sender's count the places may have been lost on the way: no stall.
  for (Send& send : sends) send.skipped = 0;
  CHECK(fitted(sends).seen == 0);
}

TEST_CASE("what a sender skips after it sent the beat that was due is no second stall") {
  std::vector<Send> sends;
  std::int64_t skipped = 0;
  for (std::int64_t slot = 0; slot < 3000; ++slot) {
    std::int64_t late = 0;
    if (slot % 500 == 499) late = 1'000'000'000 + slot * 100'000;  // 1.05 s to 1.3 s
    sends.push_back({slot, slot * kInterval.ns + late, skipped});
    skipped += late / kInterval.ns;
    slot += late / kInterval.ns;
  }
  const StallFit fit = fitted(sends);
  CHECK(fit.seen == 6);
  // Each is longer than the beat was late by less than an interval.
  CHECK(fit.lengths_ns.front() > 1'000'000'000);
  CHECK(fit.lengths_ns.back() < 1'400'000'000);
}

TEST_CASE("a stall that begins right after another one counts") {
  std::vector<Send> sends;
  for (std::int64_t slot = 0; slot < 300; ++slot) {
    // 3 places pass while beat 100 waits, and 6 more before the next one goes.
    if (slot > 100 && slot < 110) continue;
    sends.push_back(
        {slot, slot * kInterval.ns + (slot == 100 ? 310'000'000 : 0), slot >= 110 ? 9 : 0});
  }
  const StallFit fit = fitted(sends);
  CHECK(fit.seen == 2);
}

TEST_CASE("few stalls give a rate by Garwood, none a bound alone") {
  std::vector<Send> sends;
  for (std::int64_t slot = 0; slot <= 36'000; ++slot) sends.push_back({slot, slot * kInterval.ns});
  const StallFit none = fitted(sends);
  CHECK(none.seen == 0);
  CHECK(none.observed_s == Approx(3600));
  CHECK(std::isinf(none.mean_time_between.value));
  CHECK(none.mean_time_between.lo == Approx(3600 / 3.688879).epsilon(1e-6));
  CHECK(std::isinf(none.mean_time_between.hi));
  for (std::size_t i = 1; i <= 4; ++i) sends[7000 * i].sent_ns += 60'000'000;
  const StallFit few = fitted(sends);
  CHECK(few.seen == 4);
  CHECK(few.lengths_ns == std::vector<std::int64_t>(4, 110'000'000));
  // Of stalls of 110 ms, 60 % make a beat later than 50 ms; all make one late.
  const double all = 4 / 0.6;
  CHECK(few.unseen == Approx(all - 4));
  const double mean = (3600 - all * 0.11) / all;
  CHECK(few.mean_time_between.value == Approx(mean));
  CHECK(few.mean_time_between.lo == Approx(mean * 4 / 10.24159).epsilon(1e-6));
  CHECK(few.mean_time_between.hi == Approx(mean * 4 / 1.089865).epsilon(1e-6));
}

TEST_CASE("stalls in one half of the record alone are no Poisson process") {
  std::vector<Send> sends;
  const random::Stream draws = random::StreamFactory(9, 0).stream("half");
  for (std::int64_t slot = 0; slot <= 36'000; ++slot) {
    const bool late = slot > 20'000 && draws.bits(static_cast<std::uint64_t>(slot)) % 200 == 0;
    sends.push_back({slot, slot * kInterval.ns + (late ? 60'000'000 : 0)});
  }
  CHECK(fitted(sends).dispersion_p_value < 1e-6);
}
