// Adds the caveats ("doubts") to a choice: which faults are still the examples of `init`, and how
// much worse each fault may get. Also forecasts the cost of that work.
#include "conclusion/doubts.hpp"

#include <algorithm>
#include <cmath>
#include <functional>
#include <utility>

#include "base/evenly.hpp"
#include "conclusion/findings.hpp"
#include "conclusion/grid_robustness.hpp"
#include "conclusion/headroom.hpp"
#include "conclusion/next_step.hpp"
#include "conclusion/node_groups.hpp"
#include "conclusion/prober.hpp"
#include "conclusion/worsening.hpp"
#include "detect/program.hpp"
#include "sweep/axes.hpp"
#include "sweep/estimated_plan.hpp"
#include "sweep/work_size.hpp"

namespace flatline::study {
namespace {

// Each trial of a margin simulates every condition.
constexpr std::size_t kMostConditions = 4;
// The part of the budget for side questions that the margins get. The faint line gets the rest.
constexpr double kShareOfMargins = 0.8, kLeastForOthersNs = 2e9;

// The worlds of the chosen setting, each with that setting as its only cell. Of many conditions
// only some are taken, and the worst comes first. Empty if the plan lacks one of the cells.
std::vector<sweep::World> worlds_of_choice(const report::Conclusion& c, const sweep::Plan& plan) {
  std::vector<const report::GridPoint*> all, points;
  for (const report::GridPoint& point : c.grid.points) {
    if (report::is_same_setting(c.grid, point, *c.choice.best)) all.push_back(&point);
  }
  // Axes mostly ascend, so of two conditions with the same bound the later one is worse.
  for (const std::size_t i : evenly(all.size(), kMostConditions))
    points.insert(points.begin(), all[i]);
  std::ranges::stable_sort(points, std::greater(), [](const report::GridPoint* point) {
    return std::fmax(point->rate.hi, 0);
  });
  std::vector<sweep::World> worlds;
  for (const report::GridPoint* point : points) {
    if (static_cast<std::size_t>(point->cell) >= plan.cells) return {};
    worlds.push_back(sweep::world_of_cell(plan, static_cast<std::size_t>(point->cell)));
  }
  return worlds;
}

// A fault that an axis varies is no longer an example.
void add_examples(const std::vector<sweep::World>& worlds, report::Doubts& doubts) {
  doubts.examples = examples_in(worlds.front().scenario);
  for (std::size_t w = 1; w < worlds.size(); ++w) {
    const std::vector<std::string> own = examples_in(worlds[w].scenario);
    std::erase_if(doubts.examples,
                  [&](const std::string& name) { return !std::ranges::contains(own, name); });
  }
  constexpr std::size_t kAllExamples = 3;
  const std::vector<Worsening> all = worsenings_of(worlds.front().scenario);
  const auto is_example = [&](const Worsening& one) {
    // Every scenario has crashes, so they are no sign of the user's own faults.
    return one.aspect != report::Margin::Aspect::rate ||
           std::ranges::contains(doubts.examples, one.name) ||
           std::ranges::contains(one.causes, qos::Cause::restart);
  };
  doubts.has_only_examples =
      doubts.examples.size() == kAllExamples && std::ranges::all_of(all, is_example);
}

// Without an estimate, a trial of a team costs as much as its whole row did. So does that of a
// program, which a results folder must not start anyway.
bool is_too_costly(const sweep::World& world) {
  return (world.scenario.team && !world.scenario.down_to) ||
         detect::is_program(*world.cells.front().judged.info);
}

sweep::World middle_setting(const sweep::Plan& plan) {
  const sweep::WorldOutline& middle = plan.worlds[plan.worlds.size() / 2];
  return sweep::world_of_cell(plan, middle.first_cell + middle.cells / 3);
}

// The expected cost of simulating one setting under all conditions.
double planned_probe_ns(const sweep::Plan& plan, const sweep::World& world) {
  std::size_t conditions = 1;
  for (const sweep::PlacedAxis& axis : sweep::axes_of(plan))
    conditions *= axis.is_setting ? 1 : axis.axis.values.size();
  const bool may_prove = !plan.base.targets.empty() || (has_estimate(plan) && plan.cells > 1);
  if (!may_prove || conditions > kMostConditions || is_too_costly(world)) return 0;
  Judging judging;
  judging.targets = plan.base.targets;
  return static_cast<double>(conditions) * Prober({world}, judging, 1, {}).planned_ns();
}

// The user waits for the choice. Margins and the faint line only add remarks, so they share half of
// the estimate's work. After a small estimate they get what a few trials of each margin need.
double side_budget_ns(const sweep::Plan& plan) {
  constexpr double kOfMarginNs = 8e8;
  const auto margins = static_cast<double>(worsenings_of(middle_setting(plan).scenario).size());
  return std::max(kOfMarginNs * margins, price_of(plan).estimate_ns / 2);
}

}  // namespace

PlannedConclusion planned_conclusion(const sweep::Plan& plan, bool has_margins) {
  // These factors are rough. bench/tail.py shows how far the forecast is off.
  constexpr double kProbesOfMargin = 1.5, kFailures = 4, kPasses = 2, kProbesOfValue = 3;
  constexpr double kCurvesInEstimates = 0.8, kIncidentsNs = 2e8;
  const sweep::World world = middle_setting(plan);
  const scenario::Scenario& scenario = world.scenario;
  const double probe = planned_probe_ns(plan, world);
  const auto stresses =
      static_cast<double>(plan.base.headroom ? count_stresses(world, with_usual_limit({})) : 0);
  PlannedConclusion out;
  out.choice = probe * (static_cast<double>(unlike_groups(scenario).size()) +
                        (stresses > 0 ? kFailures + kPasses * stresses : 0));
  if (are_pairs_independent(scenario)) {
    if (!scenario.world.faults.random_partitions.empty()) out.choice += kIncidentsNs;
    out.curves = kProbesOfValue * (1 + stresses) * probe +
                 (has_estimate(plan) ? kCurvesInEstimates * price_of(plan).estimate_ns
                                     : sweep::expected_ns(plan));
  }
  const double budget = probe > 0 && has_margins ? kShareOfMargins * side_budget_ns(plan) : 0;
  const auto margins = static_cast<double>(worsenings_of(scenario).size());
  out.margins = (2 * probe > budget ? 0 : std::min(budget, kProbesOfMargin * margins * probe)) +
                (stresses > 0 ? probe : 0);
  return out;
}

void add_doubts(report::Conclusion& c, const sweep::Plan& plan, const Judging& judging,
                const Effort& effort, const std::function<void()>& on_screen) {
  report::Doubts& doubts = c.doubts;
  const report::Source& source = c.input.source;
  if (source.replayed || !c.choice.best) return;
  const Judging asked = with_usual_limit(judging);
  if (plan.base.evidence) doubts.tune_command = tune_command(*plan.base.evidence, judging.targets);
  const std::vector<sweep::World> worlds = worlds_of_choice(c, plan);
  if (worlds.empty()) return;
  add_examples(worlds, doubts);
  // The screen has the headroom in place of the margins.
  if (c.asked.preferred) on_screen();
  const bool is_proved = c.choice.ground == report::Ground::met ||
                         (c.choice.ground == report::Ground::surely_quiet && c.choice.settings > 1);
  const double whole_ns = side_budget_ns(plan);
  double left_ns = kShareOfMargins * whole_ns;
  Effort shared = effort;
  shared.budget_ns = &left_ns;
  if (effort.has_margins && is_proved && source.complete && !source.earlier &&
      c.grid.conditions.size() <= kMostConditions && std::ranges::none_of(worlds, is_too_costly))
    doubts.margins =
        find_once(effort, &Findings::margins, [&] { return margins_of(c, worlds, asked, shared); });
  // The rest is the same with and without margins, so that cached findings fit both.
  left_ns = std::max(kLeastForOthersNs, (1 - kShareOfMargins) * whole_ns);
  add_worse_line(c, plan, shared);
}

}  // namespace flatline::study
