// Guesses the time and memory of a simulation from its numbers of nodes, messages and faults. The
// constants were measured with clusters of 100 to 20,000 nodes. Their state does not fit into the
// processor's caches, so a message takes longer there than in a small cluster.
#include "sweep/work_size.hpp"

#include <algorithm>
#include <variant>

#include "base/budgets.hpp"
#include "base/evenly.hpp"
#include "detect/program.hpp"
#include "random/kept_laws.hpp"
#include "rare/groups.hpp"
#include "rare/one_offs.hpp"
#include "rare/teams/team_estimate.hpp"
#include "sim/least_memory.hpp"
#include "sim/prices.hpp"
#include "sweep/estimated_plan.hpp"
#include "sweep/groups.hpp"
#include "sweep/planner.hpp"
#include "world/link_rules.hpp"

namespace flatline::sweep {
namespace {

// What one replication takes, apart from its faults.
struct UnitCosts {
  double set_up_ns = 0, bytes = 0;
  double heartbeat_ns = 0;  // of a pair's heartbeat, or of a team's message
};

UnitCosts costs_of_team(const scenario::Scenario& scenario, double messages) {
  constexpr double kMemberNs = 2e4, kMemberBytes = 1e4;
  constexpr double kCounterNs = 1, kConnectionNs = 3000, kConnectionBytes = 1500;
  // The first election of Raft has many candidates, and each of them asks all members.
  constexpr double kElectionNs = 10, kElectionBytes = 4;
  const auto members = static_cast<double>(scenario.team->members.size());
  const double pairs = members * members;
  UnitCosts out{members * kMemberNs, members * kMemberBytes + sim::least_bytes_of(scenario),
                sim::price::kExchangeNs};
  if (std::holds_alternative<protocol::GossipSettings>(scenario.watch))
    out.heartbeat_ns += kCounterNs * members;
  if (std::holds_alternative<protocol::RaftSettings>(scenario.watch)) {
    out.set_up_ns += kElectionNs * pairs;
    out.bytes += kElectionBytes * pairs;
  }
  if (world::has_tcp(scenario.world)) {
    const bool meets_all = scenario.team->whom() == protocol::TeamSettings::Watched::each_other;
    const double connections = std::min(messages, meets_all ? pairs : 2 * members);
    out.set_up_ns += kConnectionNs * connections;
    out.bytes += kConnectionBytes * connections;
  }
  return out;
}

UnitCosts costs_of_pairs(const scenario::Scenario& scenario, const WorldOutline& outline) {
  constexpr double kPairNs = 1e4, kPairBytes = 1800, kPingNs = 60, kUnderWayNs = 3;
  const auto monitors = static_cast<double>(scenario.push.most_monitors());
  const double pairs = static_cast<double>(scenario.push.from.size()) * monitors;
  const double judging_ns = expected_ns(outline) / (outline.heartbeats + 1);
  // A crash is timed against all heartbeats that are under way.
  const std::optional<random::Distribution>& delay = scenario.world.default_link.delay;
  const double under_way =
      delay ? random::compile(*delay).value().mean_seconds() / scenario.push.interval.seconds() : 0;
  const double of_engine = outline.coupled      ? sim::price::kLargeClusterNs
                           : scenario.push.asks ? kPingNs
                                                : 0;
  return {pairs * (kPairNs + kUnderWayNs * under_way * under_way),
          (outline.coupled ? pairs : monitors) * kPairBytes,
          std::min(judging_ns, sim::price::kLargeClusterNs) + of_engine + kUnderWayNs * under_way};
}

// The forecast for a team is a formula. That for pairs simulates a little, so it takes few worlds.
Price forecast_of(const Plan& plan) {
  constexpr std::size_t kMostWorlds = 50, kMostOfPairs = 3;
  const random::KeptLaws kept;
  const std::vector<std::size_t> some =
      evenly(plan.worlds.size(), has_estimate(plan) ? kMostWorlds : 4);
  const double weight = static_cast<double>(plan.worlds.size()) / static_cast<double>(some.size());
  std::vector<World> of_pairs;
  Price out;
  for (const std::size_t w : some) {
    if (plan.worlds[w].estimate_ns == 0 && !plan.worlds[w].coupled) continue;
    World world = plan.world(w);
    const scenario::Scenario& scenario = world.scenario;
    if (scenario.team)
      out.crashes_ns += weight * std::min(rare::expected_crashes_ns(scenario),
                                          crash_budget_ns(scenario, plan.worlds[w].heartbeats,
                                                          plan.worlds.size()));
    if (!scenario.down_to) continue;
    if (rare::is_coupled(scenario)) {
      out.estimate_ns += weight * estimate_ns(world);
    } else {
      of_pairs.push_back(std::move(world));
    }
  }
  const std::vector<std::size_t> tried = evenly(of_pairs.size(), kMostOfPairs);
  for (const std::size_t i : tried)
    out.estimate_ns += weight * estimate_ns(of_pairs[i]) * static_cast<double>(of_pairs.size()) /
                       static_cast<double>(tried.size());
  return out;
}

}  // namespace

WorkSize size_of(const World& world, const WorldOutline& outline) {
  constexpr double kFaultNs = 30;
  const scenario::Scenario& scenario = world.scenario;
  const double runs = scenario.replications, heartbeats = outline.heartbeats / runs;
  const double run_s = (scenario.duration + world.warm_up).seconds();
  const auto senders = static_cast<double>(scenario.push.from.size());
  const UnitCosts each =
      scenario.team ? costs_of_team(scenario, heartbeats) : costs_of_pairs(scenario, outline);
  // Of a team, all members together meet as many faults as the monitors of one node would.
  const double faults =
      rare::faults_per_second(rare::steady_part(scenario)) * run_s * (scenario.team ? 1 : senders);
  const double running_ns = heartbeats * each.heartbeat_ns + faults * kFaultNs;
  const double time_share = std::min(
      1.0, kSliceIntervals * scenario.push.interval.seconds() / scenario.duration.seconds());
  const double senders_in_slice =
      std::max(1.0, double{kSlicePairs} / static_cast<double>(scenario.push.most_monitors()));
  const bool runs_together =
      scenario.team || scenario.push.gossips || world::has_shared_queue(scenario.world);
  const double pair_share = runs_together ? 1 : std::min(1.0, senders_in_slice / senders);
  return {runs * (each.set_up_ns + running_ns) + kRowNs * static_cast<double>(outline.rows),
          pair_share * (each.set_up_ns + time_share * running_ns), each.bytes,
          sim::least_bytes_of(scenario)};
}

// The budget counts events, so that no clock decides a result.
double crash_budget_ns(const scenario::Scenario& scenario, double messages, std::size_t worlds) {
  return std::max(sim::price::kMessageNs * messages,
                  scenario.down_to ? budget::kCrashesOfEstimateNs
                                   : budget::kCrashesOfSweepNs / static_cast<double>(worlds));
}

double count_ns(const World& world) {
  const WorldOutline outline = plan_of({world}).worlds.front();
  return outline.coupled || world.scenario.push.asks ? sim::price::kExchangeNs * outline.heartbeats
                                                     : expected_ns(outline);
}

double estimate_ns(const World& world, rare::Precision precision) {
  constexpr std::size_t kMostSettings = 32;
  std::vector<sim::JudgedSetting> settings;
  for (const std::size_t c : evenly(world.cells.size(), kMostSettings)) {
    if (!detect::is_program(*world.cells[c].judged.info)) settings.push_back(world.cells[c].judged);
  }
  // The estimate of pairs grows with their groups, and is repeated for the worst at most. That of a
  // team is repeated for each.
  const std::size_t groups =
      obstacle_to_groups(world.scenario).empty() ? unlike_groups(world.scenario).size() : 0;
  const std::size_t times =
      std::clamp<std::size_t>(groups, 1, rare::is_coupled(world.scenario) ? SIZE_MAX : 2);
  const auto is_joint = [](const std::string& state) {
    return state == "majority" || state == "all";
  };
  const bool reads_agreement = world.judged_states.empty()
                                   ? precision == rare::Precision::tight
                                   : std::ranges::any_of(world.judged_states, is_joint);
  const double down_to = scenario::parse_down_to(world.scenario.down_to.value_or("1/year")).value();
  return static_cast<double>(times) *
         rare::planned_ns(world.scenario, settings, down_to, precision, reads_agreement);
}

Price price_of(const Plan& plan) {
  const auto find = [&] { return forecast_of(plan); };
  if (!plan.planner) return find();
  return plan.planner->price(
      {has_estimate(plan) ? plan.base.down_to : std::nullopt, plan.judged_states}, find);
}

}  // namespace flatline::sweep
