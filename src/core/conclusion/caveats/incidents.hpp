#pragma once
// Measures how often one fault causes false alarms about many nodes at once (an "incident").

#include <optional>
#include <string>

#include "conclusion/choice/robustness.hpp"
#include "sweep/plan.hpp"

namespace flatline::conclusion {

/// A world whose only fault strikes one place, such as a rack or a monitor.
struct SharedFault {
  sweep::World world;
  std::vector<NodeId> struck;  ///< The watched nodes that the fault silences.
  double places = 1;           ///< The number of similar places that this place stands for.
};
/// Samples the places of the fault with this index in world::list_of().
std::vector<SharedFault> places_of_fault(sweep::World world, std::size_t number);

/// For the only cell of the world, in `state`: the incidents that make the most false alarms.
/// `monthly` is the setting's rate per node. Empty if incidents make only a small part of that, do
/// not fit it, or cannot be measured.
std::optional<Incident> incident_in(const sweep::World& world, const std::string& state,
                                    double detection_s, double monthly);

}  // namespace flatline::conclusion
