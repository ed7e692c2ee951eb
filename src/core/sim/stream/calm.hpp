#pragma once
// Defines calm time for one kind of link: losses in a row are so few and delays so short that no
// row can suspect. The stream engine counts calm heartbeats without simulating them.

#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <vector>

#include "flatline/protocol/push.hpp"
#include "flatline/random/tail.hpp"
#include "flatline/world/link.hpp"
#include "sim/verdicts/panel.hpp"

namespace flatline::sim {

struct Calm {
  std::int64_t in_a_row = 0;   ///< This many losses in a row end the calm.
  random::Tail late;           ///< A delay in this tail ends the calm too.
  detect::Range delays;        ///< The delays of calm heartbeats.
  detect::Range gaps;          ///< The gaps between calm arrivals.
  std::int64_t under_way = 0;  ///< The most calm heartbeats that can be in flight at once.
};

class CalmFinder {
 public:
  /// `delays`: the link's usual delays (SamplePlan::usual_delays()). REQUIRES: the panel has a
  /// recall(), and outlives this object.
  CalmFinder(const Panel& panel, const protocol::PushSettings& push, const world::LinkLaw& law,
             const detect::Range& delays);

  /// The calm that lasts longest at this probability of loss; null if none lasts long enough to
  /// save time.
  [[nodiscard]] const Calm* with_loss(double probability);

 private:
  [[nodiscard]] std::optional<Calm> calm_up_to(Duration latest) const;
  [[nodiscard]] std::optional<Calm> longest_calm(double loss) const;

  const Panel* panel_;
  protocol::BeatSchedule schedule_;
  random::Sampler delay_;
  Duration shift_;
  detect::Range delays_;
  std::vector<std::unique_ptr<detect::Family>> settled_;  // warmed up on regular heartbeats
  std::map<double, std::optional<Calm>> by_loss_;
};

}  // namespace flatline::sim
