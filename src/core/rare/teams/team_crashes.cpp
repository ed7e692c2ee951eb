// Computes how much of the time members are down, and which crashes need no trials.
#include "rare/teams/team_crashes.hpp"

#include "base/plain_math.hpp"
#include "base/time_units.hpp"
#include "rare/one_offs.hpp"
#include "rare/scripted.hpp"
#include "rare/teams/team_links.hpp"
#include "world/process.hpp"

namespace flatline::rare {

double share_up(const world::Model& model, const std::vector<NodeId>& nodes) {
  std::vector<double> up(model.cluster.size(), 1);
  for (const world::RandomCrashes& fault : model.faults.random_crashes) {
    const world::Process process =
        world::random_process(fault.mean_time_between, fault.variation, fault.down);
    const double share = process.mean_gap_s / *process.cycle_s();
    for (const NodeId node : fault.target.nodes) up[node.value] *= share;
    for (const world::Place& place : fault.target.places) {
      for (const NodeId node : place.nodes) up[node.value] *= share;
    }
  }
  for (const world::ScheduledCrash& fault : model.faults.scheduled_crashes)
    up[fault.node.value] *= 1 - fault.recover_after->seconds() / fault.repeat.every.seconds();
  double sum = 0;
  for (const NodeId node : nodes) sum += up[node.value];
  return sum / static_cast<double>(nodes.size());
}

// Members that probe or gossip have no roles, so a crash that they detect long before its end does
// harm in two ways only. It wastes one in n of their messages, in each of the k rounds of a wait,
// which makes false alarms about e^(2k / n) times as frequent while it lasts. And where two crashes
// overlap, one restart in fifty meets a stale rumour. If both are negligible, the crashes are left
// out, because it would take hundreds of long trials to bound their harm.
scenario::Scenario without_harmless_crashes(const TeamWorld& team, Duration patience,
                                            double lowest) {
  constexpr double kNegligible = 0.05, kStale = 0.02;
  scenario::Scenario scenario = without_bursts(team.scenario);
  std::vector<world::RandomCrashes>& crashes = scenario.world.faults.random_crashes;
  if (!meets_at_random(team.family) || restarts_may_alarm(scenario, 2 * patience.seconds()))
    return scenario;
  double monthly = 0;  // of the member that crashes most often, at most
  for (const world::RandomCrashes& one : crashes) {
    if (!one.target.places.empty()) return scenario;
    monthly += units::kSecondsPerMonth /
               *world::random_process(one.mean_time_between, one.variation, one.down).cycle_s();
  }
  const auto members = static_cast<double>(team.members.size());
  const double down = members * (1 - share_up(scenario.world, team.members));
  const double more =
      plain_exp(2 * reach_of(team, patience).seconds() / team.pace.seconds() / members) - 1;
  if (down * more < kNegligible && monthly * down * kStale < lowest) crashes.clear();
  return scenario;
}

}  // namespace flatline::rare
