#pragma once
// Reads from a log of alarms which setting was in force, and warns if another one is assumed.

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "systems/system.hpp"
#include "trace/alarms/alarms.hpp"

namespace flatline::study {

struct LoggedDial {
  std::vector<std::string> values;  ///< As the product takes them.
  /// If the lines add a time for each node: the number of nodes for which it was taken off.
  std::optional<std::int64_t> nodes;
};
LoggedDial dial_in(const trace::AlarmLog& log, const systems::System& product);

/// Adds the doubts on whether the alarms are those of the settings that `ran`.
void doubt_setting(const trace::AlarmLog& log, const systems::System& product,
                   const std::vector<systems::System>& ran, std::vector<trace::Doubt>& doubts);

}  // namespace flatline::study
