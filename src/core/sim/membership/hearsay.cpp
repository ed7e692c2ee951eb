#include "sim/membership/hearsay.hpp"

#include <algorithm>
#include <iterator>

namespace flatline::sim {
namespace {

// Whoever has heard nothing for longer is taken to have missed no more than these.
constexpr std::int64_t kBeatsKept = std::int64_t{1} << 13;

}  // namespace

void Hearsay::beat(NodeId node, Incarnation incarnation, SimInstant now) {
  Beats& beats = beats_[node.value];
  if (incarnation != beats.incarnation) beats = {incarnation, 0, {}};
  beats.at.push_back(now);
  if (std::ssize(beats.at) < 2 * kBeatsKept) return;
  beats.at.erase(beats.at.begin(), beats.at.begin() + kBeatsKept);
  beats.forgotten += kBeatsKept;
}

// Heartbeats that come at once count as one, sent when the first of them was: had the node crashed
// any time after that, and before its next heartbeat, this would have been the last arrival.
void Hearsay::arrive(PairAccount& account, NodeId subject, detect::Observation& observation,
                     SimInstant now) const {
  const Beats& beats = beats_[subject.value];
  // Of a process that is gone the account asks no more than that one came.
  if (observation.kind != detect::ObservationKind::heartbeat ||
      observation.incarnation != beats.incarnation)
    return;
  const auto sent = [&](std::int64_t number) {
    return beats.at[static_cast<std::size_t>(std::max(number - beats.forgotten, std::int64_t{0}))];
  };
  const SimInstant newest = sent(observation.seq.value);
  observation.sent_at = {newest.ns};
  account.in_flight({sent(account.newest_seen().seq.value + 1), observation.sent_at, now,
                     observation.seq, observation.incarnation});
  account.sent(newest, true);
}

void Hearsay::close(PairAccount& account) const {
  const Beats& beats = beats_[account.monitored().value];
  if (!beats.at.empty()) account.sent_last(beats.at.back());
}

void Hearsay::hold_up(const Accounts& watched, SimInstant now, bool host) {
  for (const auto& account : watched) account->arrival_held(now, host);
}

void Hearsay::miss(const Accounts& by_one, const Accounts& by_other, SimInstant now,
                   world::Fate why) {
  for (const Accounts* watched : {&by_one, &by_other}) {
    for (const auto& account : *watched) account->not_in_time(now, why);
  }
}

}  // namespace flatline::sim
