// Finds the parts of a scenario that importance sampling only approximates, and words the reasons.
#include "rare/doubts.hpp"

#include <algorithm>

#include "base/time_units.hpp"
#include "rare/groups.hpp"
#include "rare/model_queries.hpp"
#include "rare/tails.hpp"
#include "rare/teams/team_estimate.hpp"
#include "rare/timetable.hpp"
#include "world/fault_list.hpp"
#include "world/link_rules.hpp"
#include "world/own_cuts.hpp"

namespace flatline::rare {
namespace {

using AnyFault = world::FaultIn<const world::Faults>;

// Each kind needs runs of its own, so more would pass the limit of work.
constexpr std::size_t kMostKinds = 1000;

random::Sampler lengths_of(const AnyFault& fault) {
  return random::compile(fault.length != nullptr
                             ? *fault.length
                             : random::Distribution::constant(*fault.set_length))
      .value();
}

// The episodes give each hour an equilibrium of its own. That is wrong for a fault that is often
// still going on when its rate has changed.
bool outlasts_its_rate(const AnyFault& fault) {
  // Lower values send more rows to the ordinary run, and higher ones accept a larger error.
  constexpr double kOften = 0.1, kPartOfPeriod = 0.05;
  if (fault.at || !fault.variation->diurnal || fault.kind == world::FaultKind::clock_step)
    return false;
  const double length_s = lengths_of(fault).mean_seconds();
  return length_s > kOften * mean_gap_s(fault) &&
         length_s > kPartOfPeriod * fault.variation->diurnal->period.seconds();
}

bool is_constant(const random::Distribution* distribution) {
  return distribution == nullptr || distribution->family == random::Family::constant;
}

// As count_periodic_faults(), for links whose good and bad times both have a fixed length.
std::size_t count_periodic_links(const scenario::Scenario& steady) {
  const bool has_several_links =
      steady.push.most_monitors() > 1 || steady.push.asks || has_tcp(steady.world);
  std::size_t count = 0;
  for_each_rule(steady.world, [&](const world::LinkRule& rule) {
    if (!has_bursts(rule) || !rule.loss->bursts->laws) return;
    const world::GilbertElliott& bursts = *rule.loss->bursts;
    if (is_constant(&bursts.laws->good) && is_constant(&bursts.laws->bad))
      count += bursts.shared.empty() && has_several_links ? 2U : 1U;
  });
  return count;
}

}  // namespace

std::size_t count_periodic_faults(const scenario::Scenario& steady) {
  const protocol::PushSettings& push = steady.push;
  const auto strikes_any = [](const world::FaultTarget& target, const std::vector<NodeId>& nodes) {
    return std::ranges::find_first_of(nodes, target.nodes) != nodes.end();
  };
  std::size_t count = push.phase == protocol::Phase::synchronised ? 1 : 0;
  const bool has_timetable = can_keep_timetable(steady);
  std::size_t of_timetable = 0;
  for (const auto& fault : list_of(steady.world.faults)) {
    const bool is_regular =
        fault.at || (fault.variation->between && is_constant(&*fault.variation->between) &&
                     is_constant(fault.length));
    if (!is_regular) continue;
    // Each node of a target has its own periodic schedule, so one fault can count twice.
    const auto strikes_singly = [&](const std::vector<NodeId>& nodes) {
      return fault.target != nullptr ? strikes_any(*fault.target, nodes)
                                     : fault.has_own_lengths && fault.strikes_any(nodes);
    };
    const bool strikes_both =
        strikes_singly(push.to) && (push.to.size() > 1 || strikes_singly(push.from));
    const bool cuts_monitors = cuts_each(steady.world.faults, fault.sides) && push.to.size() > 1 &&
                               strikes_any({fault.sides->a, {}}, push.to);
    const std::size_t own = strikes_both || cuts_monitors ? 2 : 1;
    if (has_timetable && fault.at) {
      of_timetable = std::max(of_timetable, is_coupled(steady) ? own : 1);
    } else {
      count += own;
    }
  }
  return count + of_timetable;
}

std::string doubt_about_world(const scenario::Scenario& steady, std::size_t classes) {
  if (classes > kMostKinds)
    return "the scenario has more than " + std::to_string(kMostKinds) + " kinds of watched node";
  const std::vector<AnyFault> faults = list_of(steady.world.faults);
  if (std::any_of(faults.begin(), faults.end(), outlasts_its_rate))
    return "a fault that follows the hour lasts for much of its period";
  if (count_periodic_links(steady) + count_periodic_faults(steady) > 1)
    return "bursts of loss keep a fixed timetable beside another one, and the estimate draws each "
           "phase anew";
  return {};
}

// The time of a reconnection is drawn, and never forced. So the episodes show only its common
// values.
std::string doubt_about_setting(const scenario::Scenario& steady, Duration patience,
                                double tolerated) {
  // A few thousand episodes may never draw a value that is rarer than this.
  constexpr double kUnseen = 1e-3;
  const std::optional<world::Reconnect>& reconnect = steady.world.reconnect;
  if (!reconnect) return {};
  const Tails takes(random::compile(reconnect->takes).value());
  const double too_long = takes.above(patience / 2).share;
  if (takes.with_share(kUnseen).share > kUnseen || too_long == 0) return {};
  double monthly = 0;
  for (const AnyFault& fault : list_of(steady.world.faults)) {
    if (fault.kind != world::FaultKind::stall) continue;
    monthly += units::kSecondsPerMonth / mean_gap_s(fault) *
               Tails(lengths_of(fault)).above(reconnect->after).share;
  }
  if (monthly * std::min(kUnseen, too_long) <= tolerated) return {};
  return "a reconnection now and then takes very long, and that cannot be forced";
}

// A fault at a set time has a random phase in each episode, whatever the hour is.
std::string doubt_about_joint_failures(const scenario::Scenario& steady) {
  const std::vector<AnyFault> faults = list_of(steady.world.faults);
  for (const AnyFault& varying : faults) {
    if (varying.at || !varying.variation->diurnal) continue;
    for (const AnyFault& scheduled : faults) {
      if (scheduled.at && scheduled.repeat->every.ns % varying.variation->diurnal->period.ns == 0)
        return "a fault at a set time meets one that follows the hour, always at the same hour";
    }
  }
  return {};
}

}  // namespace flatline::rare
