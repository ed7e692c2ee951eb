#pragma once
// All the ways in which lost packets can end a check that opens its own connection.
//
// Such a check fails by many patterns of lost and delivered packets, so a run of losses on one link
// would miss most failures. The tree knows after each packet how likely the check still is to fail.
// With that, a steered run draws each packet as it would fare in a check that fails.
//
// With F the chance to fail from a packet on, F = loss * F(lost) + (1 - loss) * F(kept). The
// proposal loses the packet with the chance loss * F(lost) / F.

#include <cstddef>
#include <vector>

#include "flatline/protocol/push.hpp"
#include "flatline/world/link.hpp"

namespace flatline::rare {

class CheckLosses {
 public:
  /// The next packet of a check, given the fates of those before it.
  struct Packet {
    bool is_to_node = false;
    double failure = 0;              ///< The chance that the check fails from here on.
    std::size_t lost = 0, kept = 0;  ///< The packet that follows each fate.
  };
  /// These two stand for the end of the check.
  static constexpr std::size_t kPassed = 0, kFailed = 1, kFirst = 2;

  /// The tree assumes the median delays and the usual losses of the links. Where a run differs from
  /// that, the estimate needs longer but stays right.
  CheckLosses(const protocol::Asking& asks, const world::LinkLaw& to_node,
              const world::LinkLaw& to_monitor);

  [[nodiscard]] const Packet& operator[](std::size_t packet) const { return packets_[packet]; }
  /// The chance to lose this packet in a check that fails, if its own chance is `loss`.
  [[nodiscard]] double loss_if_failing(std::size_t packet, double loss) const;
  /// No packet of a check is sent this long after the first.
  [[nodiscard]] Duration longest() const { return longest_; }

 private:
  struct ListedFates;
  std::size_t grow(ListedFates& fates);

  std::vector<Packet> packets_{{false, 0}, {false, 1}};
  Duration longest_{};
};

}  // namespace flatline::rare
