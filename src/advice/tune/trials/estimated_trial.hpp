#pragma once
// Evaluates settings for `tune` whose false alarms are too rare to count. It estimates their rates
// by importance sampling (the module `rare`), as a sweep with --down-to does.

#include <cstdint>
#include <string>
#include <vector>

#include "flatline/results/table.hpp"
#include "report/input/facts.hpp"
#include "sweep/estimated.hpp"
#include "tune/trials/trial.hpp"

namespace flatline::study {

/// The "down_to" that can prove a limit of so many false alarms per node and month.
std::string depth_for(double monthly);

/// Whether the options ask for the estimate, and it serves every world of the site. It never serves
/// a product whose members gossip or act on their verdicts.
bool can_estimate(const Site& site, const TrialOptions& options);

/// The scenario's own warm-up, or else the one that the world's cells need.
Duration warm_up_for_cells(const sweep::World& world);

/// cells.csv of a plan. Throws Failure(kInterrupted).
results::Table cells_of(sweep::Plan plan, const TrialOptions& options,
                        const std::vector<sweep::WantedRate>& wanted);

/// The figures of each cell of such a table. Throws Failure(kInvalid) if no cell has the state that
/// a target names. With `facts`, ties count as in the conclusion that they come from.
std::vector<Figures> figures_in(const results::Table& cells, const TrialOptions& options,
                                const report::Facts* facts = nullptr);

/// Whether the estimate gives only an upper bound for each rate.
bool is_too_rare(const Figures& figures, const TrialOptions& options);

/// Whether another estimate of this setting is cheap, and narrows its interval.
bool is_worth_pooling(const Figures& figures);

/// Adds an independent estimate of the same setting, if that is worth it.
void pool(Figures& known, Figures next, const TrialOptions& options);

/// try_out() with the estimate. REQUIRES: options.grid has all settings, or else can_estimate()
/// each site.
std::vector<std::vector<Figures>> estimate_lines(const std::vector<Site>& sites,
                                                 const std::vector<Line>& lines,
                                                 std::uint64_t number, const TrialOptions& options);

}  // namespace flatline::study
