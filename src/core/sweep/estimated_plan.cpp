#include "sweep/estimated_plan.hpp"

#include <algorithm>
#include <set>
#include <utility>

#include "base/budgets.hpp"
#include "base/evenly.hpp"
#include "rare/one_offs.hpp"
#include "rare/teams/team_estimate.hpp"
#include "sim/prices.hpp"
#include "sim/uncertainty/phases.hpp"
#include "sweep/axes.hpp"
#include "sweep/planner.hpp"
#include "sweep/work_size.hpp"

namespace flatline::sweep {
namespace {

// Rounded up to whole days, hours or minutes.
Duration rounded_up(Duration time) {
  const Duration unit = time > days(2) ? days(1) : time > hours(2) ? hours(1) : minutes(1);
  return unit * ((time.ns + unit.ns - 1) / unit.ns);
}

}  // namespace

std::optional<Duration> shorter_duration(const Plan& plan) {
  const scenario::Scenario& scenario = plan.base;
  // A scenario that sets "detection_times" keeps its duration.
  if (!scenario.down_to || !plan.not_estimable.empty() || scenario.times_all) return std::nullopt;
  const auto is_length = [](const std::string& axis) { return axis.ends_with("duration"); };
  if (std::ranges::any_of(plan.world_axes, is_length)) return std::nullopt;
  double most = 0;
  for (const WorldOutline& world : plan.worlds) most = std::max(most, world.heartbeats);
  if (most <= budget::kLongestRunHeartbeats) return std::nullopt;
  const auto enough = static_cast<std::int64_t>(static_cast<double>(scenario.duration.ns) *
                                                budget::kCutRunHeartbeats / most);
  // Faults at set times stay in the run. An axis may move them.
  Duration last{};
  for (std::size_t w = 0; w < plan.worlds.size(); ++w)
    last = std::max(last, rare::last_set_time(plan.world(w).scenario));
  const Duration shorter =
      rounded_up(std::max(Duration{enough}, last + last / 10 + nanoseconds(1)));
  // A run that was shortened once stays as it is.
  if (shorter * 2 > scenario.duration) return std::nullopt;
  return shorter;
}

bool declines_estimate(const Plan& plan) {
  return plan.planner && plan.planner->declines_estimate();
}

bool has_estimate(const Plan& plan) {
  return std::ranges::any_of(plan.worlds, [](const auto& world) { return world.estimate_ns > 0; });
}

bool counts_few_phases(const Plan& plan) {
  for (std::size_t w = 0; w < plan.worlds.size(); ++w) {
    const World world = plan.world(w);
    for (const sim::JudgedRow& row : judged_rows(world)) {
      if (sim::counts_few_phases(world.scenario, world.cells[row.setting].judged, row.state))
        return true;
    }
  }
  return false;
}

Plan with_estimate(Plan plan, const std::optional<std::string>& down_to) {
  plan.base.down_to.reset();
  plan.not_estimable.clear();
  if (!down_to) plan.judged_states.clear();
  for (std::size_t w = 0; w < plan.worlds.size(); ++w) {
    plan.worlds[w].estimate_ns = 0;
    if (down_to) plan_estimate(plan, plan.world(w).scenario, w);
  }
  plan.base.down_to = down_to;
  plan.estimates_by_itself = down_to.has_value();
  return plan;
}

Plan aimed(Plan plan) {
  constexpr std::size_t kMostWorlds = 50;
  const auto has_states = [&](std::size_t w) {
    const scenario::Scenario own = plan.world(w).scenario;
    return !rare::is_coupled(own) && sim::has_several_monitors(own.push);
  };
  plan.judged_states.clear();
  if (!has_estimate(plan) || !summary_of(plan).is_swept ||
      std::ranges::none_of(evenly(plan.worlds.size(), kMostWorlds), has_states) ||
      price_of(plan).estimate_ns <= budget::kAllStatesNs)
    return plan;
  std::set<std::string> states{""};
  for (const scenario::Target& target : plan.base.targets) {
    if (target.is_rate()) states.insert(target.state);
  }
  plan.judged_states.assign(states.begin(), states.end());
  return plan;
}

Plan with_affordable_estimate(Plan plan, const std::string& down_to) {
  // The forecast of a larger plan is always too long.
  constexpr std::size_t kMostWorlds = 300;
  // Groups that differ multiply the forecast, and must not cost a question its answer.
  constexpr double kWithGroups = 3;
  const double left_ns = budget::kOwnEstimateNs * (plan.has_groups ? kWithGroups : 1) -
                         sim::price::kEstimateOfRowNs * static_cast<double>(plan.rows);
  if (plan.worlds.size() <= kMostWorlds && left_ns > 0) {
    Plan estimated = aimed(with_estimate(plan, down_to));
    if (price_of(estimated).estimate_ns <= left_ns) return estimated;
  }
  plan.base.down_to = down_to;
  plan.estimates_by_itself = true;
  plan.not_estimable = "the estimate would take so long that it needs --down-to";
  return plan;
}

Plan shortened(Plan plan) {
  const std::optional<Duration> shorter = shorter_duration(plan);
  if (!shorter) return plan;
  for (WorldOutline& world : plan.worlds)
    world.heartbeats *= shorter->seconds() / plan.base.duration.seconds();
  plan.base.duration = *shorter;
  plan.how = [how = std::move(plan.how), shorter](const Plan& of, const WorldOutline& outline) {
    World world = how(of, outline);
    world.scenario.duration = *shorter;
    return world;
  };
  return plan;
}

}  // namespace flatline::sweep
