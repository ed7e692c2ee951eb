#pragma once
// Stretches in which a connection loses many of its packets, in both directions, but not all.
//
// A ping over TCP fails after one or two losses, and its answer still arrives. So several failed
// pings in a row have packets that get through between their losses, and no run of losses contains
// them. One late answer also lengthens the timeout of the connection, so that a single loss can
// fail the next ping.
//
// A filter with two states keeps the probability of being in a stretch, as in attempt_proposal.hpp.

#include <algorithm>
#include <array>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <utility>

#include "rare/sequential_draws.hpp"
#include "world/steering.hpp"

namespace flatline::rare {

class ScatteredLosses {
 public:
  explicit ScatteredLosses(const random::Stream& draws) : draws_(draws) {}

  /// Announces a packet, before which a stretch begins with the chance `start`. `loss` is its
  /// unforced chance to be lost. Returns its outcome if the episode `is_forced` and in a stretch.
  std::optional<world::Transmission> announce(std::size_t episode, bool is_forced, double start,
                                              double loss, bool is_of_node) {
    if (std::exchange(episode_, episode) != episode) {
      is_in_stretch_ = has_answer_ = false;
      chance_of_stretch_ = 0;
      losses_of_ping_ = 0;
    }
    is_acknowledgement_ = std::exchange(has_answer_, is_of_node) && !is_of_node;
    if (is_acknowledgement_) {
      losses_of_ping_ = 0;
      return std::nullopt;
    }
    chance_of_stretch_ = chance_of_stretch_ * kGoesOn + (1 - chance_of_stretch_) * start;
    is_in_stretch_ = is_forced && draws_.hits(is_in_stretch_ ? kGoesOn : start);
    if (!is_in_stretch_) return std::nullopt;
    return world::Transmission{draws_.hits(raised(loss))};
  }

  /// The likelihood ratio of the fate of the packet that was just announced.
  double weigh(double loss, bool is_lost) {
    has_answer_ = has_answer_ && !is_lost;
    if (is_acknowledgement_) return 1;
    const double within = is_lost ? raised(loss) / loss : (1 - raised(loss)) / (1 - loss);
    const double ratio = 1 - chance_of_stretch_ + chance_of_stretch_ * within;
    chance_of_stretch_ *= within / ratio;
    losses_of_ping_ += is_lost ? 1 : 0;
    return ratio;
  }

 private:
  // The chance of a loss, by the losses that the ping has had. More than two are seldom needed.
  static constexpr std::array kLoss{0.45, 0.3, 0.15};
  static constexpr double kGoesOn = 0.9;

  [[nodiscard]] double raised(double loss) const {
    return loss > 0 ? std::max(loss, kLoss[std::min(losses_of_ping_, kLoss.size() - 1)]) : 0;
  }

  SequentialDraws draws_;
  std::size_t episode_ = SIZE_MAX;
  std::size_t losses_of_ping_ = 0;
  bool is_in_stretch_ = false;
  // The monitor's packet after an answer only acknowledges it. Its loss hardly matters.
  bool has_answer_ = false, is_acknowledgement_ = false;
  double chance_of_stretch_ = 0;  // given the packets so far
};

}  // namespace flatline::rare
