#pragma once
// JSON objects as rows: one a line, as programs log them, or printed over several lines.

#include <memory>
#include <string_view>

#include "trace/table/rows.hpp"

namespace flatline::trace {

/// The rows have a column for each key: "fields.host".
std::unique_ptr<FieldRows> open_json_lines(LineReader lines);
/// Whether an object begins in the line, at its front or behind a wrapper's prefix.
bool is_json_line(std::string_view line);

}  // namespace flatline::trace
