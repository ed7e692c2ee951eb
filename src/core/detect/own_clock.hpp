#pragma once
// Tells whether a detector has a clock of its own, at whose ticks alone its verdict can change.

#include <optional>

#include "flatline/detect/registry.hpp"

namespace flatline::detect {

struct OwnClock {
  Duration tick{};
  /// The setting that gives the same verdicts to a monitor that looks once a tick, if one does.
  std::optional<Setting> without_ticks;
};

std::optional<OwnClock> own_clock_of(const DetectorInfo& info, const Setting& setting);

}  // namespace flatline::detect
