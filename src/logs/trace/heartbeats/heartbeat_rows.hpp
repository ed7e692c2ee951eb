#pragma once
// Rows of logs: lines of text or JSON, among them those that tell of heartbeats.

#include <memory>
#include <span>
#include <string_view>

#include "trace/table/json_lines.hpp"

namespace flatline::trace {

/// The lines of a log as rows of two fields, its time and the rest. Lines without a time are passed
/// over.
Result<std::unique_ptr<FieldRows>> open_log_lines(LineReader lines);
/// Whether a line begins as those of a log do: with a time stamp, maybe behind a prefix, and then a
/// text and not another field of a table.
bool is_log_line(std::string_view line);
/// Whether a line holds a time and nothing else, as date prints it.
bool is_time_alone(std::string_view line);
/// Whether such lines stand above those that tell what was then: date; redis-cli ping.
bool has_times_above(std::span<const std::string_view> lines);

/// If a column says what happened, only the rows in which a heartbeat came, with what that text
/// says of its sender and number as further columns. In a log, where a column is called so that it
/// must say it, this fails if it is not clear which rows these are.
Result<std::unique_ptr<FieldRows>> heartbeats_among(std::unique_ptr<FieldRows> rows, bool is_log);

}  // namespace flatline::trace
