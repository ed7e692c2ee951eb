#pragma once
// Results as a table for people.

#include <cstdint>
#include <functional>
#include <string>
#include <string_view>
#include <variant>

#include "flatline/base/result.hpp"
#include "results/row_batches.hpp"
#include "results/table.hpp"

namespace flatline::report {

enum class TableStyle { plain, markdown };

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

}  // namespace flatline::report
