// Questions about times far ahead, and worlds of many nodes: the answers must not cost more than
// the run needs.

#include <ctime>
#include <random>

#include "core/world/kit.hpp"
#include "random/exponential_times.hpp"
#include "support/catch.hpp"
#include "world/clock.hpp"

namespace flatline::world {
namespace {

const random::StreamFactory kFarStreams(5, 0);

double cpu_seconds(const std::function<void()>& work) {
  const std::clock_t begin = std::clock();
  work();
  return static_cast<double>(std::clock() - begin) / CLOCKS_PER_SEC;
}

// A fault of each kind that strikes every node by itself, or every pair.
Model everyone_in_trouble(std::uint32_t nodes) {
  Model model;
  model.cluster = Cluster({{"worker", nodes}, {"monitor", 1}});
  const auto workers = model.cluster.find("worker");
  const PartitionSides sides{workers, model.cluster.find("monitor")};
  const auto second = kit::constant(seconds(1));
  Strikes strikes;
  strikes.mean_time_between = hours(24) * 1000;
  strikes.length = second;
  Faults& faults = model.faults;
  faults.random_crashes.push_back({{workers, "crash"}, strikes.mean_time_between, second});
  faults.random_stalls.push_back({{workers, "stall"}, strikes.mean_time_between, second});
  faults.scheduled_stalls.push_back({workers, seconds(1), seconds(1)});
  faults.random_partitions.push_back({sides, "partition", strikes.mean_time_between, second});
  faults.route_changes.push_back({sides, "route_change", strikes, second});
  faults.overloads.push_back({{workers, "overload"}, strikes});
  faults.gray_failures.push_back({{workers, "gray_failure"}, strikes});
  faults.clock_steps.push_back({{workers, "clock_step"}, strikes, seconds(1)});
  for (const NodeId node : workers) faults.scheduled_crashes.push_back({node, seconds(5), {}});
  ClockRule rule;
  rule.nodes = workers;
  rule.drift_ppm = 1;
  model.clocks.push_back(rule);
  return model;
}

void bring_to_life(const Model& model) {
  const Truth truth(model, kFarStreams, {}, {seconds(20).ns});
  const NodeId monitor = model.cluster.find("monitor").front();
  for (const NodeId node : model.cluster.find("worker")) {
    const bool all = truth.crashes(node).next() && truth.stalls(node).next() &&
                     truth.gray_failures(node).next() && truth.overloads(node).next() &&
                     truth.partitions(node, monitor).next() &&
                     truth.route_shifts(node, monitor).size() == 1 &&
                     truth.backlogs(node, monitor).size() == 1 && !truth.clock(node).perfect();
    if (!all) FAIL("a fault that strikes everyone spares node " << node.value);
  }
}

}  // namespace

// Sixteen times the nodes: 16 times the work, where a search among all nodes for each would make
// 256. In between lies room for caches and a busy machine.
TEST_CASE("bringing the faults to life costs as much for each node of many as of few") {
  const Model few = everyone_in_trouble(2000), many = everyone_in_trouble(32'000);
  const double time_of_few = cpu_seconds([&] {
    for (int i = 0; i < 4; ++i) bring_to_life(few);
  });
  CHECK(cpu_seconds([&] { bring_to_life(many); }) < 64. / 4 * time_of_few);
}

TEST_CASE("times of any mean: as usual up to 343 days, and beyond only the tail is cut") {
  const random::Stream draws = kFarStreams.stream("x");
  const auto usual = kit::sampler(kit::exponential(hours(24) * 343));
  const auto same = random::exponential_times(hours(24) * 343);
  for (std::uint64_t i = 0; i < 1000; ++i) REQUIRE(same(draws.bits(i)) == usual(draws.bits(i)));
  for (const Duration mean : {hours(24) * 1000, hours(24) * 3650, kLongestTime}) {
    const auto times = random::exponential_times(mean);
    CHECK(times.max_ns() == kLongestTime.ns);
    // Half of them are shorter than ln 2 means, a tenth than -ln 0.9.
    const double ns = static_cast<double>(mean.ns);
    CHECK(static_cast<double>(times(std::uint64_t{1} << 63)) == Approx(ns * std::log(2)));
    CHECK(static_cast<double>(times(~std::uint64_t{0} / 10)) == Approx(-ns * std::log(.9)));
  }
}

TEST_CASE("no stall begins later after the end than ten times the run is long") {
  Model model;
  model.cluster = Cluster({{"a", 1}});
  model.faults.random_stalls.push_back(
      {{{{0}}, "stall/a#0"}, seconds(8), kit::constant(milliseconds(200))});
  const Truth truth(model, kFarStreams, seconds(10), {seconds(60).ns});
  CHECK(truth.last_stall().ns == seconds(60 + 10 * 70).ns);
  const auto stalls = kit::walk(truth.stalls({0}), 100'000);
  CHECK(stalls.size() < 200);
  CHECK(stalls.back().first > seconds(600).ns);
  CHECK(stalls.back().first < truth.last_stall().ns);
  // As in a run without an end, up to there.
  const auto endless = kit::walk(Truth(model, kFarStreams, seconds(10)).stalls({0}), stalls.size());
  CHECK(stalls == endless);
  // 30 years ahead.
  TimelineView view(truth.stalls({0}));
  CHECK(view.defer({hours(24 * 365 * 30).ns}).ns == hours(24 * 365 * 30).ns);
  CHECK(view.defer(SimInstant::never()) == SimInstant::never());
}

TEST_CASE("the first that is high enough is found as by looking at each, whatever was dropped") {
  std::mt19937_64 bits(7);
  Summits summits;
  std::vector<std::int64_t> plain;
  for (int step = 0; step < 20'000; ++step) {
    const auto height = static_cast<std::int64_t>(bits() % 1'000'000);
    summits.push(height);
    plain.push_back(height);
    if (bits() % 64 == 0) {
      const std::size_t gone = bits() % std::min<std::size_t>(plain.size(), 90);
      summits.drop(gone);
      plain.erase(plain.begin(), plain.begin() + static_cast<std::ptrdiff_t>(gone));
    }
    REQUIRE(summits.size() == plain.size());
    const std::size_t from = bits() % (plain.size() + 1);
    // Often nearly the highest of all.
    const auto wanted = static_cast<std::int64_t>(1'000'000 - bits() % (1 + bits() % 1'000'000));
    const auto first = std::find_if(plain.begin() + static_cast<std::ptrdiff_t>(from), plain.end(),
                                    [&](std::int64_t h) { return h >= wanted; });
    REQUIRE(summits.first_reaching(wanted, from) ==
            static_cast<std::size_t>(first - plain.begin()));
  }
}

// 200,000 questions of which each once walked all steps that follow.
TEST_CASE("a timer of a wall clock that is set back as fast as it runs is known never to fire") {
  constexpr int kSteps = 200'000;
  std::vector<Interval> steps;
  for (int i = 1; i <= kSteps; ++i) {
    const SimInstant at{seconds(i).ns};
    steps.push_back({at, at + nanoseconds(1), OnWake::send, 0, -seconds(1)});
  }
  Clock clock({}, kFarStreams, "a/0", kit::fixed(steps), {0});
  int fired = 0;
  for (int i = 0; i < kSteps - 10; ++i) {
    const SimInstant now{seconds(i).ns + 5};
    const SimInstant at = clock.when(clock.at(now, Face::wall) + seconds(3), Face::wall, now);
    fired += at.ns <= seconds(kSteps).ns ? 1 : 0;
    clock.forget_before(now);
  }
  CHECK(fired == 0);
}

}  // namespace flatline::world
