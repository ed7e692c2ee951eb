#pragma once
// Simulates a few settings again in a changed world, and measures them as a sweep would.

#include <algorithm>
#include <atomic>
#include <optional>
#include <string>
#include <vector>

#include "conclusion/doubts.hpp"
#include "sweep/estimated.hpp"

namespace flatline::study {

struct RerunBudget {
  const std::atomic<bool>* stop = nullptr;
  sweep::Cores* cores = nullptr;  ///< For the estimate. Null: it takes `jobs` threads.
  int steps = 0;                  ///< The calls of rare::GoOn after which an estimate is given up.
  unsigned jobs = 1;
};

/// For reruns that come one after the other. An easy estimate takes about 40 steps.
inline RerunBudget budget_of(const Effort& effort) {
  constexpr int kSteps = 3000;
  return {effort.stop, nullptr, kSteps, std::max(1U, effort.jobs)};
}

/// For each cell, a row for each state.
using RowsOfCells = std::vector<std::vector<report::Row>>;

/// Whether no detector remembers anything, and no fault strikes a monitor.
bool is_plain_in(const sweep::World& world);
/// About how many nanoseconds of a core with 2 GHz the ordinary run takes.
double ordinary_ns(const sweep::World& world);

/// Takes out the one-off faults, makes ties late, and shortens the run as far as the targets allow.
void prepare_rerun(sweep::World& world, const Judging& judging);

/// Asks only on which side of each limit a rate lies. The limits count with `share` of their value.
std::vector<sweep::WantedRate> wanted_for(const Judging& judging,
                                          const scenario::Scenario& scenario, double share = 1);

bool fails_a_time_limit(const std::vector<report::Row>& rows, const Judging& judging);

/// If the scenario has "down_to", the `wanted` rates are estimated. Empty if that is impossible, or
/// if the budget ends. If all cells fail a time limit of `judging`, their rates are only counted.
std::optional<RowsOfCells> rerun(const sweep::World& world,
                                 const std::vector<sweep::WantedRate>& wanted, RerunBudget budget,
                                 const Judging& judging = {});

/// An empty `state` is the one that a cluster acts on.
const report::Row& row_in_state(const std::vector<report::Row>& rows, const std::string& state);

}  // namespace flatline::study
