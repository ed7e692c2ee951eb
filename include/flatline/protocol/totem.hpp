#pragma once
// Members in a ring round which a token goes: Totem as corosync runs it.

#include <optional>

#include "flatline/protocol/team.hpp"

namespace flatline::protocol {

/// Names are those of corosync.conf.
struct TotemSettings final : TeamSettings {
  Duration token = seconds(3);
  Duration token_coefficient = milliseconds(650);
  std::optional<Duration> consensus;  ///< Empty: 1.2 times the whole timeout of the token.
  std::int64_t retransmits_before_loss = 4;
  /// What carries the messages: corosync's `transport`.
  enum class Carrier : std::uint8_t { udpu, knet };
  Carrier carrier = Carrier::udpu;
  std::optional<bool> link_pings;  ///< With knet: a lost ping can take a link down. Empty: false.

  static constexpr std::size_t kMostMembers = 64;

  /// Without the token for so long, a member holds it lost.
  [[nodiscard]] Duration token_timeout() const {
    const auto nodes = static_cast<std::int64_t>(members.size());
    return nodes < 3 ? token : token + token_coefficient * (nodes - 2);
  }
  /// Who has passed it on and sees no more of it sends it again.
  [[nodiscard]] Duration retransmits_after() const {
    return token_timeout() * 10 / (10 * retransmits_before_loss + 2);
  }
  /// The first member keeps it for so long while nobody has anything to say.
  [[nodiscard]] Duration holds_for() const {
    return retransmits_after() * 8 / 10 - milliseconds(10);
  }
  [[nodiscard]] bool has_pings() const { return carrier == Carrier::knet && link_pings == true; }
  /// knet sends its pings on a grid of 200 ms.
  [[nodiscard]] Duration ping_every() const {
    constexpr Duration kGrid = milliseconds(200);
    return kGrid * (((token_timeout() / 4).ns + kGrid.ns - 1) / kGrid.ns);
  }
  /// knet wants answers to two more pings before it uses a link again.
  [[nodiscard]] Duration links_up_after() const { return ping_every() * 2; }
  [[nodiscard]] Duration least_consensus() const { return token_timeout() * 12 / 10; }
  [[nodiscard]] Duration agrees_within() const { return consensus.value_or(least_consensus()); }

  [[nodiscard]] std::unique_ptr<Team> gather(std::uint32_t nodes) const override;
  [[nodiscard]] std::unique_ptr<Team> gather_on_sound_links(std::uint32_t nodes) const override;
  [[nodiscard]] Duration pace() const override { return holds_for(); }
  [[nodiscard]] const detect::DetectorInfo& verdicts() const override;

  static std::optional<Flaw> too_many(const TotemSettings& totem) {
    if (totem.members.size() <= kMostMembers) return std::nullopt;
    return Flaw{"members", "are too many for one ring", "at most 64 nodes"};
  }
  static std::optional<Flaw> wrong_timeout(const TotemSettings& totem) {
    if (totem.retransmits_after() < milliseconds(30))
      return Flaw{"token", "is too short: corosync waits at least 30 ms before it retransmits",
                  "a longer one, or fewer retransmits", "retransmits_before_loss"};
    if (totem.agrees_within() < milliseconds(50))
      return Flaw{"consensus", "is too short", "at least the 50 ms between two messages to join"};
    return std::nullopt;
  }
};

}  // namespace flatline::protocol

namespace flatline {

template <std::same_as<protocol::TotemSettings> It>
inline constexpr auto kShape<It> = shape<It>(
    {"totem", "A token that goes round: `watch.totem`",
     "corosync's membership: a token goes round the members. A member that misses the token asks "
     "which others are there. A member that has not answered when `consensus` is over is left out "
     "of the next ring. So a crash is known after more than twice the timeout. Apart from that the "
     "ring is idle: its first member holds the token for a while in each round. The protocol "
     "judges by itself: leave out `detectors`.",
     R"("totem": {"members": "node", "token": "3s"})"},
    field("members", &It::members, "The nodes of the ring, in its order.", key::required),
    Rule<It>{protocol::alone_in_team}, Rule<It>{It::too_many},
    field("token", &It::token, "Silence after which two members declare the token lost.",
          key::above(0), key::tuned(Tunes::shipped_wait)),
    field("token_coefficient", &It::token_coefficient,
          "Each further member adds this much to that time.", key::setting),
    field("consensus", &It::consensus,
          "How long members wait for the answers of all others; auto: 1.2 times the whole timeout "
          "of the token, the least that corosync advises.",
          key::or_auto, key::above(0), key::setting),
    field("retransmits_before_loss", &It::retransmits_before_loss,
          "How often the token is sent again before it is declared lost "
          "(token_retransmits_before_loss_const).",
          key::from(1, 100), key::setting),
    field("carrier", &It::carrier,
          "corosync's transport. knet takes the links of a member down that pauses for half the "
          "timeout of the token, and up again about as long after it has woken.",
          key::words({{"udpu", protocol::TotemSettings::Carrier::udpu},
                      {"knet", protocol::TotemSettings::Carrier::knet}}),
          key::setting),
    field("link_pings", &It::link_pings,
          "With knet: members ping each other four times in each timeout of the token, and take a "
          "link down after half of that timeout without an answer; absent: false.",
          key::optional, key::setting),
    Rule<It>{It::wrong_timeout});

}  // namespace flatline
