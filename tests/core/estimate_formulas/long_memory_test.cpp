// Intervals of false alarms and detection times where troubles last, are shared by many nodes, or
// come more rarely than a run is long. Each world is run with many seeds; the truth is that of a
// run that is much longer.

#include <algorithm>
#include <array>
#include <functional>
#include <string>
#include <vector>

#include "base/text.hpp"
#include "flatline/scenario/document.hpp"
#include "sim/uncertainty/duration_statistics.hpp"
#include "support/catch.hpp"
#include "support/worlds.hpp"

namespace flatline {
namespace {

struct LongMemory {
  const char* what;
  int workers, monitors;
  const char* interval;
  const char* loss;
  const char* faults;
  const char* detector;
  const char* duration;
  int longer;  // So many times as long a run knows the truth.
};

// clang-format off
const LongMemory kBadForHours{
    "a link that is bad for hours", 1, 1, "1s",
    R"({"gilbert_elliott":{"good_mean":"12h","bad_mean":"6h","loss_bad":0.5}})", "",
    R"({"fixed_timeout":{"timeout":"3500ms"}})", "2d", 100};
const LongMemory kBadHourAMonth{
    "one bad hour a month", 1, 1, "4s",
    R"({"gilbert_elliott":{"good_mean":"30d","bad_mean":"1h","loss_bad":0.5}})", "",
    R"({"fixed_timeout":{"timeout":"14s"}})", "7d", 300};
const LongMemory kBusyAfternoons{
    "a quarter of a day, and stalls that follow the hour", 5, 1, "1s", "0",
    R"({"stall":{"nodes":"w","mean_time_between":"10m","length":"5s",)"
    R"("diurnal":{"amplitude":0.9,"peak":"15h"}}})",
    R"({"fixed_timeout":{"timeout":"3s"}})", "6h", 40};
const LongMemory kUplink{
    "twenty nodes that share an uplink", 20, 1, "4s",
    R"({"gilbert_elliott":{"good_mean":"2h","bad_mean":"10m","loss_bad":0.6,)"
    R"("shared":"uplink"}})", "",
    R"({"fixed_timeout":{"timeout":"18s"}})", "1d", 60};
const LongMemory kBusyTimes{
    "stalls that come in busy times", 5, 1, "5s", "0",
    R"({"stall":{"nodes":"w","mean_time_between":"1h","length":"30s",)"
    R"("bursty":{"calm_mean":"10h","busy_mean":"2h","factor":20}}})",
    R"({"fixed_timeout":{"timeout":"12s"}})", "2d", 200};
const LongMemory kCommonCause{
    "a partition every 45 days that a hundred nodes share", 100, 1, "60s", "0",
    R"({"stall":{"nodes":"w","mean_time_between":"2d","length":{"exponential":{"mean":"2m"}}}},)"
    R"({"partition":{"a":"w","b":"m","mean_time_between":"45d","length":"1h"}})",
    R"({"fixed_timeout":{"timeout":"7m"}})", "30d", 100};
const LongMemory kRack{
    "partitions of forty nodes, some too short to matter", 40, 1, "30s", "0",
    R"({"partition":{"a":"w","b":"m","mean_time_between":"5d",)"
    R"("length":{"exponential":{"mean":"10m"}}}},)"
    R"({"stall":{"nodes":"w","mean_time_between":"3d","length":{"exponential":{"mean":"1m"}}}})",
    R"({"fixed_timeout":{"timeout":"3m"}})", "20d", 60};
const LongMemory kWindow{
    "a detector that remembers each stall for 17 minutes", 5, 3, "1s", "0.01",
    R"({"stall":{"nodes":"w","mean_time_between":"1h",)"
    R"("length":{"lognormal":{"median":"2s","sigma":1.0}}}})",
    R"({"phi_normal":{"threshold":8,"min_deviation":"100ms"}})", "6h", 100};
const LongMemory kRarePauses{
    "rare pauses that a detector remembers for hours", 5, 1, "10s", "0.01",
    R"({"stall":{"nodes":"w","mean_time_between":"2d",)"
    R"("length":{"lognormal":{"median":"1m","sigma":1.0}}}})",
    R"({"phi_normal":{"threshold":8,"min_deviation":"100ms"}})", "7d", 100};
const LongMemory kLongTail{
    "stalls of which the longest matter, seen by three", 10, 3, "20s", "0",
    R"({"stall":{"nodes":"w","mean_time_between":"12h",)"
    R"("length":{"lognormal":{"median":"10s","sigma":1.2}}}})",
    R"({"fixed_timeout":{"timeout":"90s"}})", "30d", 60};
const LongMemory kBadEvening{
    "a bad evening every three weeks", 1, 1, "4s",
    R"({"alternating":{"good":"21d","bad":"3h","loss_good":0,"loss_bad":0.4}})", "",
    R"({"fixed_timeout":{"timeout":"13s"}})", "30d", 40};
// clang-format on

scenario::Scenario scenario_of(const LongMemory& world) {
  const std::string text = R"({"name":"t","nodes":{"w":)" + std::to_string(world.workers) +
                           R"(,"m":)" + std::to_string(world.monitors) + R"(},"link":{"loss":)" +
                           world.loss + R"(},"watch":{"push":{"from":"w","to":"m","interval":")" +
                           world.interval + R"("}},"faults":[)" + world.faults +
                           R"(],"detectors":[)" + world.detector + R"(],"duration":")" +
                           world.duration + R"("})";
  return scenario::read_scenario(scenario::Document::parse(text, "world").value(), "").value();
}

constexpr std::array kMeasured{"mistake_rate_per_hour", "detection_time_mean_s",
                               "detection_time_p99_s"};
using Measured = std::array<qos::Estimate, kMeasured.size()>;

Measured estimates_of(const scenario::Scenario& scenario) {
  const std::vector<sim::JudgedSetting> settings{scenario.detectors.front()};
  const Duration warm_up = sim::automatic_warm_up(
      detect::samples_wanted(*settings[0].info, settings[0].setting), scenario.push.interval);
  const qos::Tally tally = test::run(scenario, settings, warm_up, sim::run_stream);
  const auto all = qos::Measurer(tally, sim::knowledge_of(scenario, settings))
                       .measure(0, scenario.duration, scenario.replications);
  Measured out;
  for (std::size_t m = 0; m < out.size(); ++m) out[m] = all[qos::measure_index(kMeasured[m])];
  return out;
}

// What a node suffers does not depend on how many suffer it too: a few of them, in more worlds,
// see more of the troubles that all share.
Measured truth_of(LongMemory world) {
  constexpr int kFew = 4;
  const int worlds = std::max(1, world.workers / kFew);
  world.workers = std::min(world.workers, kFew);
  scenario::Scenario scenario = scenario_of(world);
  scenario.seed = 20260;
  scenario.duration = scenario.duration * world.longer;
  scenario.replications = static_cast<std::uint32_t>(worlds);
  return estimates_of(scenario);
}

// `least`: the share of runs whose interval has to hold the truth.
void check_intervals(const LongMemory& world, int runs, double least) {
  scenario::Scenario scenario = scenario_of(world);
  const Measured truth = truth_of(world);
  std::array<int, kMeasured.size()> held{};
  for (int seed = 1; seed <= runs; ++seed) {
    scenario.seed = static_cast<std::uint64_t>(seed);
    const auto found = estimates_of(scenario);
    for (std::size_t m = 0; m < held.size(); ++m) {
      // An interval may have no lower end, but never no upper one.
      held[m] +=
          found[m].hi && found[m].lo.value_or(0) <= *truth[m].mean && *truth[m].mean <= *found[m].hi
              ? 1
              : 0;
    }
  }
  for (std::size_t m = 0; m < held.size(); ++m) {
    CAPTURE(world.what, kMeasured[m], *truth[m].mean, held[m], runs);
    CHECK(held[m] >= least * runs);
  }
}

}  // namespace

TEST_CASE("intervals hold the truth where troubles last, are shared or come rarely", "[slow]") {
  // Of 40 runs with a true 95 %, fewer than 34 hold it once in 70 times.
  for (const LongMemory* world :
       {&kBadForHours, &kBadHourAMonth, &kBusyAfternoons, &kUplink, &kBusyTimes, &kRarePauses})
    check_intervals(*world, 40, 0.85);
}

TEST_CASE("intervals hold the truth in eleven worlds with long memory or shared trouble",
          "[exhaustive]") {
  // Of 300 runs with a true 95 %, fewer than 273 hold it once in 500 times.
  for (const LongMemory* world :
       {&kBadForHours, &kBadHourAMonth, &kBusyAfternoons, &kUplink, &kBusyTimes, &kCommonCause,
        &kRack, &kWindow, &kRarePauses, &kLongTail, &kBadEvening})
    check_intervals(*world, 300, 0.91);
}

TEST_CASE("a few false alarms of the same length do not tell that all last as long") {
  // A lost heartbeat in ten, and a timeout of 1.5 intervals: each alarm lasts half an interval, and
  // an interval more with probability 0.1, and so on: 0.5 + 0.1 / 0.9 s.
  const double truth = 0.5 + 0.1 / 0.9;
  int held = 0, known = 0;
  for (int seed = 1; seed <= 1000; ++seed) {
    scenario::Scenario scenario = test::push_world(
        1, test::s(1), random::Distribution::constant(test::ms(1)), 0.1, test::s(60));
    scenario.seed = static_cast<std::uint64_t>(seed);
    const auto tally = test::run(scenario, {test::judged("fixed_timeout", {{"timeout", "1500ms"}})},
                                 test::s(10), sim::run_stream);
    const auto length = test::measured(tally, 0, scenario, "mistake_duration_mean_s");
    if (!length.lo || !length.hi) continue;
    ++known;
    held += *length.lo <= truth && truth <= *length.hi ? 1 : 0;
  }
  CAPTURE(held, known);
  CHECK(known >= 900);
  CHECK(held >= 0.93 * known);
}

TEST_CASE("a run says what it is too short for") {
  const auto said = [](const LongMemory& world, const char* duration) {
    scenario::Scenario scenario = scenario_of(world);
    scenario.duration = parse_duration(duration).value();
    return sim::too_short(scenario);
  };
  CHECK(said(kCommonCause, "30d") == "partitions come every 45d on average");
  CHECK(said(kCommonCause, "200d").empty());
  CHECK(said(kBusyAfternoons, "6h") == "stalls follow the hour of the day");
  CHECK(said(kBusyAfternoons, "1d").empty());
  CHECK(said(kBadForHours, "2d") == "bursts of loss come every 18h on average");
  CHECK(said(kWindow, "40m") ==
        "the detector \"phi_normal\" learns from the last 17m, and a run needs several times as "
        "long");
}

TEST_CASE("what a law says of durations agrees with what is drawn from it") {
  using random::Family;
  random::Distribution recorded, mixed;
  recorded.family = Family::empirical;
  recorded.values =
      std::vector<std::int64_t>{1'000'000'000, 5'000'000'000, 2'000'000'000, 9'000'000'000};
  mixed.family = Family::mixture;
  mixed.mixture = {{3, test::exponential(test::s(2))},
                   {1, random::Distribution::constant(test::s(30))}};
  for (const random::Distribution& law :
       {random::Distribution::constant(test::s(5)), recorded, mixed,
        test::law(Family::uniform, test::s(1), 0, {}, test::s(7)),
        test::exponential(test::s(3), test::s(1)),
        test::law(Family::normal, test::s(2), 0, {}, test::s(2)),
        test::law(Family::lognormal, test::s(2), 0.8), test::law(Family::gamma, test::s(2), 0.7),
        test::law(Family::weibull, test::s(2), 1.5), test::law(Family::pareto, test::s(2), 3.5)}) {
    const sim::DurationStatistics lasting(law);
    const random::Sampler sampler = random::compile(law).value();
    constexpr int kDraws = 20'000;
    constexpr double kLimit = 4.5;
    std::vector<double> drawn;
    drawn.reserve(kDraws);
    for (int i = 0; i < kDraws; ++i)  // evenly over all draws
      drawn.push_back(1e-9 * static_cast<double>(sampler(static_cast<std::uint64_t>(
                                 (i + 0.5) / kDraws * 18446744073709551616.0))));
    std::sort(drawn.begin(), drawn.end(), std::greater<>());
    double sum = 0, of_longest = 0;
    int longer = 0;
    for (int i = 0; i < kDraws; ++i) {
      sum += drawn[static_cast<std::size_t>(i)];
      of_longest += i < kDraws / 10 ? drawn[static_cast<std::size_t>(i)] : 0;
      longer += drawn[static_cast<std::size_t>(i)] > kLimit ? 1 : 0;
    }
    CAPTURE(random::name_of(law.family));
    // Components of a mixture are drawn at random: 20,000 draws are right to 1 % or so.
    CHECK(lasting.mean_s() == Approx(sum / kDraws).epsilon(0.03));
    CHECK(lasting.longer(kLimit) == Approx(double(longer) / kDraws).margin(0.01));
    CHECK(lasting.longer(lasting.exceeded_s(0.1) * 1.001) <= 0.1);
    CHECK(lasting.longer(lasting.exceeded_s(0.1) * 0.999) >= 0.1);
    CHECK(lasting.mean_of_longest_s(0.1) == Approx(of_longest / (kDraws / 10.0)).epsilon(0.05));
  }
}

}  // namespace flatline
