#include "loading/question_plan.hpp"

#include <algorithm>
#include <cmath>

#include "base/evenly.hpp"
#include "base/failure.hpp"
#include "base/months.hpp"
#include "base/rates.hpp"
#include "base/text.hpp"
#include "loading/costs.hpp"
#include "scenario/node_sample.hpp"
#include "scenario/target_words.hpp"
#include "sim/external/programs.hpp"
#include "sweep/axes.hpp"
#include "sweep/estimated_plan.hpp"

namespace flatline::loading {

// Of several conditions, the largest cluster decides. The entries of a system make one cluster.
std::string depth_for(const sweep::Plan& plan, const std::vector<scenario::Target>& targets) {
  constexpr std::size_t kMostWorlds = 200;
  std::size_t nodes = 1;
  if (std::ranges::any_of(targets, &scenario::Target::of_cluster)) {
    for (const std::size_t w : evenly(plan.worlds.size(), kMostWorlds))
      nodes = std::max(nodes, watched_in_all(plan.world(w).scenario));
    if (const results::WatchEntries& entries = summary_of(plan).entries; entries.is_system)
      nodes *= entries.all.size();
  }
  double monthly = HUGE_VAL;
  for (const scenario::Target& target : targets) {
    if (target.is_rate()) monthly = std::min(monthly, target.most * monthly_per(target, nodes));
  }
  if (plan.base.costs && summary_of(plan).is_swept)
    monthly = std::min(monthly, negligible_alarms(plan.world(0).scenario, *plan.base.costs));
  return format_depth(monthly * kOnceAMonth);
}

sweep::Plan with_needed_estimate(sweep::Plan plan) {
  const scenario::Scenario& given = plan.base;
  if (given.costs && summary_of(plan).is_swept) require_costs_fit(plan, *given.costs);
  if (given.down_to) return aimed(std::move(plan));
  if (declines_estimate(plan) || sim::has_program(given) || given.evidence) return plan;
  const bool is_needed = summary_of(plan).is_swept ||
                         std::ranges::any_of(given.targets, &scenario::Target::is_rate) ||
                         counts_few_phases(plan);
  if (!is_needed) return plan;
  const std::string depth = depth_for(plan, given.targets);
  return with_affordable_estimate(std::move(plan), depth);
}

sweep::Plan plan_for(LoadedScenario& loaded, bool axes) {
  sweep::Plan plan = plan_of(loaded, axes);
  const std::optional<Duration> shorter = shorter_duration(plan);
  if (!shorter) return with_needed_estimate(std::move(plan));
  loaded.document = value_or_fail(
      loaded.document.with("/duration", format_duration(*shorter), "--down-to"), kFailed);
  loaded.scenario.duration = *shorter;
  return with_needed_estimate(plan_of(loaded, axes));
}

}  // namespace flatline::loading
