#pragma once
// The table of an answer, for a terminal on which lines are scarce.

#include <cstddef>
#include <optional>
#include <string>
#include <vector>

#include "columns.hpp"
#include "flatline/report/page_of_charts.hpp"

namespace flatline::report {

bool is_marked(const PageTable& table, std::size_t row);

/// "...timeout" of "cluster.check.timeout", for a heading. The sentences have the full name.
std::string last_part(const std::string& name);

/// The `columns` of `table` with one line for each row and at most four for the headings. A marked
/// row begins with "> ", and the group stands above its columns. Nothing if `width` is too small.
std::optional<std::string> answer_table(const PageTable& table, std::vector<Column> columns,
                                        std::size_t width);

}  // namespace flatline::report
