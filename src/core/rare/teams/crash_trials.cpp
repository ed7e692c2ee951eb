// Short runs of a team in which members crash for good. They tell how long the team waits, and they
// give detection times where the ordinary run has too few crashes.

#include <algorithm>
#include <map>
#include <utility>

#include "flatline/base/holds.hpp"
#include "flatline/random/kept_laws.hpp"
#include "flatline/rare/one_offs.hpp"
#include "flatline/world/fault_list.hpp"
#include "rare/teams/team_estimate.hpp"
#include "rare/teams/team_world.hpp"
#include "sim/short_run.hpp"
#include "world/link_rules.hpp"

namespace flatline::rare {
namespace {

using Victims = std::vector<NodeId>;

// A team that has not elected a leader or noticed a crash after so many paces never will.
constexpr std::int64_t kMostPaces = 5000;
constexpr std::uint32_t kFirstTrials = 3, kTrialsWithoutCrash = 30;
// In crashes. With few more than kCrashesForBound, the upper bound is just the slowest crash. So
// the trials continue beyond kEnough, up to kMost, while their work is below kCheapNs.
constexpr std::uint32_t kEnough = 450, kMost = 2000;
constexpr double kCheapNs = 6e7;

// The members that crash together, and how often they do.
struct CrashPlan {
  std::vector<Victims> sets;
  std::vector<double> weights;
  double sum = 0;

  void add(const TeamWorld& team, Victims nodes, double weight) {
    std::erase_if(nodes, [&](NodeId node) { return !holds(team.members, node); });
    const auto is_watched = [&](NodeId node) { return holds(team.watched, node); };
    if (std::ranges::none_of(nodes, is_watched) || nodes.size() == team.members.size()) return;
    sets.push_back(std::move(nodes));
    weights.push_back(weight);
    sum += weight;
  }
};

// The crashes that the scenario's faults name. Without any, each watched member crashes alone.
CrashPlan crash_plan(const TeamWorld& team, const world::Faults& faults) {
  CrashPlan plan;
  for (const world::RandomCrashes& fault : faults.random_crashes) {
    const double between_s = fault.variation.between
                                 ? random::compile(*fault.variation.between).value().mean_seconds()
                                 : fault.mean_time_between.seconds();
    const double in_run = team.scenario.duration.seconds() / std::max(between_s, 1e-9);
    for (const NodeId node : fault.target.nodes) plan.add(team, {node}, in_run);
    for (const world::Place& place : fault.target.places) plan.add(team, place.nodes, in_run);
  }
  std::map<Duration, Victims> by_instant;
  for (const world::ScheduledCrash& fault : faults.scheduled_crashes) {
    if (!holds(by_instant[fault.at], fault.node)) by_instant[fault.at].push_back(fault.node);
  }
  for (const auto& [at, nodes] : by_instant) plan.add(team, nodes, 1);
  for (std::size_t i = 0, n = plan.sets.empty() ? team.watched.size() : 0; i < n; ++i)
    plan.add(team, {team.watched[i]}, 1);
  return plan;
}

class CrashTrials {
 public:
  CrashTrials(TeamWorld& team, const OpenEndedWorld& world, CrashPlan plan)
      : team_(team), world_(world), plan_(std::move(plan)), awaited_(team.rows) {
    if (team.has_leader()) wait_for_elections();
  }

  // The first trials wait long, and so show which states a crash can reach at all.
  qos::Tally run(std::uint32_t number) {
    // The faults may name only members that never lead.
    if (number == kTrialsWithoutCrash && crashes_ == 0) plan_ = crash_plan(team_, {});
    SequentialDraws draws = team_.draws_of(number);
    sim::ShortRun run(world_.prepared, team_.settings, number, nullptr);
    const SimInstant crash = team_.settled_at(draws);
    run.run_until(crash);
    Victims victims = victims_in(run, draws);
    for (const NodeId node : victims) run.crash(node);
    std::erase_if(victims, [&](NodeId node) {
      return team_.has_leader() ? node != leader_ : !holds(team_.watched, node);
    });
    if (!victims.empty()) wait(run, crash, victims);
    qos::Tally tally = run.finish();
    if (!victims.empty() && ++crashes_ == kFirstTrials)
      std::erase_if(awaited_, [&](const auto& row) { return !holds(reached_, row.state); });
    return tally;
  }

  [[nodiscard]] std::uint32_t crashes() const { return crashes_; }
  [[nodiscard]] const std::vector<sim::JudgedRow>& awaited() const { return awaited_; }
  [[nodiscard]] bool takes_several() const {
    return std::ranges::any_of(plan_.sets, [](const Victims& set) { return set.size() > 1; });
  }
  [[nodiscard]] Duration longest() const { return longest_; }

 private:
  // Timers that began together need a few more elections' time to drift apart.
  void wait_for_elections() {
    constexpr std::uint32_t kTrials = 8;
    for (std::uint32_t number = 0; number < kTrials; ++number) {
      sim::ShortRun run(world_.prepared, team_.settings, number, nullptr);
      std::int64_t paces = 1;
      for (; paces < kMostPaces && !run.leader(); ++paces)
        run.run_until(SimInstant{} + team_.pace * paces);
      team_.warm_up = std::max(team_.warm_up, team_.pace * (3 * paces + 10));
    }
  }

  // If the team has a leader, only a crash that includes the leader has a detection time.
  Victims victims_in(const sim::ShortRun& run, SequentialDraws& draws) {
    leader_ = run.leader();
    std::vector<double> weights = plan_.weights;
    double sum = 0;
    for (std::size_t s = 0; s < weights.size(); ++s) {
      if (team_.has_leader() && !(leader_ && holds(plan_.sets[s], *leader_))) weights[s] = 0;
      sum += weights[s];
    }
    return sum > 0 ? plan_.sets[draws.pick(weights, sum)] : Victims();
  }

  void wait(sim::ShortRun& run, SimInstant crash, const Victims& victims) {
    constexpr std::int64_t kTimesAsLong = 30;
    const std::int64_t most =
        crashes_ < kFirstTrials ? kMostPaces : kTimesAsLong * (longest_.ns / team_.pace.ns + 1);
    std::vector<sim::JudgedRow> open = awaited_;
    for (std::int64_t paces = 1; paces <= most && !open.empty(); ++paces) {
      run.run_until(crash + team_.pace * paces);
      std::erase_if(open, [&](const sim::JudgedRow& row) {
        const auto is_detected = [&](NodeId node) { return run.is_detected(node, row.state); };
        if (!std::ranges::all_of(victims, is_detected)) return false;
        if (!holds(reached_, row.state)) reached_.push_back(row.state);
        longest_ = std::max(longest_, team_.pace * paces);
        return true;
      });
    }
  }

  TeamWorld& team_;
  const OpenEndedWorld& world_;
  CrashPlan plan_;
  std::vector<sim::JudgedRow> awaited_;
  std::vector<State> reached_;
  std::optional<NodeId> leader_;
  Duration longest_{};
  std::uint32_t crashes_ = 0;
};

// Detectors report their verdicts only later, so ever longer runs are tried until all detect.
std::optional<Duration> patience_of_detectors(const TeamWorld& team, const OpenEndedWorld& calm) {
  Duration longest{};
  for (std::int64_t paces = 64; paces < kMostPaces; paces *= 4) {
    sim::ShortRun run(calm.prepared, team.settings, 0, nullptr);
    run.run_until(SimInstant{} + team.warm_up);
    run.crash(team.watched.front());
    run.run_until(SimInstant{} + team.warm_up + team.pace * paces);
    const qos::Tally tally = run.finish();
    bool is_open = false;
    for (std::size_t row = 0; row < tally.pair_rows; ++row) {
      const qos::RowBatch& batch = tally.rows[row].batches.front();
      is_open = is_open || batch.censored > 0;
      if (batch.crashes_detected == 0) continue;
      const Duration mean{
          static_cast<std::int64_t>(batch.crash_detection_ns / batch.crashes_detected)};
      longest = std::max(longest, mean + team.pace);
    }
    if (!is_open) return longest;
  }
  return std::nullopt;
}

}  // namespace

std::optional<Duration> measure_patience(TeamWorld& team, const OpenEndedWorld& calm) {
  constexpr std::uint32_t kTrials = 3;
  if (!team.scenario.team) return patience_of_detectors(team, calm);
  CrashTrials trials(team, calm, crash_plan(team, {}));
  for (std::uint32_t number = 0; number < kTrials; ++number) trials.run(number);
  return trials.longest().ns > 0 ? std::optional(trials.longest()) : std::nullopt;
}

double expected_crashes_ns(const scenario::Scenario& scenario) {
  constexpr double kOfMember = 8e3, kOverTcp = 6;  // in a trial
  return std::max(kCheapNs, kEnough * kOfMember * static_cast<double>(scenario.push.to.size()) *
                                (world::has_tcp(scenario.world) ? kOverTcp : 1));
}

std::optional<qos::Tally> crash_experiments(const scenario::Scenario& scenario,
                                            const std::vector<scenario::JudgedSetting>& settings,
                                            double budget_ns) {
  const random::KeptLaws kept;
  TeamWorld team(scenario, settings);
  // Every trial begins at 0, so a fault at a set time would strike all of them or none.
  scenario::Scenario steady = steady_part(scenario);
  const auto faults = list_of(steady.world.faults);
  for (auto fault = faults.rbegin(); fault != faults.rend(); ++fault) {
    if (fault->at) fault->remove();
  }
  const OpenEndedWorld world(std::move(steady));
  CrashTrials trials(team, world, crash_plan(team, scenario.world.faults));
  qos::Tally all;
  double work = 0;
  for (std::uint32_t number = 0; work < budget_ns && trials.crashes() < kMost; ++number) {
    if ((trials.crashes() >= kEnough && work > kCheapNs) || trials.awaited().empty()) break;
    if (number == 2 * kTrialsWithoutCrash && trials.crashes() == 0) break;
    qos::Tally one = trials.run(number);
    work += team.work_of(one);
    one.first_batch = number % one.all_batches;
    one.first_mistakes = {};
    all.merge(one);
  }
  if (trials.crashes() == 0) return std::nullopt;
  // Leaving out the crashes that outlasted the wait would make the others look like all. But a
  // pair also sees nothing if its monitor is among the victims.
  for (const sim::JudgedRow& row : trials.awaited()) {
    if (row.tallied < all.pair_rows && trials.takes_several()) continue;
    for (qos::RowBatch& batch : all.rows[row.tallied].batches)
      batch.never_ns += std::exchange(batch.unseen_ns, 0);
  }
  return all;
}

}  // namespace flatline::rare
