// Offset and drift against planted ones. Seeds are fixed.

#include "fit/clock.hpp"

#include <algorithm>
#include <cmath>
#include <vector>

#include "flatline/random/stream.hpp"
#include "support/catch.hpp"

using namespace flatline;
using namespace flatline::fit;

namespace {

struct Record {
  std::vector<std::int64_t> sent, received;
};

/// Beats every 100 ms; delays 20 ms plus a lognormal part; drift as exact parts per billion.
Record planted(std::uint64_t seed, std::size_t beats, std::int64_t drift_ppb, double sigma) {
  random::Distribution jitter;
  jitter.family = random::Family::lognormal;
  jitter.value = milliseconds(2);
  jitter.shape = sigma;
  const random::Sampler sampler = random::compile(jitter).value();
  const random::Stream draws = random::StreamFactory(seed, 0).stream("jitter");
  Record record;
  for (std::size_t i = 0; i < beats; ++i) {
    const auto sent = static_cast<std::int64_t>(i) * 100'000'000;
    const auto drifted =
        static_cast<std::int64_t>(static_cast<__int128>(sent) * drift_ppb / 1'000'000'000);
    record.sent.push_back(sent);
    record.received.push_back(sent + drifted - 7'000'000'000 + 20'000'000 + sampler(draws.bits(i)));
  }
  return record;
}

std::vector<std::int64_t> delays_above(const ClockLine& line, const std::vector<std::int64_t>& sent,
                                       const std::vector<std::int64_t>& received) {
  std::vector<std::int64_t> delays(sent.size());
  for (std::size_t i = 0; i < sent.size(); ++i) delays[i] = delay_above(line, sent[i], received[i]);
  return delays;
}

}  // namespace

TEST_CASE("a planted drift of 20 ppm is found to a tenth in all of 400 traces", "[slow]") {
  for (const double sigma : {0.5, 1.0}) {
    double worst = 0;
    for (std::uint64_t seed = 0; seed < 200; ++seed) {
      const Record record = planted(seed, 6000, 20'000, sigma);
      const ClockLine line = fit_clock(record.sent, record.received);
      worst = std::max(worst, std::abs(line.drift - 20e-6));
    }
    INFO("sigma " << sigma);
    // The least of 3000 delays strays by tenths of a millisecond over the 300 s between halves.
    CHECK(worst < 2e-6);
  }
}

TEST_CASE("without jitter the line is exact and every delay is zero, over ten days") {
  for (const std::int64_t ppb : {std::int64_t{0}, std::int64_t{20'000}, std::int64_t{-35'000}}) {
    std::vector<std::int64_t> sent, received;
    for (std::int64_t i = 0; i <= 864'000; i += 16) {
      sent.push_back(i * 1'000'000'000);
      received.push_back(i * (1'000'000'000 + ppb) - 5'000);
    }
    const ClockLine line = fit_clock(sent, received);
    CHECK(line.drift == Approx(static_cast<double>(ppb) * 1e-9).margin(1e-18));
    CHECK(line.origin_ns == -5'000);
    const auto delays = delays_above(line, sent, received);
    CHECK(*std::max_element(delays.begin(), delays.end()) == 0);
  }
}

TEST_CASE("delays above the line are exact to the nanosecond after ten days of drift") {
  // Every seventh beat is delayed by a known time; a line through the others leaves just that.
  std::vector<std::int64_t> sent, received, planted_delay;
  for (std::int64_t i = 0; i <= 864'000; i += 9) {
    const std::int64_t extra = i % 7 == 0 && i > 0 && i < 864'000 ? 1 + i % 1'000'003 : 0;
    sent.push_back(i * 1'000'000'000 + 17);
    received.push_back(sent.back() + i * 12'345 + extra);
    planted_delay.push_back(extra);
  }
  const ClockLine line = fit_clock(sent, received);
  const auto delays = delays_above(line, sent, received);
  std::int64_t largest = 0;
  for (std::size_t i = 0; i < delays.size(); ++i) {
    largest = std::max(largest, std::abs(delays[i] - planted_delay[i]));
  }
  CHECK(largest <= 1);  // the drift is a double: its last digit may move the rounding down by one
}

TEST_CASE("the line lies below every point and does not depend on their order") {
  Record record = planted(3, 3001, -50'000, 0.8);
  const ClockLine line = fit_clock(record.sent, record.received);
  const auto delays = delays_above(line, record.sent, record.received);
  CHECK(*std::min_element(delays.begin(), delays.end()) == 0);
  // Points of the line itself are given no more than the rounding.
  CHECK(std::count_if(delays.begin(), delays.end(), [](std::int64_t d) { return d <= 1; }) >= 2);
  for (std::size_t i = 1; i < record.sent.size(); ++i) {
    const std::size_t j = 1 + (i * 7919) % (record.sent.size() - 1);
    std::swap(record.sent[i], record.sent[j]);
    std::swap(record.received[i], record.received[j]);
  }
  const ClockLine shuffled = fit_clock(record.sent, record.received);
  CHECK(shuffled.drift == line.drift);
  CHECK(shuffled.origin_ns == line.origin_ns);
}

TEST_CASE("a step up of delay in the last tenth does not move the line by much") {
  Record record = planted(5, 20'000, 20'000, 0.5);
  for (std::size_t i = 18'000; i < record.sent.size(); ++i) record.received[i] += 30'000'000;
  const ClockLine line = fit_clock(record.sent, record.received);
  CHECK(std::abs(line.drift - 20e-6) < 1e-6);
}

TEST_CASE("three points give a line") {
  const std::vector<std::int64_t> sent{0, 1'000'000'000, 2'000'000'000};
  const std::vector<std::int64_t> received{500, 1'000'000'700, 2'000'000'500};
  const ClockLine line = fit_clock(sent, received);
  CHECK(line.drift == 0);
  CHECK(line.origin_ns == 500);
  CHECK(delays_above(line, sent, received) == std::vector<std::int64_t>{0, 200, 0});
}

TEST_CASE("a broken contract is refused") {
  const std::vector<std::int64_t> one{1};
  const std::vector<std::int64_t> same{4, 4};
  CHECK_THROWS(fit_clock(one, one));
  CHECK_THROWS(fit_clock(same, same));
  CHECK_THROWS(fit_clock(same, one));
}
