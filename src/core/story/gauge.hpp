#pragma once
// Shows how near a detector came to an alarm during a close-up.

#include <optional>

#include "story/chapters.hpp"

namespace flatline::story {

/// The level of an accrual detector against its threshold. Any other detector has the time since
/// the last heartbeat against the time that it allows.
std::optional<report::Gauge> gauge_of(const Retelling& retelling, const IncidentCloseUp& close_up,
                                      const Setting& setting, SimInstant begin, SimInstant end);

}  // namespace flatline::story
