#pragma once
// Examines how far a recommended setting depends on the assumed fault rates.

#include <atomic>
#include <functional>
#include <string>
#include <vector>

#include "conclusion/judging.hpp"
#include "report/choice/conclusion.hpp"
#include "report/choice/grid_gap.hpp"
#include "study/input_file.hpp"
#include "sweep/plan.hpp"

namespace flatline::study {

struct Findings;

struct Effort {
  unsigned jobs = 1;                        ///< Threads. The result does not depend on them.
  const std::atomic<bool>* stop = nullptr;  ///< Once it is set, the result is incomplete.
  /// Gets the share of the work that is done, from one thread at a time. May be empty.
  std::function<void(double)> on_progress = {};
  bool has_margins = true;
  bool has_details = true;       ///< Otherwise the choice, its groups and incidents suffice.
  Findings* findings = nullptr;  ///< Caches the further simulations. May be null.
  /// The work after which the estimate of a further simulation is given up.
  double rerun_ns = 1.5e10;
  /// If false, a rate that lies close to its limit stays undecided, which saves most of the work.
  bool decides_close_rates = true;
  double* budget_ns =
      nullptr;  ///< What the remarks have left. Each rerun draws on it. May be null.
};

/// About how many nanoseconds of a core with 2 GHz each step of a conclusion will take. The choice
/// is not known yet, so a setting from the middle of the plan stands in for it.
struct PlannedConclusion {
  double choice = 0;   ///< Its headroom, its groups and its incidents.
  double curves = 0;   ///< Its curves, and the values that are not listed.
  double margins = 0;  ///< Its margins, and the faint line of its headroom.

  [[nodiscard]] double all() const { return choice + curves + margins; }
};
PlannedConclusion planned_conclusion(const sweep::Plan& plan, bool has_margins);

/// Adds the doubts to a conclusion whose rows come from `plan`. Their simulations share one budget.
/// The margins come first, and leave a fixed part for the faint line of a worse world.
/// `on_screen` may be called early, once only the page needs more.
void add_doubts(
    report::Conclusion& conclusion, const sweep::Plan& plan, const Judging& judging,
    const Effort& effort, const std::function<void()>& on_screen = [] {});

/// How much worse each fault may be before the choice misses its targets, tightest first.
/// `worlds`: one for each condition, with the choice as its only cell. The effort must have a
/// budget. REQUIRES: the choice meets the targets of `judging`, and there are some.
std::vector<report::Margin> margins_of(const report::Conclusion& conclusion,
                                       std::vector<sweep::World> worlds, const Judging& judging,
                                       const Effort& effort);

}  // namespace flatline::study
