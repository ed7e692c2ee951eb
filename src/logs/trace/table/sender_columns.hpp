#pragma once
// Signs that a column of a table names the senders.

#include "trace/table/columns.hpp"

namespace flatline::trace {

/// Whether nearly all differ in their digits alone, as worker-17 and worker-18 do.
bool are_numbered_names(const std::vector<std::string_view>& names);
/// Whether the column holds two or more IPv4 addresses, and nothing else.
bool holds_addresses(const Contents& column);
/// Whether the values of the column repeat, and take turns. Numbers count only under a name such as
/// "monitor_id".
bool tells_senders_apart(const Columns& all, std::size_t column);

}  // namespace flatline::trace
