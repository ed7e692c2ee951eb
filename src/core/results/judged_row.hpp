// Finds the row by which a setting of a results table is judged.
#pragma once

#include <algorithm>
#include <span>

#include "results/consequence.hpp"
#include "results/rows.hpp"

namespace flatline::results {

/// The place of the state `asked` among the rows of one setting. Without a state, that is the row
/// that counts in the table's edition.
inline std::optional<std::size_t> judged_row(std::span<const Row> rows, std::string_view asked) {
  std::vector<std::string> states;
  for (const Row& row : rows) {
    if (asked.empty() && row.counts) return states.size();
    states.push_back(row.state);
  }
  return judged_state(states, asked);
}

/// The state that counts in a whole table, which may mix protocols. REQUIRES: it has rows.
inline std::string usual_state(const Rows& table) {
  const auto first = std::ranges::find_if(table.rows, &Row::counts);
  const auto agrees = [&](const Row& row) { return !row.counts || row.state == first->state; };
  if (first != table.rows.end() && std::ranges::all_of(table.rows, agrees)) return first->state;
  return table.states[judged_state(table.states).value_or(0)];
}

}  // namespace flatline::results
