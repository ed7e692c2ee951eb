#pragma once
// SWIM (Das, Gupta, Motivala, DSN 2002): members probe each other at random and pass on what they
// find with the same messages.

#include <optional>

#include "flatline/protocol/push.hpp"
#include "flatline/protocol/team.hpp"

namespace flatline::protocol {

struct SwimSettings final : TeamSettings {
  Duration period = seconds(1);          ///< T', > 0: each member probes one other in it.
  std::optional<Duration> ping_timeout;  ///< Before others are asked to probe; empty: a third of
                                         ///< the period.
  std::int64_t indirect = 3;             ///< k: so many are asked.
  /// How long a suspect may contradict before it is held dead. 0: who does not answer is held dead
  /// at once (basic SWIM); empty: 3 ceil(ln(n + 1)) periods, as in the paper's prototype.
  std::optional<Duration> suspicion = Duration{};
  Phase phase = Phase::spread;
  std::optional<Jitter> jitter = {};

  [[nodiscard]] std::unique_ptr<Team> gather(std::uint32_t nodes) const override;
  [[nodiscard]] Duration pace() const override { return period; }
  [[nodiscard]] const detect::DetectorInfo& verdicts() const override;
};

}  // namespace flatline::protocol

namespace flatline {

template <std::same_as<protocol::SwimSettings> It>
inline constexpr auto kShape<It> = shape<It>(
    {"swim", "Members that probe each other: `watch.swim`",
     "SWIM: in each period every member pings another one. If no answer comes, it asks some other "
     "members to try, too. The same messages spread the result. The protocol judges by itself: "
     "leave out `detectors`.",
     R"("swim": {"members": "worker", "period": "1s", "suspicion": "auto"})"},
    field("members", &It::members, "The nodes that probe each other.", key::required),
    Rule<It>{protocol::alone_in_team},
    field("period", &It::period, "Length of a period. Each member probes one other member in it.",
          key::above(0), key::tuned(Tunes::interval)),
    field("ping_timeout", &It::ping_timeout,
          "How long it waits for an answer before it asks others; auto: a third of the period.",
          key::or_auto, key::above(0), key::setting),
    Rule<It>{[](const protocol::SwimSettings& swim) -> std::optional<Flaw> {
      if (!swim.ping_timeout || *swim.ping_timeout < swim.period) return std::nullopt;
      return Flaw{"ping_timeout", "is too long", "less than the period, so that others can help"};
    }},
    field("indirect", &It::indirect, "The number of other members that it asks.", key::from(0, 100),
          key::setting),
    field("suspicion", &It::suspicion,
          "How long a suspected member has to contradict before it is declared dead; 0s: it cannot "
          "contradict; auto: 3 ceil(ln(n + 1)) periods.",
          key::or_auto, key::tuned(Tunes::wait)),
    protocol::jitter_row<It>(),
    field("phase", &It::phase,
          "spread: the periods of each member begin uniformly within one period; synchronised: all "
          "begin together.",
          protocol::kPhases, key::setting));

}  // namespace flatline
