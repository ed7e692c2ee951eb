// Tests the weights of importance sampling: of the proposal distributions for faults and joint
// failures, and of the mixture of all proposals in a whole run.

#include "rare/fault_proposal.hpp"

#include <algorithm>
#include <array>
#include <bit>
#include <cmath>
#include <deque>
#include <span>
#include <string>
#include <vector>

#include "base/time_units.hpp"
#include "core/rare/kit.hpp"
#include "rare/steered_run.hpp"

namespace flatline::rare {
namespace {

scenario::Scenario one_worker(std::uint32_t monitors, double loss) {
  scenario::Scenario out = test::push_world(
      1, seconds(1), random::Distribution::constant(milliseconds(1)), loss, seconds(1));
  out.world.cluster = world::Cluster({{"worker", 1}, {"monitor", monitors}});
  out.push.to = out.world.cluster.find("monitor");
  return out;
}

// Gaps and lengths are exponential, unless `variation` says otherwise.
void add_stalls(scenario::Scenario& to, const std::string& group, double gap_s, double length_s,
                const world::Variation& variation = {}) {
  std::vector<world::RandomStalls>& stalls = to.world.faults.random_stalls;
  stalls.push_back({{to.world.cluster.find(group), "stall#" + std::to_string(stalls.size())},
                    test::s(gap_s),
                    test::exponential(test::s(length_s)),
                    world::OnWake::send,
                    variation});
}

sim::JudgedSetting timeout_for_two_losses() {
  return test::judged("fixed_timeout", {{"timeout", "2.5s"}});
}

struct SteeredFaults {
  // By default only a few tails are forced, so that most episodes serve the event of a test.
  SteeredFaults(const scenario::Scenario& scenario, std::size_t count, double rarest = 3000)
      : episodes(kit::episodes_of(count)),
        probe(scenario, timeout_for_two_losses()),
        sources(probe, 0, {{}, {}, {}, episodes}, rarest),
        beats(sources.beats_in(0)) {}

  // Forces only this shape. `measure` gets the proposal and the first instant of a window.
  template <typename Measure>
  void check(Shape shape, double truth, double tolerance, const Measure& measure) {
    sources.proposals.shapes = ProposalWeights(1);
    for (std::size_t s = 0; s < kShapes; ++s)
      sources.proposals.shapes.add(1, s == index_of(shape) ? 1 : 0);
    FaultProposal proposal(sources, episodes, beats, kit::kStreams);
    kit::Average weights, measured;
    for (std::size_t e = 0; e < episodes.count; ++e) {
      const std::optional<double> ratio = proposal.add_episode().likelihood_ratio;
      weights.add(ratio ? 1 / *ratio : 0);
      measured.add(ratio ? measure(proposal, episodes.window_begin(e)) / *ratio : 0);
    }
    weights.check(1, 0.03);
    measured.check(truth, tolerance);
  }

  Episodes episodes;
  Probe probe;
  FaultSources sources;
  BeatGrid beats;
};

// Whether one interval lasts from `from` until `to`.
bool lasts(const std::vector<world::Interval>& intervals, SimInstant from, SimInstant to) {
  const auto later = std::ranges::upper_bound(intervals, from, {}, &world::Interval::start);
  return later != intervals.begin() && later[-1].end > to;
}

std::span<const world::Interval> starting_in(std::span<const world::Interval> all, SimInstant from,
                                             Duration length) {
  const auto before = [&](SimInstant t) {
    return static_cast<std::size_t>(std::ranges::lower_bound(all, t, {}, &world::Interval::start) -
                                    all.begin());
  };
  return all.first(before(from + length)).subspan(before(from));
}

// The share of a window's whole seconds at which the first so many faults are all going on.
double share_with_all(const FaultProposal& proposal, std::size_t faults, SimInstant begin) {
  double share = 0;
  for (SimInstant at = begin; at < begin + seconds(10); at += seconds(1)) {
    std::size_t fault = 0;
    while (fault < faults && lasts(proposal.intervals(fault), at, at)) ++fault;
    share += fault == faults ? 0.1 : 0;
  }
  return share;
}

// Equal lengths keep the variance low, so that a wrong term shows.
void add_stalls_of_2_s(scenario::Scenario& to, const std::string& group) {
  add_stalls(to, group, 498, 2);
  to.world.faults.random_stalls.back().length = random::Distribution::constant(seconds(2));
}

TEST_CASE("a long fault in the window or in the past has the right weights") {
  const Shape shape = GENERATE(Shape::single, Shape::past);
  CAPTURE(shape);
  scenario::Scenario scenario = one_worker(1, 0);
  add_stalls(scenario, "worker", 25, 0.5);
  const auto lasts_3_s = [&](const FaultProposal& proposal, SimInstant begin) {
    const SimInstant from = begin + seconds(shape == Shape::past ? -8 : 4);
    return lasts(proposal.intervals(0), from, from + seconds(3));
  };
  SteeredFaults(scenario, 100'000, 40)
      .check(shape, 0.5 / 25.5 * std::exp(-3 / 0.5), 0.15, lasts_3_s);
}

TEST_CASE("two faults that meet have the right weights") {
  scenario::Scenario scenario = one_worker(1, 0);
  add_stalls_of_2_s(scenario, "worker");
  add_stalls_of_2_s(scenario, "worker");
  SteeredFaults faults(scenario, 80'000);
  SECTION("a pair overlaps") {
    faults.check(Shape::pair, std::pow(2.0 / 500, 2), 0.15,
                 [](const FaultProposal& proposal, SimInstant begin) {
                   return share_with_all(proposal, 2, begin);
                 });
  }
  SECTION("in a chain, the second begins within 1 s after the first has ended") {
    faults.check(
        Shape::chain, 6.0 / 500 / 500, 0.15, [](const FaultProposal& proposal, SimInstant begin) {
          std::size_t count = 0;
          for (const world::Interval& first : starting_in(proposal.intervals(0), begin, seconds(6)))
            count += starting_in(proposal.intervals(1), first.end, seconds(1)).size();
          return static_cast<double>(count);
        });
  }
}

TEST_CASE("chains of one fault have the right weights") {
  // Weibull gaps of shape 1 are exponential. With shape 1/2 the fault flaps, and its mean gap is
  // twice the scale.
  const double shape = GENERATE(1.0, 0.5);
  CAPTURE(shape);
  scenario::Scenario scenario = one_worker(1, 0);
  add_stalls(scenario, "worker", 0, 0.3,
             {test::law(random::Family::weibull, seconds(10), shape), {}, {}});
  const double short_gap = 1 - std::exp(-std::pow(1.0 / 10, shape));
  const double cycle_s = 10 / shape + 0.3;
  // Counts the occurrences that begin within 4 s, and have two more close behind them.
  const auto triples = [](const FaultProposal& proposal, SimInstant begin) {
    const std::vector<world::Interval>& all = proposal.intervals(0);
    double count = 0;
    for (auto one = std::ranges::upper_bound(all, begin, {}, &world::Interval::start);
         all.end() - one > 2 && one->start < begin + seconds(4); ++one)
      count += one[1].start - one[0].end < seconds(1) && one[2].start - one[1].end < seconds(1);
    return count;
  };
  SteeredFaults(scenario, 100'000)
      .check(Shape::chain, 4 / cycle_s * short_gap * short_gap, 0.2, triples);
}

TEST_CASE("forced faults keep their share of the time however they recur") {
  scenario::Scenario scenario = one_worker(1, 0);
  double share = 0.1 / 100.1;
  SECTION("diurnal") {
    add_stalls(scenario, "worker", 100, 0.1, {{}, {{hours(24), {}, 0.9}}, {}});
  }
  SECTION("bursty") {
    add_stalls(scenario, "worker", 100, 0.1, {{}, {}, {{seconds(90), seconds(10), 10}}});
  }
  SECTION("at set times") {
    scenario.world.faults.scheduled_stalls.push_back(
        {scenario.push.from, {}, seconds(2), world::OnWake::send, {seconds(100), 0}});
    share = 0.02;
  }
  SteeredFaults faults(scenario, 100'000);
  // Short faults are aimed at the heartbeats, so the share is measured there.
  faults.check(Shape::single, share, 0.06, [&](const FaultProposal& proposal, SimInstant begin) {
    double covered = 0;
    for (SimInstant at = faults.beats.next(0, begin); at < begin + seconds(10); at += seconds(1))
      covered += lasts(proposal.intervals(0), at, at);
    return covered / 10;
  });
}

// Sends the heartbeats of a window to one monitor. Returns a bit for each lost one.
unsigned lost_beats(AttemptProposal& attempts, JointFailureProposal& joint, SimInstant begin,
                    double loss, SequentialDraws& draws) {
  unsigned lost = 0;
  for (int beat = 0; beat < 10; ++beat) {
    const SimInstant at = begin + milliseconds(500) + seconds(beat);
    const world::Transmission fate =
        attempts.on_request(at, loss, 0).value_or(world::Transmission{draws.hits(loss)});
    attempts.weigh(at, fate, 0);
    joint.add(attempts.pair(), attempts.steps().back());
    lost = lost << 1 | (fate.is_lost ? 1U : 0U);
  }
  return lost;
}

TEST_CASE("joint failures have the right weights") {
  constexpr double kLoss = 0.08;
  scenario::Scenario scenario = one_worker(3, kLoss);
  add_stalls_of_2_s(scenario, "monitor");
  const SteeredFaults world(scenario, 30'000);
  FaultProposal faults(world.sources, world.episodes, world.beats, kit::kStreams);
  JointFailureProposal joint(world.sources, world.episodes, faults.weights());
  std::deque<AttemptProposal> pairs;
  for (std::size_t p = 0; p < 3; ++p)
    pairs.emplace_back(p, 3, nullptr, false, kit::kStreams.stream("pair/" + std::to_string(p)));
  std::array<double, kJointVariants + 1> chances{};
  for (std::size_t v = 0; v < chances.size(); ++v)
    chances[v] = world.sources.proposals.joint_failures.chance_of(v);

  SequentialDraws draws(kit::kStreams.stream("joint"));
  kit::Average weights, all_lose, one_loses, all_stall;
  for (std::size_t e = 0; e < world.episodes.count; ++e) {
    const std::size_t variant = draws.pick(chances);
    // An empty plan forces nothing.
    const JointFailurePlan plan =
        variant < kJointVariants ? joint.plan(variant, e, draws) : JointFailurePlan{};
    faults.add_joint_failure(plan);
    joint.weigh(e, faults.pair_faults());
    const SimInstant begin = world.episodes.window_begin(e);
    unsigned lost = ~0U;
    int fours = 0;  // Four in a row are more than the exact variants force.
    for (std::size_t p = 0; p < 3; ++p) {
      const SimInstant from = plan.runs.from.empty() ? SimInstant::never() : plan.runs.from[p];
      pairs[p].begin(e, {0, from, plan.runs.length});
      const unsigned own = lost_beats(pairs[p], joint, begin, kLoss, draws);
      lost &= own;
      fours += std::popcount(own & own >> 1 & own >> 2 & own >> 3);
    }
    const double weight = 1 / (chances.back() + joint.likelihood_ratio());
    weights.add(weight);
    all_lose.add(weight * std::popcount(lost & lost >> 1) / 9);  // two in a row
    one_loses.add(weight * fours / (3 * 7));
    all_stall.add(weight * share_with_all(faults, 3, begin));
  }
  weights.check(1, 0.025);
  all_lose.check(std::pow(kLoss, 6), 0.25);
  one_loses.check(std::pow(kLoss, 4), 0.35);
  all_stall.check(std::pow(2.0 / 500, 3), 0.3);
}

TEST_CASE("the mixture of all proposals gives the rates of a pair and of all monitors") {
  constexpr double kLoss = 0.01;
  scenario::Scenario scenario = one_worker(3, kLoss);
  const std::vector settings{timeout_for_two_losses()};
  const Group group =
      Grouping(scenario, settings, patience_of(scenario, classes_of(scenario), settings), 1e-3)
          .groups_of({0})
          .front();
  scenario.duration = group.episodes.whole_run();
  scenario.replications = qos::BatchPlan::kBatches;
  const sim::PreparedWorld world(scenario, {}, kAllMistakes, false);
  const Probe probe(scenario, settings.front());
  const FaultSources sources(probe, 0, group, 1e-3);
  kit::Average of_pair, of_all;
  for (std::uint32_t run = 0; run < 250; ++run) {
    const WeightedAlarms found = run_episodes(world, settings, sources, group, run, {});
    for (const sim::JudgedRow& row : sim::rows_of(settings, true)) {
      double monthly = 0;
      for (const double of_cause : found.monthly[row.tallied].front()) monthly += of_cause;
      if (row.state == State::suspected) of_pair.add(monthly / units::kSecondsPerMonth);
      if (row.state == State::all) of_all.add(monthly / units::kSecondsPerMonth);
    }
  }
  // A false alarm begins where two heartbeats are lost, and the one before them is not.
  of_pair.check((1 - kLoss) * std::pow(kLoss, 2), 0.15);
  of_all.check((1 - std::pow(kLoss, 3)) * std::pow(kLoss, 6), 0.15);
}

}  // namespace
}  // namespace flatline::rare
