#pragma once
// hashicorp/memberlist, which Consul, Serf and Nomad run: SWIM with suspicion, gossip of its own
// besides the probes, exchanges of all state, and members that mistrust themselves (Lifeguard).

#include "flatline/protocol/push.hpp"
#include "flatline/protocol/team.hpp"

namespace flatline::protocol {

/// Names and meanings are the product's. Its three sets of defaults are profiles.
struct MemberlistSettings final : TeamSettings {
  enum class Profile : std::uint8_t { lan, wan, local };
  MemberlistSettings() = default;
  explicit MemberlistSettings(Profile which);

  Profile profile = Profile::lan;
  Duration probe_interval = seconds(1);
  Duration probe_timeout = milliseconds(500);
  std::int64_t suspicion_mult = 4;
  std::int64_t suspicion_max_timeout_mult = 6;
  std::int64_t indirect_checks = 3;
  std::int64_t awareness_max_multiplier = 8;
  Duration gossip_interval = milliseconds(200);  ///< 0: no gossip besides the probes.
  std::int64_t gossip_nodes = 3;
  Duration gossip_to_the_dead_time = seconds(30);
  std::int64_t retransmit_mult = 4;
  Duration push_pull_interval = seconds(30);  ///< 0: never.
  bool disable_tcp_pings = false;
  std::int64_t udp_buffer_size = 1400;
  Phase phase = Phase::spread;  ///< Not the product's: whether all tick together.
  /// Not the product's: these members are a sample of so many, and wait, gossip and probe as they
  /// would among all of them; 0: they are all.
  std::uint32_t out_of = 0;
  std::optional<Duration> reconnect_interval;  ///< Serf's. Empty: the bare library.

  [[nodiscard]] std::unique_ptr<Team> gather(std::uint32_t nodes) const override;
  [[nodiscard]] Duration pace() const override { return probe_interval; }
  [[nodiscard]] const detect::DetectorInfo& verdicts() const override;
};

// The formulas of the product, for tests to hold against its own values.

/// How long a suspect has at least, in a cluster of `members`.
Duration suspicion_timeout(std::int64_t mult, std::uint32_t members, Duration interval);
/// What is left of a suspicion that `confirmations` of `expected` other members share.
Duration remaining_suspicion(std::int64_t confirmations, std::int64_t expected, Duration elapsed,
                             Duration min, Duration max);
/// How often a member passes on a piece of news.
std::uint32_t retransmit_limit(std::int64_t mult, std::uint32_t members);
/// How much longer the interval of full exchanges is in a large cluster.
std::int64_t push_pull_scale(std::uint32_t members);

/// Takes the defaults of another profile, members aside.
inline void use_profile(MemberlistSettings& settings, MemberlistSettings::Profile profile) {
  std::vector<NodeId> members = std::move(settings.members);
  settings = MemberlistSettings(profile);
  settings.members = std::move(members);
}
inline MemberlistSettings::Profile profile_of(const MemberlistSettings& settings) {
  return settings.profile;
}

}  // namespace flatline::protocol

namespace flatline {

template <std::same_as<protocol::MemberlistSettings> It>
inline constexpr auto kShape<It> = shape<It>(
    {"memberlist", "Consul, Serf and Nomad: `watch.memberlist`",
     "The members of these products, which use hashicorp/memberlist: SWIM with suspicions that "
     "others confirm, gossip in addition to the probes, and members that allow for their own "
     "slowness. Names and defaults are those of the product, in snake case; the defaults shown are "
     "those of the profile lan. The protocol judges by itself: leave out `detectors`.",
     R"("memberlist": {"members": "agent", "profile": "lan", "suspicion_mult": 6})"},
    field("members", &It::members, "The nodes that probe each other.", key::required),
    Rule<It>{protocol::alone_in_team},
    // Before all that it gives a default to.
    field("profile", protocol::profile_of, protocol::use_profile,
          "The profile that sets the defaults of all keys below.",
          key::words({{"lan", protocol::MemberlistSettings::Profile::lan},
                      {"wan", protocol::MemberlistSettings::Profile::wan},
                      {"local", protocol::MemberlistSettings::Profile::local}}),
          key::setting),
    field("probe_interval", &It::probe_interval, "Time between two probes that a member sends.",
          key::above(0), key::tuned(Tunes::interval)),
    field("probe_timeout", &It::probe_timeout,
          "How long it waits for an answer before it asks others.", key::above(0), key::setting),
    field("suspicion_mult", &It::suspicion_mult,
          "The least length of a suspicion, in probe intervals, multiplied by log10 of the number "
          "of members.",
          key::from(1, 1000), key::tuned(Tunes::shipped_wait)),
    field("suspicion_max_timeout_mult", &It::suspicion_max_timeout_mult,
          "The factor by which a suspicion lasts longer if no other member confirms it.",
          key::from(1, 1000), key::setting),
    field("indirect_checks", &It::indirect_checks,
          "The number of other members that are asked to probe.", key::from(0, 100), key::setting),
    field("awareness_max_multiplier", &It::awareness_max_multiplier,
          "The factor by which a member that notices its own slowness probes more slowly, at most.",
          key::from(1, 1000), key::setting),
    field("gossip_interval", &It::gossip_interval,
          "Time between two rounds of gossip; 0s: news only travels with probes.", key::setting),
    field("gossip_nodes", &It::gossip_nodes,
          "The number of members that receive the news in each round.", key::from(0, 1000),
          key::setting),
    field("gossip_to_the_dead_time", &It::gossip_to_the_dead_time,
          "How long dead members also receive gossip, so that they can contradict.", key::setting),
    field("retransmit_mult", &It::retransmit_mult,
          "How often each member passes on a piece of news, multiplied by log10 of the number of "
          "members.",
          key::from(1, 1000), key::setting),
    field("push_pull_interval", &It::push_pull_interval,
          "Time between two exchanges of the full state with one member; 0s: never.", key::setting),
    field("disable_tcp_pings", &It::disable_tcp_pings,
          "Whether a member that does not answer by udp is not tried by tcp.", key::setting),
    field("udp_buffer_size", &It::udp_buffer_size, "Bytes of a packet, news included.",
          key::from(200, 65535), key::setting),
    field("reconnect_interval", &It::reconnect_interval,
          "Time between two attempts to join a member that failed in the last 24 hours. Agents of "
          "Serf, Consul and Nomad have 30s; absent: never, as in the bare library.",
          key::optional, key::above(0), key::setting),
    field("phase", &It::phase,
          "Not a setting of the product. spread: members tick at different times; synchronised: "
          "all together.",
          protocol::kPhases, key::setting));

}  // namespace flatline
