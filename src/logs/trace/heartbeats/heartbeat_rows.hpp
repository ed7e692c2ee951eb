#pragma once
// Reads logs of text or JSON as rows, and selects the rows that report heartbeats.

#include <memory>
#include <span>
#include <string_view>

#include "trace/table/json_lines.hpp"
#include "trace/time/stamps.hpp"

namespace flatline::trace {

/// The lines of a log as rows of two fields, its time and the rest. Lines without a time are passed
/// over.
Result<std::unique_ptr<FieldRows>> open_log_lines(LineReader lines);
/// Whether a line looks like that of a log: an optional prefix, a timestamp, and then text instead
/// of another field of a table.
bool is_log_line(std::string_view line);
/// Whether the lines are log messages with a timestamp after some text, and not a table of `shape`.
bool has_times_within(std::span<const std::string_view> lines, const TableShape& shape);
/// The time of a line's event, wherever it stands. "last seen at" counts only if there is no other.
std::optional<StampAt> stamp_of_event(std::string_view line);
/// Whether a line holds a time and nothing else, as date prints it.
bool is_time_alone(std::string_view line);
/// Whether such lines precede the lines that they date, as from `date; redis-cli ping`.
bool has_times_above(std::span<const std::string_view> lines);

/// If a column says what happened, keeps only the rows that report a heartbeat, and adds the sender
/// and the number from that text as further columns. Fails if there is such a column but it is
/// unclear which rows are heartbeats, or if a log rather reports alarms.
Result<std::unique_ptr<FieldRows>> heartbeats_among(std::unique_ptr<FieldRows> rows, bool is_log);

}  // namespace flatline::trace
