#pragma once
// Finds the best setting of each detector or protocol that the scenario lists (a "contender").

#include <vector>

#include "conclusion/choice/decision.hpp"

namespace flatline::conclusion {

struct Contender {
  MeasuredSetting
      best;  ///< By the rule of the choice, with its worst figures under all conditions.
  Ground ground = Ground::nothing;
  RivalHeadroom headroom = RivalHeadroom::same;
  std::optional<std::vector<std::string>> set = {};  ///< As Choice::set.
};

/// In the order of the scenario. The choice is among them. Empty if there is no choice.
std::vector<Contender> contenders_of(const Decision& decision);

/// The best setting under one condition. If headroom has chosen, that is the choice. Null if there
/// is none. It points into Conclusion::grid.
const MeasuredSetting* best_under(const Decision& decision, const ConditionChoice& condition);

/// "gossip" for a detector whose name is "gossip, phi_normal".
std::string protocol_of(const Grid& grid, const MeasuredSetting& point);

/// Whether the settings belong to more than one protocol.
bool compares_protocols(const Grid& grid);

}  // namespace flatline::conclusion
