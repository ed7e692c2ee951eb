#pragma once
// What protocols have in common whose members watch each other by heartbeats: they differ in who
// hears whom, and that is all that each has to say.

#include <tuple>
#include <vector>

#include "flatline/protocol/push.hpp"
#include "flatline/protocol/team.hpp"

namespace flatline::protocol {

struct Members {
  std::vector<NodeId> members;
  Duration interval{};  ///< Between two heartbeats of one member, > 0.
  Phase phase = Phase::spread;
  std::int64_t bytes = 64;  ///< Payload bytes of one heartbeat.
  std::optional<Jitter> jitter = {};
  bool timers_first = true;  ///< As in PushSettings.

 protected:
  /// Heartbeats to all others.
  [[nodiscard]] PushSettings to_all() const {
    PushSettings push;
    push.from = push.to = members;
    push.interval = interval;
    push.phase = phase;
    push.bytes = bytes;
    push.timers_first = timers_first;
    Jitter::set(push, jitter);
    return push;
  }
  /// Heartbeats of member i to those that hearers_of(i) lists.
  template <typename HearersOf>
  [[nodiscard]] PushSettings to_some(HearersOf&& hearers_of) const {
    PushSettings push = to_all();
    for (std::size_t i = 0; i < members.size(); ++i) push.hearers.push_back(hearers_of(i));
    return push;
  }
};

/// The rows that all of them share.
template <typename Settings>
constexpr auto member_rows() {
  return std::tuple_cat(
      std::tuple(
          field("members", &Settings::members, "The nodes that watch each other.", key::required)),
      std::tuple(Rule<Settings>{alone_in_team}),
      std::tuple(field("interval", &Settings::interval,
                       "Time between two heartbeats of one member.", key::required, key::above(0),
                       key::tuned(Tunes::interval))),
      std::tuple(jitter_row<Settings>()),
      std::tuple(
          field("phase", &Settings::phase,
                "spread: each member starts uniformly within one interval; synchronised: all send "
                "together.",
                kPhases, key::setting)),
      std::tuple(field("bytes", &Settings::bytes, "Payload bytes of one heartbeat.",
                       key::from(0, 1e9), key::setting)),
      std::tuple(wake_row<Settings>()));
}

}  // namespace flatline::protocol
