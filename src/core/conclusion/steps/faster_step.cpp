// The step proposes the very axes that were simulated here, so its sweep has the same rows.
#include "conclusion/steps/faster_step.hpp"

#include <algorithm>
#include <cmath>

#include "base/budgets.hpp"
#include "base/failure.hpp"
#include "base/text.hpp"
#include "conclusion/choice/choosing.hpp"
#include "conclusion/choice/decide.hpp"
#include "conclusion/steps/next_step.hpp"
#include "conclusion/trials/findings.hpp"
#include "init/starter_grid.hpp"
#include "loading/add_ons.hpp"
#include "loading/question_plan.hpp"
#include "sweep/rows_in_memory.hpp"
#include "sweep/work_size.hpp"

namespace flatline::conclusion {
namespace {

std::string axis_of(const std::string& name, init::Times times) {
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
  if (const std::optional<init::TimeAxis> wait = init::other_wait(document, targets))
    axes.push_back(axis_of(wait->name, wait->values));
  if (document.places("interval"))
    axes.push_back(
        axis_of("interval", {init::round_near(within / 12), init::round_near(within / 5)}));
  if (document.places("timeout"))
    axes.push_back(
        axis_of("timeout", {init::round_near(within * 2 / 5), init::just_below(within * 3 / 4),
                            init::just_below(within * 96 / 100)}));
  return axes;
}

std::optional<NextStep> sweep_faster(const MeasuredTable& table, Question question, Duration within,
                                     const sweep::Control& control) {
  const std::string path = table.folder + "/scenario.json";
  loading::Overrides overrides;
  overrides.axes = faster_axes(loading::add_on::load(path, {}).document, within, question.targets);
  if (overrides.axes.empty()) return std::nullopt;
  loading::LoadedScenario loaded = loading::add_on::load(path, overrides);
  loaded.scenario.targets = question.targets;
  const sweep::Plan plan = plan_for(loaded, true);
  const sweep::Price price = price_of(plan);
  double work_ns = price.estimate_ns + price.crashes_ns;
  for (std::size_t w = 0; w < plan.worlds.size() && work_ns <= budget::kFasterStepNs; ++w)
    work_ns += sweep::count_ns(plan.world(w));
  if (work_ns > budget::kFasterStepNs) return std::nullopt;
  auto rows = rows_in_memory(plan, {control.silent(), suitable_engine(plan)});
  if (!rows) return std::nullopt;
  const MeasuredTable faster = table_of_rows(plan, *std::move(rows));
  question = for_table(std::move(question), faster);
  question.depth = Depth::choice;
  Findings own;
  const Decision c =
      decide(faster, value_or_fail(read_grid(faster, asked_by(question)), kInputOutput), question,
             own, control.silent());
  if (c.choice.ground != Ground::met) return std::nullopt;
  NextStep step{NextStep::Kind::faster_values, {}};
  for (const std::string& axis : overrides.axes) step.add.insert(step.add.end(), {"--axis", axis});
  step.setting = name_in_sentence(c.grid, c.choice.best.value());
  return step;
}

}  // namespace

std::optional<NextStep> faster_step(const Conclusion& c, const Question& question,
                                    Findings& findings, const sweep::Control& control) {
  const MeasuredTable& table = c.input;
  const std::optional<Duration> within = init::time_limit_of(question.targets);
  const auto is_in_time = [&](const MeasuredSetting& point) {
    const bool is_too_slow =
        point.judged.verdict == Verdict::missed && !c.asked.limits[point.judged.target].is_rate();
    return (point.is_fast_enough && !is_too_slow) || !point.time.has_mean();
  };
  // A shorter interval also helps where scattered losses make the false alarms.
  const auto suffers_from_loss = [&] {
    const MeasuredSetting& best = *c.choice.best;
    return c.choice.ground == Ground::nearest && best.cause_share > 0.5 &&
           c.grid.table.causes[best.cause] == name_of(qos::Cause::loss);
  };
  // A product has names and units of its own, and `tune` knows which values it takes.
  if (!within || !c.choice.best || c.unlisted() || c.grid.facts.is_run || c.input.survives ||
      !question.can_estimate || table.source.earlier ||
      (std::ranges::any_of(c.grid.points, is_in_time) && !suffers_from_loss()))
    return std::nullopt;
  std::optional<NextStep> step = find_once(findings.faster, [&]() -> std::optional<NextStep> {
    try {
      return sweep_faster(table, question, *within, control);
    } catch (const Failure&) {
      return std::nullopt;  // These values do not go with the scenario, such as with its "where".
    }
  });
  if (step) step->out = next_out_of(table);
  return step;
}

}  // namespace flatline::conclusion
