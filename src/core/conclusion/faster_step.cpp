// The step proposes the very axes that were simulated here, so its sweep has the same rows.
#include "conclusion/faster_step.hpp"

#include <algorithm>
#include <cmath>

#include "base/text.hpp"
#include "conclusion/decision.hpp"
#include "conclusion/findings.hpp"
#include "report/choice/choosing.hpp"
#include "report/text/grid_words.hpp"
#include "study/add_ons.hpp"
#include "study/failure.hpp"
#include "study/question_plan.hpp"
#include "study/starter_grid.hpp"
#include "sweep/cells_in_memory.hpp"
#include "sweep/work_size.hpp"

namespace flatline::study {
namespace {

std::string axis_of(const std::string& name, Times times) {
  std::ranges::sort(times);
  times.erase(std::unique(times.begin(), times.end()), times.end());
  std::string out = name;
  for (const Duration time : times) out += (out == name ? "=" : ",") + format_duration(time);
  return out;
}

// Intervals of which several fit into the limit, and waits that end before it.
std::vector<std::string> faster_axes(const scenario::Document& document, Duration within,
                                     const std::vector<scenario::Target>& targets) {
  std::vector<std::string> axes;
  if (const std::optional<TimeAxis> wait = other_wait(document, targets))
    axes.push_back(axis_of(wait->name, wait->values));
  if (document.places("interval"))
    axes.push_back(axis_of("interval", {round_near(within / 12), round_near(within / 5)}));
  if (document.places("timeout"))
    axes.push_back(axis_of("timeout", {round_near(within * 2 / 5), just_below(within * 3 / 4),
                                       just_below(within * 96 / 100)}));
  return axes;
}

std::optional<report::NextStep> faster_step(const FolderTable& table, const Judging& judging,
                                            Duration within, const Effort& effort) {
  constexpr double kMostWorkNs = 3e10;
  const std::string path = table.folder + "/scenario.json";
  Overrides overrides;
  overrides.axes = faster_axes(add_on::load(path, {}).document, within, judging.targets);
  if (overrides.axes.empty()) return std::nullopt;
  LoadedScenario loaded = add_on::load(path, overrides);
  loaded.scenario.targets = judging.targets;
  const sweep::Plan plan = plan_for(loaded, true);
  const sweep::Price price = price_of(plan);
  double work_ns = price.estimate_ns + price.crashes_ns;
  for (std::size_t w = 0; w < plan.worlds.size() && work_ns <= kMostWorkNs; ++w)
    work_ns += sweep::count_ns(plan.world(w));
  if (work_ns > kMostWorkNs) return std::nullopt;
  const auto cells =
      sweep::cells_in_memory(plan, {sweep::suitable_engine(plan), effort.jobs, effort.stop, {}});
  if (!cells) return std::nullopt;
  const report::Conclusion c =
      conclude(plan, [&](const report::UseLot& use) { return use(*cells); }, judging,
               {effort.jobs, effort.stop, {}, false, false});
  if (c.choice.ground != report::Ground::met) return std::nullopt;
  report::NextStep step{report::NextStep::Kind::faster_values, {}};
  for (const std::string& axis : overrides.axes) step.add.insert(step.add.end(), {"--axis", axis});
  step.setting = name_in_sentence(c.grid, c.choice.best.value());
  return step;
}

}  // namespace

void add_faster_step(report::Conclusion& c, const FolderTable& table, const Judging& judging,
                     const Effort& effort) {
  const std::optional<Duration> within = time_limit_of(judging.targets);
  const auto is_in_time = [&](const report::GridPoint& point) {
    const bool is_too_slow = point.verdict.standing == report::Standing::missed &&
                             !c.asked.limits[point.verdict.limit].is_rate();
    return (point.is_fast_enough && !is_too_slow) || !point.time.has_mean();
  };
  // A shorter interval also helps where scattered losses make the false alarms.
  const auto suffers_from_loss = [&] {
    const report::GridPoint& best = *c.choice.best;
    return c.choice.ground == report::Ground::nearest && best.cause_share > 0.5 &&
           c.grid.table.causes[best.cause] == name_of(qos::Cause::loss);
  };
  // A product has names and units of its own, and `tune` knows which values it takes.
  if (!within || !c.choice.best || c.unlisted() || c.grid.facts.is_run || c.asked.survives ||
      !judging.can_estimate || table.input.source.earlier ||
      (std::ranges::any_of(c.grid.points, is_in_time) && !suffers_from_loss()))
    return;
  const auto step = find_once(effort, &Findings::faster, [&]() -> std::optional<report::NextStep> {
    try {
      return faster_step(table, judging, *within, effort);
    } catch (const Failure&) {
      return std::nullopt;  // These values do not go with the scenario, such as with its "where".
    }
  });
  if (step) c.next = step;
}

}  // namespace flatline::study
