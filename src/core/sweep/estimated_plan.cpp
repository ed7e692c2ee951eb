// Adapts a plan to estimated rates ("down_to"), where a shorter run gives the detection times.
#include "sweep/estimated_plan.hpp"

#include <algorithm>
#include <utility>

#include "flatline/rare/estimate.hpp"
#include "flatline/rare/one_offs.hpp"
#include "flatline/scenario/node.hpp"
#include "sim/external/programs.hpp"
#include "sweep/planner.hpp"

namespace flatline::sweep {
namespace {

// Heartbeats of one world. Only the search for rare false alarms needs more than kFarTooMany.
// kEnoughHeartbeats give detection times to the third digit.
constexpr double kFarTooMany = 1e9, kEnoughHeartbeats = 2.5e7;

// Rounded up to whole days, hours or minutes.
Duration rounded_up(Duration time) {
  const Duration unit = time > days(2) ? days(1) : time > hours(2) ? hours(1) : minutes(1);
  return unit * ((time.ns + unit.ns - 1) / unit.ns);
}

}  // namespace

std::optional<Duration> shorter_duration(const Plan& plan) {
  const scenario::Scenario& scenario = plan.base;
  // A scenario that sets "detection_times" keeps its duration.
  if (!scenario.down_to || scenario.times_all) return std::nullopt;
  const auto is_length = [](const std::string& axis) { return axis.ends_with("duration"); };
  if (std::ranges::any_of(plan.world_axes, is_length)) return std::nullopt;
  double most = 0;
  for (const WorldOutline& world : plan.worlds) most = std::max(most, world.heartbeats);
  if (most <= kFarTooMany) return std::nullopt;
  const auto enough = static_cast<std::int64_t>(static_cast<double>(scenario.duration.ns) *
                                                kEnoughHeartbeats / most);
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
  return !plan.base.down_to && plan.planner &&
         plan.planner->document().root().find("down_to") != nullptr;
}

bool may_estimate_by_itself(const Plan& plan) {
  // The forecast of a larger plan is always too long.
  constexpr std::size_t kMostWorlds = 300, kMostRows = 15'000;
  return !plan.base.down_to && !declines_estimate(plan) && !sim::has_program(plan.base) &&
         plan.worlds.size() <= kMostWorlds && plan.rows <= kMostRows;
}

std::optional<Plan> with_estimate(Plan plan, const std::string& down_to, bool may_shorten) {
  if (!plan.not_estimable.empty()) return std::nullopt;
  for (std::size_t w = 0; w < plan.worlds.size(); ++w) {
    const scenario::Scenario scenario = plan.world(w).scenario;
    if (!rare::obstacle_in(scenario).empty()) return std::nullopt;
    plan.worlds[w].estimate_ns = rare::expected_ns(scenario, plan.worlds[w].cells);
  }
  plan.base.down_to = down_to;
  const std::optional<Duration> shorter = may_shorten ? shorter_duration(plan) : std::nullopt;
  if (shorter) {
    for (WorldOutline& world : plan.worlds)
      world.heartbeats *= shorter->seconds() / plan.base.duration.seconds();
    plan.base.duration = *shorter;
  }
  plan.how = [how = std::move(plan.how), down_to, shorter](const Plan& of,
                                                           const WorldOutline& outline) {
    World world = how(of, outline);
    world.scenario.down_to = down_to;
    if (shorter) world.scenario.duration = *shorter;
    return world;
  };
  return plan;
}

}  // namespace flatline::sweep
