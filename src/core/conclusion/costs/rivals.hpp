#pragma once
// The settings that explain a choice by costs: those that seem to lose less time.

#include <optional>

#include "conclusion/choice/decision.hpp"

namespace flatline::conclusion {

/// If costs have chosen: the setting that loses notably less in the scenario itself, but more with
/// the headroom.
std::optional<MeasuredSetting> least_loss_as_given(const Decision& decision);

/// Whether costs have chosen among the user's own waits, and one between or beyond them may lose
/// notably less.
bool may_lose_less_unlisted(const Decision& decision);

/// If costs have chosen: the setting that loses notably less, but does not meet the limits.
std::optional<MeasuredSetting> least_loss_beyond_limits(const Decision& decision);

}  // namespace flatline::conclusion
