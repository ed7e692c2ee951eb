#pragma once
// Runs `flatline inspect`: describes logs of heartbeats, pauses or alarms, and judges no setting.

#include "recordings/observed.hpp"
#include "report/answer.hpp"

namespace flatline::study {

/// Describes files that belong together. `lists_lines` shows the lines that were used.
report::Answer inspect(const Observed& observed, bool lists_lines);

}  // namespace flatline::study
