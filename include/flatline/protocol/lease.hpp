#pragma once
// One lease: whoever holds it serves, and nobody else may, until it has run out.

#include <optional>
#include <vector>

#include "flatline/protocol/team.hpp"

namespace flatline::protocol {

struct LeaseSettings final : TeamSettings {
  std::vector<NodeId> holders;          ///< Each wants the lease.
  std::vector<NodeId> grantors;         ///< A majority has to grant it.
  Duration ttl{};                       ///< > 0, by the clock of a grantor, from when it grants it.
  std::optional<Duration> renew_every;  ///< Empty: a third of the ttl.
  std::optional<Duration> give_up_after;  ///< By the holder's clock, from when it asked.
  bool tells_when_free = false;  ///< Grantors tell the others; else these find out when they ask.
  Duration promotion{};          ///< From when a holder has the lease until it serves.
  /// What a grantor that restarts knows of the lease: all (its disk), or nothing.
  enum class AfterRestart : std::uint8_t { remembers, forgets };
  AfterRestart after_restart = AfterRestart::remembers;
  /// What a holder does that wakes from a pause after its time to give up.
  enum class AfterPause : std::uint8_t { gives_up, renews };
  AfterPause after_pause = AfterPause::gives_up;
  /// Who holds a lease to be over: the grantors, or each of the others by what it has read.
  enum class Product : std::uint8_t { plain, client_go };
  Product product = Product::plain;

  /// No two hold the lease at once while the rate of no clock is off by more than 0.1 %.
  static constexpr std::int64_t kSafePermille = 998;
  [[nodiscard]] Duration holding() const {
    return give_up_after.value_or(ttl / 1000 * kSafePermille);
  }

  [[nodiscard]] std::unique_ptr<Team> gather(std::uint32_t nodes) const override;
  [[nodiscard]] Duration pace() const override { return renew_every.value_or(ttl / 3); }
  [[nodiscard]] const detect::DetectorInfo& verdicts() const override;
  [[nodiscard]] Watched whom() const override { return Watched::holder; }
  void gather_members() { members = both(holders, grantors); }
};

}  // namespace flatline::protocol

namespace flatline {

template <std::same_as<protocol::LeaseSettings> It>
inline constexpr auto kShape<It> = shape<It>(
    {"lease", "One holder at a time: `watch.lease`",
     "One of the holders has a lease, and renews it while it lives. When the lease has expired, "
     "another holder gets it. That is how long a crash has no answer. The protocol judges by "
     "itself: leave out `detectors`.",
     R"("lease": {"holders": "app", "grantors": "store", "ttl": "15s", "give_up_after": "10s"})"},
    protocol::group<It, &It::holders>("holders",
                                      "The nodes that want the lease; one of them serves."),
    protocol::group<It, &It::grantors>(
        "grantors", "The nodes that grant it; if there are several, a majority must agree."),
    Rule<It>{[](const protocol::LeaseSettings& lease) -> std::optional<Flaw> {
      constexpr std::size_t kMost = 64;
      if (lease.grantors.size() > kMost)
        return Flaw{"grantors", "are too many", "at most 64 nodes"};
      return protocol::shared_node(lease.holders, lease.grantors, "grantors");
    }},
    field("ttl", &It::ttl,
          "How long the lease is granted, by the clock of the node that grants it.", key::required,
          key::above(0), key::tuned(Tunes::wait)),
    field("renew_every", &It::renew_every,
          "Time between two renewals of the holder, and between two requests of the others; auto: "
          "a third of the ttl.",
          key::or_auto, key::above(0), key::tuned(Tunes::interval)),
    field("give_up_after", &It::give_up_after,
          "How long after its last granted request the holder stops, by its own clock; auto: 99.8 "
          "% of the ttl. More than that is not safe if clocks drift.",
          key::or_auto, key::above(0), key::setting),
    Rule<It>{[](const protocol::LeaseSettings& lease) -> std::optional<Flaw> {
      if (lease.ttl.ns == 0 || lease.pace() < lease.holding()) return std::nullopt;
      return Flaw{"renew_every", "is too long: the lease ends before it is renewed",
                  "less than give_up_after", "give_up_after"};
    }},
    field("tells_when_free", &It::tells_when_free,
          "Whether the grantors tell the others as soon as the lease has expired, like a watch on "
          "a key of etcd; otherwise the others learn of it with their next request.",
          key::setting),
    field("promotion", &It::promotion, "How long a new holder waits before it begins to serve."),
    field("after_restart", &It::after_restart,
          "remembers: after a restart, a grantor lets the last lease run again from the start; "
          "forgets: it grants the lease to any node that asks.",
          key::words({{"remembers", protocol::LeaseSettings::AfterRestart::remembers},
                      {"forgets", protocol::LeaseSettings::AfterRestart::forgets}}),
          key::setting),
    field("after_pause", &It::after_pause,
          "gives_up: a holder that wakes after give_up_after stops at once; renews: it asks first, "
          "as Patroni does, and gives up only if that request stays unanswered.",
          key::words({{"gives_up", protocol::LeaseSettings::AfterPause::gives_up},
                      {"renews", protocol::LeaseSettings::AfterPause::renews}}),
          key::setting),
    field("product", &It::product,
          "plain: the grantors let the lease expire. client_go: as in Kubernetes, one grantor only "
          "keeps a record. The others read it every 1 to 2.2 times renew_every, and take it when "
          "they have seen no change for the ttl. give_up_after counts from the first try of a "
          "renewal. tells_when_free, after_restart and after_pause have no effect.",
          key::words({{"plain", protocol::LeaseSettings::Product::plain},
                      {"client_go", protocol::LeaseSettings::Product::client_go}})),
    Rule<It>{[](const protocol::LeaseSettings& lease) -> std::optional<Flaw> {
      if (lease.product == protocol::LeaseSettings::Product::plain || lease.grantors.size() <= 1)
        return std::nullopt;
      return Flaw{"grantors", "are too many for client_go", "one node, the API server"};
    }});

}  // namespace flatline
