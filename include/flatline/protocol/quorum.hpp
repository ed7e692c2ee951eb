#pragma once
// Monitors that vote: one alone suspects, enough of them together hold a node dead, and then one
// acts for all. Redis Sentinel, Redis Cluster and Orleans.

#include <algorithm>
#include <optional>

#include "flatline/protocol/team.hpp"

namespace flatline::protocol {

struct QuorumSettings final : TeamSettings {
  enum class Product : std::uint8_t { sentinel, redis_cluster, orleans };

  std::vector<NodeId> monitors, of;
  Product product = Product::sentinel;
  std::optional<std::int64_t> votes;  ///< Empty: most of the monitors; Orleans: 2.
  std::optional<Duration> timeout;    ///< Empty: the product's default.
  Duration failover_timeout = minutes(3);
  // Of Orleans alone.
  std::int64_t misses = 3;
  std::int64_t probed = 10;
  Duration vote_lifetime = minutes(2);
  Duration election_delay = milliseconds(500);  ///< Of Redis Cluster alone.

  [[nodiscard]] std::unique_ptr<Team> gather(std::uint32_t nodes) const override;
  [[nodiscard]] Duration pace() const override;
  [[nodiscard]] const detect::DetectorInfo& verdicts() const override;
  [[nodiscard]] Watched whom() const override {
    return monitors == of ? Watched::each_other : Watched::some;
  }

  [[nodiscard]] std::uint32_t votes_needed() const {
    const auto most = static_cast<std::int64_t>(monitors.size() / 2 + 1);
    return static_cast<std::uint32_t>(votes.value_or(product == Product::orleans ? 2 : most));
  }
  [[nodiscard]] Duration patience() const {
    constexpr Duration kDefaults[] = {seconds(30), seconds(15), seconds(5)};
    return timeout.value_or(kDefaults[static_cast<std::size_t>(product)]);
  }

  void gather_members() {
    watched = monitors == of ? std::vector<NodeId>() : of;
    members = of;
    members.insert(members.end(), monitors.begin(), monitors.end());
    std::sort(members.begin(), members.end());
    members.erase(std::unique(members.begin(), members.end()), members.end());
  }
};

/// What the values of a vote have to be to each other.
inline std::optional<Flaw> flaw_of_quorum(const QuorumSettings& quorum) {
  using Product = QuorumSettings::Product;
  const auto is_monitor = [&](NodeId node) {
    return std::find(quorum.monitors.begin(), quorum.monitors.end(), node) != quorum.monitors.end();
  };
  const bool all_watch = quorum.product != Product::sentinel;
  if (all_watch && quorum.monitors != quorum.of)
    return Flaw{"of", "members of this product watch each other", "the same nodes as \"monitors\""};
  if (!all_watch && std::any_of(quorum.of.begin(), quorum.of.end(), is_monitor))
    return Flaw{"of", "a node does not watch itself", "nodes that are not in \"monitors\""};
  if (all_watch && quorum.monitors.size() < 2)
    return Flaw{"monitors", "nobody is watched: there is one member", "at least two nodes"};
  if (quorum.votes_needed() > quorum.monitors.size())
    return Flaw{"votes", "is too large", "at most as many as there are monitors", "monitors"};
  return std::nullopt;
}

}  // namespace flatline::protocol

namespace flatline {

template <std::same_as<protocol::QuorumSettings> It>
inline constexpr auto kShape<It> = shape<It>(
    {"quorum", "Monitors that vote: `watch.quorum`",
     "A single monitor only suspects a node. When enough monitors suspect it, they declare it "
     "dead, and one of them acts. With Redis, each watched node is a master with a healthy "
     "replica, which takes over; a master that answers again gets its role back. The protocol "
     "judges by itself: leave out `detectors`.",
     R"("quorum": {"monitors": "sentinel", "of": "master", "votes": 2, "timeout": "5s"})"},
    protocol::group<It, &It::monitors>("monitors", "The nodes that vote."),
    protocol::group<It, &It::of>(
        "of",
        "The nodes that they watch; with redis_cluster and orleans the same nodes, which watch "
        "each other."),
    field("product", &It::product, "The product whose rules apply.",
          key::words({{"sentinel", protocol::QuorumSettings::Product::sentinel},
                      {"redis_cluster", protocol::QuorumSettings::Product::redis_cluster},
                      {"orleans", protocol::QuorumSettings::Product::orleans}}),
          key::setting),
    field("votes", &It::votes,
          "The number of monitors that must suspect a node before it is declared dead; absent: "
          "most of them, or 2 with orleans.",
          key::optional, key::from(1, 1e6), key::setting),
    field("timeout", &It::timeout,
          "How long an answer may take; auto: 30s with sentinel (down-after-milliseconds), 15s "
          "with redis_cluster (cluster-node-timeout), 5s with orleans, which also probes at this "
          "interval.",
          key::or_auto, key::above(0), key::tuned(Tunes::shipped_wait)),
    field("failover_timeout", &It::failover_timeout,
          "sentinel: after an unsuccessful failover, the next one waits for twice this time.",
          key::above(0), key::setting),
    field("misses", &It::misses,
          "orleans: the number of unanswered probes in a row after which a member is suspected.",
          key::from(1, 1000), key::setting),
    field("probed", &It::probed,
          "orleans: the number of others that each member probes, those behind it in a ring.",
          key::from(1, 1e6), key::setting),
    field("vote_lifetime", &It::vote_lifetime, "orleans: how long a suspicion counts.",
          key::above(0), key::setting),
    field("election_delay", &It::election_delay,
          "redis_cluster: a replica waits between this time and twice as long before it asks for "
          "votes.",
          key::setting),
    Rule<It>{protocol::flaw_of_quorum});

}  // namespace flatline
