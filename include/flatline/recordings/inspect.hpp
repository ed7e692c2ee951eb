#pragma once
// Runs `flatline inspect`: describes logs of heartbeats, pauses or alarms, and judges no setting.

#include <vector>

#include "flatline/recordings/alarm_log.hpp"
#include "flatline/recordings/observed.hpp"
#include "flatline/recordings/trace_scan.hpp"
#include "flatline/study/answer.hpp"

namespace flatline::study {

/// Describes files that belong together. Throws Failure.
Answer inspect(const std::vector<TraceInput>& files, const AlarmInput& alarms = {});
/// The same for files that are already read. `lists_lines` shows the lines that were used.
Answer inspect(const Observed& observed, bool lists_lines);

}  // namespace flatline::study
