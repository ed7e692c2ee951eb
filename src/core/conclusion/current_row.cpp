#include "conclusion/current_row.hpp"

#include <algorithm>

#include "conclusion/conclusion.hpp"
#include "conclusion/current_plan.hpp"
#include "conclusion/findings.hpp"
#include "conclusion/grid_robustness.hpp"
#include "report/choice/current.hpp"
#include "sim/external/programs.hpp"
#include "study/add_ons.hpp"
#include "study/answer.hpp"
#include "study/failure.hpp"
#include "study/plan_facts.hpp"
#include "sweep/estimated_plan.hpp"

namespace flatline::study {
namespace {

using report::GridPoint;

// Empty if it cannot be measured.
std::optional<report::Grid> measure_current(const FolderTable& table, const Judging& judging,
                                            const Effort& effort) {
  constexpr double kMostNs = 6e10;  // A report must not repeat the work of many machines.
  LoadedScenario loaded = add_on::load(table.folder + "/scenario.json", {});
  loaded.scenario.targets = with_usual_limit(judging).targets;
  std::vector<std::string> notes;
  const sweep::Plan plan = plan_of_current(loaded, {}, notes);
  if (sim::has_program(plan.base) || sweep::expected_ns(plan) > kMostNs) return std::nullopt;
  const std::string csv = find_once(effort, &Findings::current_rows, [&] {
    const auto rows = rows_of_current(plan, judging,
                                      {sweep::suitable_engine(plan), effort.jobs, effort.stop, {}});
    return rows ? results::write_csv(*rows) : "";
  });
  const Result<results::Table> rows = results::read_csv(csv);
  if (csv.empty() || !rows) return std::nullopt;
  const report::GridInput input = input_of(
      plan, manifest_for(plan, {}), [&](const report::UseLot& use) { return use(rows.value()); });
  return value_or_fail(read_grid(input, asked_by(for_rows(judging, input))), kInvalid);
}

// A point numbers its names and values within its own grid, which is not that of the sweep.
GridPoint placed_in(const report::Grid& whole, const report::Grid& own, GridPoint point) {
  const auto condition = std::ranges::find(whole.conditions, own.conditions[point.condition]);
  point.condition = static_cast<std::uint32_t>(condition - whole.conditions.begin());
  if (condition == whole.conditions.end()) point.condition = 0;
  point.cell = -1;
  point.index = point.detector = point.tripped = point.group = point.counted_because = 0;
  point.is_ruled_out = point.has_two_holders;
  return point;
}

}  // namespace

void add_current(report::Conclusion& c, const FolderTable& table, const Judging& judging,
                 const Effort& effort) {
  c.current = unlisted_current(c);
  if (!c.current || !can_be_rerun(c, table.plan.value())) return;
  try {
    const std::optional<report::Grid> grid = measure_current(table, judging, effort);
    if (!grid) return;
    for (const GridPoint& point : grid->points)
      c.current->points.push_back(placed_in(c.grid, *grid, point));
    for (const GridPoint& point : settings_of(*grid))
      c.current->worst = placed_in(c.grid, *grid, point);
  } catch (const Failure&) {
    return;  // Only the values of its axes make the scenario valid.
  }
}

}  // namespace flatline::study
