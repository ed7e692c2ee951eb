#pragma once
// Elections by Raft (Ongaro, Ousterhout, 2014): who follows a leader that falls silent stands for
// election itself. What is written to the log is left out, but for what a vote depends on.

#include <optional>

#include "flatline/protocol/team.hpp"

namespace flatline::protocol {

/// Names are etcd's. The product says whose timers and defaults hold.
struct RaftSettings final : TeamSettings {
  enum class Product : std::uint8_t { etcd, hashicorp, paper };
  RaftSettings() = default;
  explicit RaftSettings(Product which);

  Product product = Product::etcd;
  std::optional<Duration> heartbeat_interval = milliseconds(100);  ///< Empty: as in beats_every().
  Duration election_timeout = seconds(1);
  std::optional<Duration> election_timeout_max;  ///< paper only; empty: twice the shortest.
  bool pre_vote = true;                          ///< Asks who would vote for it before it stands.
  bool check_quorum = true;  ///< No leader without most members, no votes against one in office.
  std::optional<Duration> leader_lease_timeout;  ///< hashicorp only; empty: half a timeout.
  Duration disk_write{};                         ///< Of a vote; what depends on it is sent later.
  std::vector<NodeId> behind;  ///< Their logs lack entries, each more than the last.

  [[nodiscard]] Duration beats_every() const {
    return heartbeat_interval.value_or(election_timeout / (product == Product::paper ? 2 : 10));
  }

  [[nodiscard]] std::unique_ptr<Team> gather(std::uint32_t nodes) const override;
  [[nodiscard]] Duration pace() const override { return beats_every(); }
  [[nodiscard]] const detect::DetectorInfo& verdicts() const override;
  [[nodiscard]] Watched whom() const override { return Watched::leader; }

  static std::optional<Flaw> wrong_timeout(const RaftSettings& raft);
  static std::optional<Flaw> wrong_product(const RaftSettings& raft);
  static std::optional<Flaw> no_member(const RaftSettings& raft);
};

/// Takes the defaults of another product, members aside.
inline void use_product(RaftSettings& settings, RaftSettings::Product product) {
  std::vector<NodeId> members = std::move(settings.members);
  settings = RaftSettings(product);
  settings.members = std::move(members);
}
inline RaftSettings::Product product_of(const RaftSettings& settings) {
  return settings.product;
}

}  // namespace flatline::protocol

namespace flatline {

template <std::same_as<protocol::RaftSettings> It>
inline constexpr auto kShape<It> = shape<It>(
    {"raft", "Elections: `watch.raft`",
     "One member leads with the votes of most members. When it falls silent, another one is "
     "elected. Only crashes of leaders count: `first` tells how soon a member stands for election, "
     "`replaced` how soon all follow a new leader, and targets judge that. The defaults shown are "
     "those of etcd. The "
     "protocol judges by itself: leave out `detectors`.",
     R"("raft": {"members": "server", "product": "etcd", "election_timeout": "1s"})"},
    field("members", &It::members, "The nodes that elect a leader.", key::required),
    Rule<It>{protocol::alone_in_team},
    // Before all that it gives a default to.
    field(
        "product", protocol::product_of, protocol::use_product,
        "The product whose timers and defaults apply. etcd: over TCP, a connection that is silent "
        "for 5 s is replaced; hashicorp: the library of Consul, Nomad and Vault (Consul and Vault "
        "multiply its timeouts by 5, so give them an election_timeout of 5s), whose leader "
        "also sends its commit index every 50 to 100 ms; paper: "
        "a random timeout that restarts with each heartbeat.",
        key::words({{"etcd", protocol::RaftSettings::Product::etcd},
                    {"hashicorp", protocol::RaftSettings::Product::hashicorp},
                    {"paper", protocol::RaftSettings::Product::paper}}),
        key::setting),
    field("heartbeat_interval", &It::heartbeat_interval,
          "Time between two heartbeats of the leader, and the length of a tick of etcd's clock; "
          "auto: a tenth of the election timeout, with paper half of it.",
          key::or_auto, key::above(0), key::tuned(Tunes::interval)),
    field("election_timeout", &It::election_timeout,
          "The shortest silence after which a follower stands for election; the longest is about "
          "twice as long. In hashicorp/raft this sets both HeartbeatTimeout and ElectionTimeout.",
          key::above(0), key::tuned(Tunes::shipped_wait)),
    field("election_timeout_max", &It::election_timeout_max,
          "Only with paper: the longest random timeout; auto: twice the shortest.", key::or_auto,
          key::above(0), key::setting),
    field("pre_vote", &It::pre_vote,
          "Whether a follower first asks which members would vote for it, so that a member that "
          "was cut off does not replace a working leader (etcd before 3.5 and hashicorp/raft "
          "before 1.7: false).",
          key::setting),
    field("check_quorum", &It::check_quorum,
          "Whether a leader resigns when it does not hear from most members, and whether members "
          "refuse to vote against a leader that they heard within the election timeout. "
          "hashicorp/raft always does both.",
          key::setting),
    field("leader_lease_timeout", &It::leader_lease_timeout,
          "Only with hashicorp: a leader resigns when it has not heard from most members for this "
          "time; auto: half the election timeout.",
          key::or_auto, key::above(0), key::setting),
    field("disk_write", &It::disk_write,
          "How long it takes to write a vote to the disk; the vote counts after that. A disk that "
          "holds up heartbeats is a `stall`."),
    field("behind", &It::behind,
          "Members whose logs always lack the newest entries, like slow followers under load. Each "
          "one lacks more than the one named before it. No member votes for one with a shorter log "
          "than its own.",
          key::optional),
    Rule<It>{It::no_member}, Rule<It>{It::wrong_timeout}, Rule<It>{It::wrong_product});

}  // namespace flatline
