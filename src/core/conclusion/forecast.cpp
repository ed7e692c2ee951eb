#include "conclusion/forecast.hpp"

#include <algorithm>

#include "base/budgets.hpp"
#include "conclusion/caveats/prober.hpp"
#include "conclusion/caveats/worse_worlds.hpp"
#include "conclusion/trials/headroom.hpp"
#include "conclusion/trials/node_groups.hpp"
#include "conclusion/trials/rerun.hpp"
#include "sim/prices.hpp"
#include "sweep/axes.hpp"
#include "sweep/estimated_plan.hpp"
#include "sweep/work_size.hpp"

namespace flatline::conclusion {
namespace {

// The expected cost of simulating one setting under all conditions.
double planned_probe_ns(const sweep::Plan& plan, const sweep::World& world) {
  std::size_t conditions = 1;
  for (const sweep::PlacedAxis& axis : sweep::axes_of(plan))
    conditions *= axis.is_setting ? 1 : axis.axis.values.size();
  const bool may_prove = !plan.base.targets.empty() || (has_estimate(plan) && plan.cells > 1);
  if (!may_prove || conditions > kMostConditionsOfMargins || is_too_costly(world)) return 0;
  return static_cast<double>(conditions) * probe_ns(world, {.targets = plan.base.targets});
}

}  // namespace

PlannedConclusion planned_conclusion(const sweep::Plan& plan, bool has_margins) {
  // These factors are rough. bench/tail.py shows how far the forecast is off.
  constexpr double kProbesOfMargin = 1.5, kFailures = 4, kPasses = 2, kProbesOfValue = 3;
  constexpr double kCurvesInEstimates = 0.8;
  const sweep::World world = middle_setting(plan);
  const scenario::Scenario& scenario = world.scenario;
  const double probe = planned_probe_ns(plan, world);
  const auto stresses =
      static_cast<double>(plan.base.headroom ? count_stresses(world, with_usual_limit({})) : 0);
  PlannedConclusion out;
  out.choice = probe * (static_cast<double>(unlike_groups(scenario).size()) +
                        (stresses > 0 ? kFailures + kPasses * stresses : 0));
  if (are_pairs_independent(scenario)) {
    if (!scenario.world.faults.random_partitions.empty())
      out.choice += sim::price::kIncidentsOfChoiceNs;
    out.curves = kProbesOfValue * (1 + stresses) * probe +
                 (has_estimate(plan) ? kCurvesInEstimates * price_of(plan).estimate_ns
                                     : sweep::expected_ns(plan));
  }
  const double budget =
      probe > 0 && has_margins ? budget::kMarginsOfCaveats * side_budget_ns(plan) : 0;
  const auto margins = static_cast<double>(worsenings_of(scenario).size());
  out.margins = (2 * probe > budget ? 0 : std::min(budget, kProbesOfMargin * margins * probe)) +
                (stresses > 0 ? probe : 0);
  return out;
}

}  // namespace flatline::conclusion
