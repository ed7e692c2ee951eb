#pragma once
// Reads a table in batches of rows, so that a large one need not fit into memory.

#include <functional>
#include <string>
#include <variant>

#include "flatline/base/result.hpp"
#include "results/table.hpp"

namespace flatline::results {

/// Calls its argument with the rows of a table in order, some at a time; ends at the first problem.
using UseLot = std::function<Result<std::monostate>(const Table&)>;
using TableLots = std::function<Result<std::monostate>(const UseLot&)>;

/// The lots of a CSV file.
TableLots file_lots(const std::string& path);

/// The rows of cells.csv in lots that part no setting.
TableLots whole_settings(const TableLots& rows);

}  // namespace flatline::results
