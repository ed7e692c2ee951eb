// Where the truth is known in closed form for every timeout, the setting that is named must meet
// the target in truth, and be nearly as fast as the best one.

#include <array>
#include <cstdlib>
#include <string>

#include "base/text.hpp"
#include "oracle/gilbert_elliott.hpp"
#include "oracle/simple_timeout.hpp"
#include "support/catch.hpp"
#include "support/seeds.hpp"
#include "tune/tune.hpp"

namespace flatline::study {
namespace {

constexpr double kMonth = 30 * 86400.0;

// One heartbeat every `interval` seconds over a link with known laws.
struct Case {
  std::string delay;         // as a scenario writes it
  oracle::DelayLaw law;      // the same
  double loss = 0;           // independent, unless there are bursts
  double interval = 1;       // seconds
  double monthly = 1;        // false alarms allowed
  double good = 0, bad = 0;  // mean sojourns in seconds of a link that loses all while bad
};

Case exponential(double mean_ms, double loss, double interval, double monthly) {
  return {R"({"exponential":{"mean":")" + format_number(mean_ms) + R"(ms"}})",
          oracle::DelayLaw::exponential(mean_ms / 1000),
          loss,
          interval,
          monthly,
          0,
          0};
}

Case bursts(double good, double bad, double interval, double monthly) {
  return {R"("1ms")", oracle::DelayLaw::constant(0.001), 0, interval, monthly, good, bad};
}

const std::vector<Case>& cases() {
  static const std::vector<Case> all{
      exponential(20, 0.01, 1, 100),    exponential(20, 0.05, 1, 30),
      exponential(20, 0.1, 1, 10),      exponential(20, 0.2, 1, 20),
      exponential(100, 0, 1, 5),        exponential(300, 0, 1, 10),
      exponential(500, 0.01, 1, 20),    exponential(1000, 0, 1, 10),
      exponential(1000, 0.02, 1, 50),   exponential(2000, 0, 1, 10),
      exponential(50, 0.01, 0.1, 3000), exponential(50, 0.1, 0.1, 1000),
      exponential(20, 0.01, 5, 10),     exponential(20, 0.05, 5, 3),
      exponential(500, 0.1, 5, 10),     exponential(200, 0.3, 2, 40),
      exponential(10, 0.02, 0.5, 70),   exponential(100, 0.02, 0.5, 200),
      exponential(30, 0.15, 10, 1),     exponential(800, 0.05, 3, 7),
      bursts(3600, 2, 1, 20),           bursts(3600, 5, 1, 10),
      bursts(600, 1, 0.5, 100),         bursts(86400, 10, 1, 3),
      bursts(7200, 3, 2, 10),           bursts(1800, 4, 1, 60),
      bursts(1000, 2, 0.2, 300),        bursts(36000, 8, 2, 5),
      bursts(500, 3, 5, 100),           bursts(20000, 6, 1, 10)};
  return all;
}

double monthly_rate(const Case& one, double timeout) {
  if (one.good > 0) {
    const auto chain = oracle::slot_chain(one.good, one.bad, one.interval, 0, 1);
    return kMonth /
           oracle::simple_timeout_gilbert_elliott(chain, one.interval, timeout).mistake_recurrence;
  }
  return kMonth /
         oracle::simple_timeout(one.law, one.loss, one.interval, timeout, oracle::Restart::any)
             .mistakes.mistake_recurrence;
}

// The shortest timeout that meets the target in truth: rates fall with the timeout.
double best_timeout(const Case& one) {
  double low = one.interval, high = one.interval * 1000;
  while (high - low > 1e-4 * high) {
    const double middle = (low + high) / 2;
    (monthly_rate(one, middle) <= one.monthly ? high : low) = middle;
  }
  return high;
}

std::string scenario_text(const Case& one) {
  const std::string loss = one.good > 0
                               ? R"({"gilbert_elliott":{"good_mean":")" + format_number(one.good) +
                                     R"(s","bad_mean":")" + format_number(one.bad) + R"(s"}})"
                               : format_number(one.loss);
  return R"({"name":"t","nodes":{"w":1,"m":1},"link":{"delay":)" + one.delay + R"(,"loss":)" +
         loss + R"(},"watch":{"push":{"from":"w","to":"m","interval":")" +
         format_number(one.interval) +
         R"(s"}},"detectors":[{"fixed_timeout":{"timeout":"10s"}}],"duration":"1d"})";
}

struct Outcome {
  bool is_met = false;  // in truth
  double slower = 0;    // than the best, by this part of its p99
};

Outcome tuned(const Case& one, std::uint64_t seed) {
  auto document = scenario::Document::parse(scenario_text(one), "case").value();
  document = document.with("/seed", std::to_string(seed), "test").value();
  const scenario::Scenario scenario = scenario::read_scenario(document, "").value();
  TuneRequest request;
  request.plans = {sweep::make_plan(document, scenario, "", {}, true).value()};
  request.targets = {scenario::parse_at_most(format_number(one.monthly) + "/month").value()};
  request.prefer = Preference::fast;
  request.execute.engine = sweep::Engine::stream;
  request.execute.jobs = 2;
  const report::Answer answer = tune(request);
  double timeout = 0, p99 = 0;
  for (std::size_t r = 0; r < answer.rows.rows.size(); ++r) {
    if (std::get<std::int64_t>(answer.rows.at(r, "chosen")) == 0) continue;
    timeout = parse_duration(results::cell_text(answer.rows.at(r, "timeout"))).value().seconds();
    p99 = *results::cell_number(answer.rows.at(r, "detection_time_p99_s"));
  }
  // Detection times move with the timeout.
  const double best = best_timeout(one);
  if (std::getenv("FLATLINE_TELL") != nullptr)
    std::fprintf(stderr, "chosen %g s, best %g s\n", timeout, best);
  return {monthly_rate(one, timeout) <= one.monthly, (timeout - best) / (p99 - (timeout - best))};
}

void check(test::Seeds seeds, std::size_t step) {
  int all = 0, met = 0, near = 0;
  for (std::size_t c = 0; c < cases().size(); c += step) {
    int case_met = 0, case_near = 0;
    for (std::uint64_t s = seeds.first; s <= seeds.last; ++s) {
      const Outcome outcome = tuned(cases()[c], s);
      ++all;
      case_met += outcome.is_met ? 1 : 0;
      case_near += outcome.slower <= 0.1 ? 1 : 0;  // Values have two digits.
    }
    if (std::getenv("FLATLINE_TELL") != nullptr)
      std::fprintf(stderr, "case %zu: %d met, %d near\n", c, case_met, case_near);
    met += case_met;
    near += case_near;
  }
  INFO(met << " of " << all << " met, " << near << " near the best");
  CHECK(met >= 0.95 * all);
  CHECK(near >= 0.9 * all);
}

}  // namespace

TEST_CASE("The setting that tune names is right in truth", "[slow]") {
  check({1, 1}, 5);
}

TEST_CASE("The setting that tune names is right in truth in each case", "[exhaustive]") {
  check(test::seeds_to_run({100, 102}), 1);
}

}  // namespace flatline::study
