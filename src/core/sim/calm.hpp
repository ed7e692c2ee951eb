#pragma once
// What calm means for the links of one kind: so few losses in a row and so short delays that no row
// can suspect. The stream engine counts calm heartbeats and does not simulate them.

#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <vector>

#include "flatline/protocol/push.hpp"
#include "flatline/random/tail.hpp"
#include "flatline/world/link.hpp"
#include "sim/panel.hpp"

namespace flatline::sim {

struct Calm {
  std::int64_t in_a_row = 0;   ///< So many losses in a row end it.
  random::Tail late;           ///< So does one of these delays.
  detect::Range delays;        ///< Of all other heartbeats.
  detect::Range gaps;          ///< Between their arrivals.
  std::int64_t under_way = 0;  ///< The most that are sent before one has arrived.
};

class CalmFinder {
 public:
  /// `delays` are the usual ones of the law. REQUIRES: the panel has a recall(), and outlives this.
  CalmFinder(const Panel& panel, const protocol::PushSettings& push, const world::LinkLaw& law,
             const detect::Range& delays);

  /// The calm that lasts longest with so much loss; null if none lasts long enough to save time.
  [[nodiscard]] const Calm* with_loss(double probability);

 private:
  [[nodiscard]] std::optional<Calm> calm_up_to(Duration latest) const;
  [[nodiscard]] std::optional<Calm> longest_calm(double loss) const;

  const Panel* panel_;
  protocol::BeatSchedule schedule_;
  random::Sampler delay_;
  Duration shift_;
  detect::Range delays_;
  std::vector<std::unique_ptr<detect::Family>> settled_;  // They have seen regular heartbeats.
  std::map<double, std::optional<Calm>> by_loss_;
};

}  // namespace flatline::sim
