#pragma once
// Simulates a few settings again in a changed world, and measures them as a sweep would.

#include <algorithm>
#include <optional>
#include <string>
#include <vector>

#include "conclusion/doubts.hpp"
#include "results/consequence.hpp"
#include "sweep/estimated.hpp"
#include "sweep/measure.hpp"
#include "sweep/work_size.hpp"

namespace flatline::study {

/// For each cell, a row for each state.
using RowsOfCells = std::vector<std::vector<report::Row>>;

/// The rows of what was measured in a world. They have no cell.
RowsOfCells measured_rows(const sweep::World& world, const sweep::Measured& measured);

/// Whether no detector remembers anything, and no fault strikes a monitor.
bool is_memoryless_in(const sweep::World& world);

/// Takes out the one-off faults, and shortens the run as far as the targets allow.
void prepare_rerun(sweep::World& world, const Judging& judging);

/// Asks only on which side of each limit a rate lies. The limits count with `share` of their value.
std::vector<sweep::WantedRate> wanted_for(const Judging& judging,
                                          const scenario::Scenario& scenario, double share = 1);

struct RerunResult {
  RowsOfCells cells;
  bool is_estimate_skipped = false;  ///< All cells miss a time limit, so rates are only counted.
};

/// When a team gets crash experiments, if a target limits the time. A verdict needs only one miss.
enum class WhenTimed : std::uint8_t { first, if_quiet, always };

/// Estimates the `wanted` rates if the scenario has "down_to". Returns nothing if that is
/// impossible, or if it takes more work than the effort allows.
std::optional<RerunResult> rerun(const sweep::World& world,
                                 const std::vector<sweep::WantedRate>& wanted, Effort effort,
                                 const Judging& judging = {}, WhenTimed times = WhenTimed::first);

/// Picks among the rows of one setting. An empty `state` means the state that a cluster acts on.
template <typename Row, typename StateOf>
const Row& row_in_state(const std::vector<Row>& rows, const std::string& state, StateOf state_of) {
  std::vector<std::string> states(rows.size());
  std::transform(rows.begin(), rows.end(), states.begin(), state_of);
  return rows[results::decisive_state(states, state).value_or(0)];
}
inline const report::Row& row_in_state(const std::vector<report::Row>& rows,
                                       const std::string& state) {
  return row_in_state(rows, state, [](const report::Row& row) { return row.state; });
}

}  // namespace flatline::study
