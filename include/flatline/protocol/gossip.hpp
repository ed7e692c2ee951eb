#pragma once
// Heartbeat counters that go from hand to hand (van Renesse, Minsky, Hayden, Middleware 1998).

#include <algorithm>
#include <cstdint>
#include <memory>
#include <optional>
#include <vector>

#include "flatline/protocol/push.hpp"
#include "flatline/protocol/team.hpp"

namespace flatline::protocol {

/// What members tell each other. counters: each sends what it knows, and holds dead whose counter
/// rests. cassandra: two members compare what they know, and a detector judges what is new.
enum class GossipStyle : std::uint8_t { counters, cassandra };

struct GossipSettings final : TeamSettings {
  GossipStyle style = GossipStyle::counters;
  Duration interval = seconds(1);  ///< T_gossip, > 0
  std::int64_t fan_out = 1;
  std::optional<Duration> fail_after = {};  ///< counters only: T_fail, > 0
  std::vector<NodeId> seeds;                ///< cassandra only
  Phase phase = Phase::spread;
  std::optional<Jitter> jitter = {};

  [[nodiscard]] std::unique_ptr<Team> gather(std::uint32_t nodes) const override;
  [[nodiscard]] Duration pace() const override { return interval; }
  [[nodiscard]] const detect::DetectorInfo& verdicts() const override;
  [[nodiscard]] std::optional<PushSettings> pushes() const override;
};

/// What belongs to one style alone.
inline std::optional<Flaw> flaw_of_gossip(const GossipSettings& it) {
  const bool judges = it.style == GossipStyle::counters;
  if (judges && !it.fail_after)
    return Flaw{"style", "needs \"fail_after\": nothing else judges", "\"fail_after\": \"20s\"",
                "members"};
  if (!judges && it.fail_after)
    return Flaw{"fail_after", "is not asked for: \"detectors\" judge", "no \"fail_after\""};
  if (judges && !it.seeds.empty())
    return Flaw{"seeds", "is not asked for: counters go to all alike", "\"style\": \"cassandra\""};
  for (const NodeId seed : it.seeds) {
    if (std::find(it.members.begin(), it.members.end(), seed) == it.members.end())
      return Flaw{"seeds", "has a node that is no member", "some of the members"};
  }
  return std::nullopt;
}

}  // namespace flatline::protocol

namespace flatline {

template <std::same_as<protocol::GossipSettings> It>
inline constexpr auto kShape<It> = shape<It>(
    {"gossip", "Counters that go from hand to hand: `watch.gossip`",
     "Every member counts its own heartbeats, and others pass on its counter. A member whose "
     "counter stops is declared dead. With the `style` counters this happens after `fail_after`, "
     "and `detectors` are left out. With the `style` cassandra the `detectors` decide. The size of "
     "a message grows with the cluster.",
     R"("gossip": {"members": "worker", "interval": "1s", "fail_after": "20s"})"},
    field("members", &It::members, "The nodes that gossip.", key::required),
    Rule<It>{protocol::alone_in_team},
    field("style", &It::style,
          "counters: a member sends all counters, 8 bytes each, and the receiver takes the newer "
          "ones. cassandra: both members exchange their newer counters, as in Cassandra, Scylla "
          "and chitchat, and each new counter is a heartbeat for the receiver's detectors. A "
          "member contacts live members, and now and then one that is down. For this choice, a "
          "member is down after 18 rounds without news, as with Cassandra's default.",
          key::words({{"counters", protocol::GossipStyle::counters},
                      {"cassandra", protocol::GossipStyle::cassandra}}),
          key::setting),
    field("interval", &It::interval,
          "Time between two messages of a member to the same number of others.", key::above(0),
          key::tuned(Tunes::interval)),
    field("fan_out", &It::fan_out,
          "The number of members that it contacts each time: 1 in Cassandra, 3 in chitchat.",
          key::from(1, 100), key::setting),
    field("fail_after", &It::fail_after,
          "A member whose counter stops for this long is declared dead. Required with counters, "
          "and only allowed there.",
          key::above(0), key::tuned(Tunes::wait)),
    field("seeds", &It::seeds,
          "With cassandra: members that the others also contact now and then. The chance of this "
          "is the share of seeds among the members.",
          key::setting),
    Rule<It>{protocol::flaw_of_gossip}, protocol::jitter_row<It>(),
    field("phase", &It::phase,
          "spread: each member starts uniformly within one interval; synchronised: all together.",
          protocol::kPhases, key::setting));

}  // namespace flatline
