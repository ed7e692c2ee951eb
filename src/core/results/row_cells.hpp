#pragma once
// A row as the cells of cells.csv that follow its parameters.

#include <string>
#include <vector>

#include "results/rows.hpp"
#include "results/table.hpp"

namespace flatline::results {

/// The columns that only some tables have.
struct RowLayout {
  bool has_groups = false;
  bool has_estimate = false;
  bool has_one_offs = false;
};

/// The names of Row::causes in a row of today: "loss", "sender_stall".
std::vector<std::string> cause_names();

/// Both add to the end, in the same order.
void add_columns(const RowLayout& layout, std::vector<std::string>& columns);
void add_cells(const RowLayout& layout, const Row& row, std::vector<Cell>& cells);

/// Takes the measures of a row from a list in the order of qos::measures().
void set_measures(const std::vector<qos::Estimate>& measures, Row& row);

/// The same for the run without one-off faults.
Row::Recurring recurring_of(const std::vector<qos::Estimate>& measures, double one_off_mistakes);

/// Rounds the figures to the ten digits of cells.csv. A row in memory then gets the verdict that it
/// would get in a folder.
void round_as_stored(Row& row);

/// The rows as a table that read_rows() takes, for a cache.
Table table_of(const Rows& rows);

}  // namespace flatline::results
