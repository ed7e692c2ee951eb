// Scenarios that the estimate refuses. Each has a source of rare false alarms that steering cannot
// force, so the interval could miss the true rate.

#include "rare/obstacles.hpp"

#include <algorithm>

#include "random/part.hpp"
#include "rare/doubts.hpp"
#include "rare/groups.hpp"
#include "rare/model_queries.hpp"
#include "rare/one_offs.hpp"
#include "rare/scripted.hpp"
#include "rare/tails.hpp"
#include "rare/teams/team_estimate.hpp"
#include "rare/timetable.hpp"
#include "sim/check_exchange.hpp"

namespace flatline::rare {
namespace {

// Unless a sample stands for them, all monitors of a node, or all members of a team, are simulated
// in every episode.
constexpr std::size_t kMostMonitors = 500, kMostMembers = 2000;
constexpr std::int64_t kMostCorrelated = 10, kMostLingering = 1000;  // intervals

std::string size_obstacle(const scenario::Scenario& scenario) {
  if (scenario.team) {
    if (scenario.team->members.size() <= kMostMembers ||
        members_in_trials(scenario) <= kMostMembers)
      return {};
    return "the team has more than " + std::to_string(kMostMembers) +
           " members, and each would be simulated in every trial";
  }
  if (scenario.push.most_monitors() > kMostMonitors) {
    return "a node has more than " + std::to_string(kMostMonitors) +
           " monitors, and each would be simulated in every trial";
  }
  return {};
}

std::string link_obstacle(const world::LinkRule& rule, Duration interval) {
  if (rule.correlation_time.value_or(Duration{}) / kMostCorrelated > interval) {
    return "the delays of a link are correlated over more than " + std::to_string(kMostCorrelated) +
           " intervals, and so slow a rise cannot be forced";
  }
  if (rule.queue && rule.queue->bytes_per_second > 0 &&
      (rule.queue->load > 0 || !rule.queue->shared.empty()))
    return "a link has a queue with other traffic, whose rare backlogs cannot be forced";
  if (rule.stretches)
    return "a link replays recorded stretches, which hold nothing rarer than the record";
  return {};
}

// Steering forces the losses of such a check, but no delays of its packets that add up.
std::string late_check_obstacle(const scenario::Scenario& scenario, const world::LinkRule& rule) {
  constexpr std::int64_t kPacketsOfCheck = 4;
  constexpr double kNegligible = 1e-9;
  const std::optional<protocol::Asking>& asks = scenario.push.asks;
  if (!asks || !asks->connects_anew() || !rule.delay) return {};
  world::LinkLaw tcp;
  tcp.transport = world::Transport::tcp;
  const Duration wait = sim::CheckRules(*asks, tcp).shortest_wait();
  const Tails delays(random::compile(*rule.delay).value());
  if (delays.above(wait / kPacketsOfCheck).share < kNegligible) return {};
  return "delays alone can fail a check that opens its own connection, and those cannot be forced";
}

constexpr double kLeastChance = 0.01;

// Whether a few thousand samples cover the whole distribution.
bool has_no_rare_part(const random::Distribution& distribution) {
  using random::Family;
  const std::vector<random::Distribution::Component> parts = random::plain_parts(distribution);
  return std::all_of(parts.begin(), parts.end(), [](const auto& part) {
    const Family family = part.of.family;
    const double values =
        family == Family::empirical ? static_cast<double>(part.of.values.size()) : 1;
    return (family == Family::constant || family == Family::uniform ||
            family == Family::empirical) &&
           part.weight / values >= kLeastChance;
  });
}

std::string phase_obstacle(const scenario::Scenario& own) {
  if (count_periodic_faults(own) < 2) return {};
  if (can_keep_timetable(own))
    return "a periodic fault keeps its place beside another one or beside synchronised heartbeats, "
           "and the estimate draws each place anew";
  return is_coupled(own)
             ? "faults at set times come close to each other, and the estimate of a "
               "team takes one at a time"
             : "the timetable of the faults at set times is too irregular for the estimate";
}

bool has_wrong_clock(const world::Model& model) {
  return std::any_of(model.clocks.begin(), model.clocks.end(), [](const world::ClockRule& rule) {
    return rule.drift_ppm.value_or(0) != 0 || rule.drift_spread_ppm.value_or(0) != 0 ||
           rule.wander_ppm.value_or(0) != 0;
  });
}

std::string detector_obstacle(const scenario::Scenario& scenario,
                              const scenario::DetectorEntry& entry) {
  const std::string& name = entry.info->name;
  if (name == "sfd")
    return "the detector sfd tunes itself by its own false alarms, which forced faults would "
           "mislead";
  if (name == "session" &&
      std::ranges::contains(entry.setting, std::optional<detect::Value>("closed")))
    return "a session that stays closed has no further false alarm until its node restarts, so it "
           "has no rate";
  const bool trusts_clocks = name == "nfd_s" || name == "nfd_u";
  if (trusts_clocks && (has_wrong_clock(scenario.world) ||
                        (entry.wall_clock && !scenario.world.faults.clock_steps.empty())))
    return "the detector " + name +
           " makes ever more false alarms as clocks drift apart, so it has no rate";
  if (trusts_clocks && scenario.push.jitter_of == protocol::JitterOf::interval)
    return "the detector " + name +
           " makes ever more false alarms as heartbeats wander, so it has no rate";
  return {};
}

struct Obstacle {
  std::string why;  // empty if there is none
  Reach reach = Reach::nothing;
};

std::vector<Obstacle> obstacles_in(const scenario::Scenario& scenario) {
  std::vector<Obstacle> found{{size_obstacle(scenario)}};
  if (scenario.evidence)
    found.push_back(
        {"the scenario was made from a record, which cannot show rarer faults", Reach::all});
  for_each_rule(scenario.world, [&](const world::LinkRule& rule) {
    found.push_back({link_obstacle(rule, scenario.push.interval), Reach::faults});
    found.push_back({late_check_obstacle(scenario, rule), Reach::faults});
  });
  if (scenario.team && strikes_leader_for_ever(scenario))
    found.push_back({"a fault that recurs names the leader, whom only a whole run knows"});
  const scenario::Scenario steady = steady_part(scenario);
  // The restarts of pairs are counted apart, with their own timetable.
  found.push_back(
      {is_coupled(scenario) ? phase_obstacle(recurring_part(scenario)) : phase_obstacle(steady)});
  // A new kind of fault stops the compiler here. Refuse it if steering cannot force all its rare
  // values. If its effect outlasts it, treat it like overloads or, over TCP, like partitions in
  // groups.cpp and teams/team_faults.cpp, or rates will be too low.
  const auto& [set_crashes, crashes, set_stalls, stalls, set_partitions, partitions, route_changes,
               hold_ups, overloads, gray_failures, clock_steps] = steady.world.faults;
  for (const world::RouteChange& change : route_changes) {
    if (!has_no_rare_part(change.extra))
      found.push_back(
          {"the extra delay of a route change has rare values, which cannot be forced"});
  }
  if (lingering_s(steady) > kMostLingering * scenario.push.interval.seconds()) {
    found.push_back(
        {"an overload, a route change or a reconnection can delay heartbeats by more than " +
         std::to_string(kMostLingering) + " intervals, which is too long for a trial"});
  }
  for (const scenario::DetectorEntry& entry : scenario.detectors)
    found.push_back({detector_obstacle(scenario, entry)});
  std::erase_if(found, [](const Obstacle& one) { return one.why.empty(); });
  return found;
}

}  // namespace

std::string obstacle_in(const scenario::Scenario& scenario) {
  const std::vector<Obstacle> found = obstacles_in(scenario);
  return found.empty() ? "" : found.front().why;
}

Reach reach_in(const scenario::Scenario& scenario) {
  Reach reach = Reach::all;
  for (const Obstacle& one : obstacles_in(scenario)) reach = std::max(reach, one.reach);
  return reach;
}

}  // namespace flatline::rare
