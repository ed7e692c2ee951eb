#pragma once
// Tables of what was down and when:
//
// - `node, down, up` or `node, down, duration`, a row for each time
// - `time, node, state`, a row for each change
// - a column for each node with its state at each time, as Grafana exports it
// - `kubectl get events`, which says how long ago something was

#include <string>
#include <string_view>

#include "flatline/trace/line_reader.hpp"
#include "trace/alarms/alarm_samples.hpp"
#include "trace/alarms/alarm_signs.hpp"

namespace flatline::trace {

/// Whether a line is a row of `kubectl get events`, or its header.
bool is_event_row(std::string_view line);
/// Whether the file has a JSON object for each outage or change, as alerting tools export them.
bool are_alarm_objects(const LineReader& lines);

}  // namespace flatline::trace
