// Finds the cause of a team's false alarm in the faults that were under way when it began.

#include <algorithm>
#include <variant>

#include "sim/membership/ledger.hpp"
#include "sim/short_run.hpp"

namespace flatline::sim {

using qos::Cause;

Duration time_to_recover(const scenario::Scenario& scenario) {
  // News reaches a large team in a few dozen periods. memberlist exchanges all news every 30 s.
  constexpr std::int64_t kPaces = 100;
  return std::max(seconds(100), std::min(scenario.push.interval, kLongestTime / kPaces) * kPaces);
}

void Ledger::find_supporters(const scenario::Scenario& scenario) {
  if (const auto* lease = std::get_if<protocol::LeaseSettings>(&scenario.watch)) {
    supporters_ = lease->grantors;
  } else if (std::holds_alternative<protocol::RaftSettings>(scenario.watch)) {
    supporters_ = scenario.team->members;
  }
  too_many_away_ = (supporters_.size() + 1) / 2;
  if (whom_ != Watched::some) return;
  too_many_away_ = 1;
  for (const Member& each : members_) {
    if (each.watches) supporters_.push_back(each.id);
  }
}

// Members mostly have a suspicion from the one that raised it, so all that follows from the first
// suspicion has its cause. That ends when the member is trusted again, restarts or begins to lead.
Cause Ledger::cause_of(const Member& by, Member& about, SimInstant now) {
  const Duration recent = 2 * pace_;
  // Without a new failed probe, a member can only have heard an old rumour.
  const bool is_hearsay = about.suspects > 0 ||
                          (about.unanswered != SimInstant::before_all() && about.unanswered < now);
  if (about.blamed_at > std::max(about.since, about.watched_since) &&
      now - about.blamed_at <= (is_hearsay ? to_recover_ : recent))
    return about.blamed;
  faults_.look_at(now - 2 * recent, now);
  about.blamed_at = now;
  return about.blamed = find_cause(by, about, now - 2 * recent);
}

// What has struck the two since `from`, when the probe that failed can have begun.
[[gnu::noinline]] Cause Ledger::find_cause(const Member& by, const Member& about, SimInstant from) {
  using Way = bool (RecentFaults::*)(NodeId, NodeId);
  const auto strikes = [&](Way fault) {
    const auto lies_between = [&](const Member& other) {
      return &other != &about &&
             ((faults_.*fault)(other.id, about.id) || (faults_.*fault)(about.id, other.id));
    };
    // A leader needs the others, and not only the one that takes its place.
    return lies_between(by) || (has_leaders() && std::ranges::any_of(members_, lies_between));
  };
  qos::Causes causes;
  causes.add(Cause::partition, strikes(&RecentFaults::cut));
  causes.add(Cause::hold_up, strikes(&RecentFaults::held_up));
  if (about.stalled_until >= from && about.stalled_until > about.started)
    causes.add(faults_.host_stalled(about.id) ? Cause::host_stall : Cause::sender_stall);
  causes.add(Cause::monitor_stall, &by != &about && by.stalled_until >= from);
  causes.add(Cause::restart, std::max(about.restarted, about.started) >= from);
  causes.add(Cause::overload, faults_.overloaded(about.id) || faults_.overloaded(by.id));
  if (causes.name() != Cause::delay) return causes.name();
  // A healthy member is also given up if too many of the members that it needs are away.
  std::size_t away = 0;
  for (const NodeId node : supporters_) {
    const Member& other = member(node);
    const bool is_down = !other.up || other.restarted >= from,
               is_stalled = other.stalled_until >= from, is_behind = faults_.overloaded(node);
    causes.add(Cause::restart, is_down);
    causes.add(Cause::monitor_stall, is_stalled);
    causes.add(Cause::overload, is_behind);
    away += is_down || is_stalled || is_behind ? 1 : 0;
  }
  if (away > 0 && away >= too_many_away_) return causes.name();
  if (by.restarted >= from) return Cause::restart;
  return loses_ && !strikes(&RecentFaults::rerouted) ? Cause::loss : Cause::delay;
}

}  // namespace flatline::sim
