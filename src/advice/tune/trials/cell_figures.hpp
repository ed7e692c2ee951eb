#pragma once
// Simulates plans by the code of `sweep`, and reads the figures of settings from its tables.

#include <vector>

#include "results/rows.hpp"
#include "sweep/estimated.hpp"
#include "tune/trials/trial.hpp"

namespace flatline::study {

/// Throws Failure(kInterrupted).
results::Rows rows_of_plan(const sweep::Plan& plan, const TrialOptions& options,
                           const std::vector<sweep::WantedRate>& wanted = {});

/// The figures of each cell of such a table. Throws Failure(kInvalid) if no cell has the state that
/// a target names.
std::vector<Figures> figures_in(results::Rows table, const sweep::Plan& plan,
                                const TrialOptions& options);

/// The worst figures of a setting, from those under each condition of its setup. The entries of one
/// system add up for a limit per cluster.
Figures under_all_conditions(const ClusterSetup& setup, const std::vector<Figures>& each,
                             const TrialOptions& options);

/// The figures of each cell of these worlds, with estimated rates. Throws Failure.
std::vector<Figures> estimated_figures(std::vector<sweep::World> worlds,
                                       const TrialOptions& options,
                                       const std::vector<sweep::WantedRate>& wanted);

/// The counted figures of each cell of each group of worlds. The worlds of a group are hosts of one
/// network: they have the same cells, and their runs add up. Throws Failure.
std::vector<Figures> counted_figures(const std::vector<std::vector<sweep::World>>& groups,
                                     const TrialOptions& options);

}  // namespace flatline::study
