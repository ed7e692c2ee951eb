#pragma once
// Routers that share an address: VRRP as keepalived runs it (RFC 3768, RFC 5798).

#include <cstddef>
#include <optional>

#include "flatline/protocol/team.hpp"

namespace flatline::protocol {

struct VrrpSettings final : TeamSettings {
  Duration advert_interval = seconds(1);  ///< > 0
  std::int64_t down_timer_adverts = 3;
  std::int64_t priority = 100;  ///< Of the first member.
  std::int64_t priority_step = 10;
  bool preempt = true;
  enum class Version : std::uint8_t { v2, v3 };
  Version version = Version::v2;

  static constexpr std::int64_t kPriorities = 256;
  [[nodiscard]] std::int64_t priority_of(std::size_t member) const {
    return priority - priority_step * static_cast<std::int64_t>(member);
  }
  /// How long a member of this priority waits for the next advert.
  [[nodiscard]] Duration patience(std::int64_t of) const {
    const Duration unit = version == Version::v2 ? seconds(1) : advert_interval;
    return advert_interval * down_timer_adverts + unit * (kPriorities - of) / kPriorities;
  }

  [[nodiscard]] std::unique_ptr<Team> gather(std::uint32_t nodes) const override;
  [[nodiscard]] Duration pace() const override { return advert_interval; }
  [[nodiscard]] const detect::DetectorInfo& verdicts() const override;
  [[nodiscard]] Watched whom() const override { return Watched::leader; }

  static std::optional<Flaw> no_priority(const VrrpSettings& vrrp) {
    if (vrrp.members.empty() || vrrp.priority_of(vrrp.members.size() - 1) >= 1) return std::nullopt;
    return Flaw{"priority_step", "leaves no priority for the last member",
                "a smaller step, so that the last one has at least 1", "priority"};
  }
};

}  // namespace flatline::protocol

namespace flatline {

template <std::same_as<protocol::VrrpSettings> It>
inline constexpr auto kShape<It> = shape<It>(
    {"vrrp", "Routers that share an address: `watch.vrrp`",
     "keepalived's VRRP: one master sends an advert every second, and the best backup takes over "
     "when the master falls silent. Only crashes of masters count: `replaced` tells how soon there "
     "is a new master. The protocol judges by itself: leave out `detectors`.",
     R"("vrrp": {"members": "router", "advert_interval": "1s", "preempt": false})"},
    field("members", &It::members, "The routers; the first has the highest priority.",
          key::required),
    Rule<It>{protocol::alone_in_team},
    field("advert_interval", &It::advert_interval,
          "Time between two adverts of the master (advert_int).", key::above(0),
          key::tuned(Tunes::interval)),
    field("down_timer_adverts", &It::down_timer_adverts,
          "The number of intervals that a backup waits, and a little more: the lower its priority, "
          "the longer.",
          key::from(1, 100), key::tuned(Tunes::shipped_wait)),
    field("priority", &It::priority, "Priority of the first member.", key::from(1, 254),
          key::setting),
    field("priority_step", &It::priority_step,
          "How much lower the priority of each next member is; 0: all have the same priority.",
          key::from(0, 253), key::setting),
    Rule<It>{It::no_priority},
    field("preempt", &It::preempt,
          "Whether a member of higher priority takes over from a live master (nopreempt: false).",
          key::setting),
    field("version", &It::version,
          "How much longer a backup waits: v2: (256 - priority) / 256 seconds; v3: the same share "
          "of the interval.",
          key::words({{"v2", protocol::VrrpSettings::Version::v2},
                      {"v3", protocol::VrrpSettings::Version::v3}}),
          key::setting));

}  // namespace flatline
