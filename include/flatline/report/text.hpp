#pragma once
// Results as a table for people.

#include <cstdint>
#include <functional>
#include <string>
#include <string_view>
#include <variant>

#include "flatline/base/result.hpp"
#include "flatline/results/table.hpp"

namespace flatline::report {

enum class TableStyle { plain, markdown };

/// The rows of cells.csv as an aligned table with a heading, one row a line: how the row stands to
/// the targets (if it was judged), detector label, the setting (only what varies; the column is
/// left out if nothing does), state, after what time a crash is noticed (mean with its 95 %
/// interval, and p99), false alarms per node and month (with their interval, or "none seen, <
/// bound") and per week in the cluster (if more than one node is watched), how long one lasts, how
/// many were seen, query accuracy P_A and messages per second. Times carry their unit. Plain text
/// without colour, or the same as Markdown; every line ends in '\n'. Fails if `table` is not one of
/// cells.csv.
Result<std::string> text_table(const results::Table& table, TableStyle style = TableStyle::plain);

/// Calls its argument with the rows of a table in order, some at a time; ends at the first problem.
using UseLot = std::function<Result<std::monostate>(const results::Table&)>;
using TableLots = std::function<Result<std::monostate>(const UseLot&)>;

/// The lots of a CSV file.
TableLots file_lots(const std::string& path);

/// The rows of cells.csv in lots that part no setting.
TableLots whole_settings(const TableLots& rows);

/// text_table() for a table that is too large for memory: goes through the rows up to three times
/// and hands each piece of text to print().
Result<std::monostate> print_text_table(const TableLots& lots,
                                        const std::function<void(std::string_view)>& print,
                                        TableStyle style = TableStyle::plain);

/// Whether these rows of cells.csv tell of several monitors of a node. Then the rates of some
/// states count pairs and not nodes.
bool has_pairs_and_nodes(const results::Table& lot);
inline constexpr std::string_view kPairsAndNodes =
    "In the states suspected and dead, \"per node\" means one node as one of its monitors sees it. "
    "The cluster's rate adds up all such pairs.";

/// What has happened when a row's state is reached, in a few words.
std::string state_in_words(std::string_view state);

/// "1 shard", "1,200 shards".
std::string plural(std::uint64_t count, const std::string& thing);

/// What a cause of false alarms is called, of the column mistakes_by_CAUSE: "stalls of the
/// monitor".
std::string cause_in_words(std::string_view cause);

/// What sets a row apart from the others of its table: "phi_normal with threshold 8". REQUIRES:
/// `row` holds that one alone, with the columns of the table.
Result<std::string> name_of_row(const TableLots& lots, const results::Table& row);

}  // namespace flatline::report
