#pragma once
// Reads tables of outages or node states as events ("signs") such as "down" and "up". Each reader
// reads one file into a SignsRead of its own.

#include <optional>
#include <string_view>

#include "trace/alarms/alarm_forms.hpp"
#include "trace/table/columns.hpp"

namespace flatline::trace {

/// The sign for a state in a cell: "DOWN", "0", "unreachable".
std::optional<Sign> sign_of_state(std::string_view cell);
SampleMeaning meaning_of_cell(std::string_view series, std::string_view cell);
/// Adds the signs of a table's samples to `out`. Call it after the last row.
std::optional<Problem> add_table_samples(SampleReader& samples, const FieldRows& rows,
                                         SignsRead& out);

/// The columns of a table with a row for each outage or change.
struct AlarmColumns {
  std::optional<std::size_t> node, state, zone, reason, alert;
  TimeField at;  ///< When the outage began, or the state changed.
  std::optional<TimeField> end;
  std::optional<LengthField> length;
  bool is_sampled = false;  ///< There is a row for each sample of the state, not for each change.
  bool leaves_values = false;  ///< Another column than `state` has the values of a metric.
  bool has_ups = false;        ///< Some rows are periods in which a node was up.

  [[nodiscard]] bool has_outages() const { return end || length; }
};
/// Nothing if the rows are about something else. With `are_objects` the test is stricter, because
/// any JSON log has objects with a time, a host and an event.
std::optional<AlarmColumns> alarm_columns(const Columns& all, bool are_objects);
/// This reader and read_state_columns() convert timestamps with `clock`.
std::optional<Problem> read_alarm_rows(FieldRows& rows, const AlarmColumns& columns,
                                       StampClock& clock, SignsRead& out);

/// Whether the table has a column for each node.
bool has_state_columns(const Columns& all);
/// REQUIRES: has_state_columns().
std::optional<Problem> read_state_columns(FieldRows& rows, const Columns& all, StampClock& clock,
                                          SignsRead& out);

std::optional<Problem> read_event_rows(LineReader lines, SignsRead& out);

}  // namespace flatline::trace
