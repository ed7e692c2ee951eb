#include "conclusion/trials/current_plan.hpp"

#include <algorithm>
#include <utility>

#include "base/budgets.hpp"
#include "base/failure.hpp"
#include "conclusion/trials/further_work.hpp"
#include "loading/question_plan.hpp"
#include "results/row_cells.hpp"
#include "scenario/axis_places.hpp"
#include "scenario/places.hpp"
#include "sim/external/programs.hpp"
#include "sweep/axes.hpp"
#include "sweep/rows_in_memory.hpp"

namespace flatline::conclusion {
namespace {

// What a `where` on `all` axes says about the `kept` ones. A comparison that names another axis is
// true, so that it cannot keep the current setting away from a condition.
std::string where_among(const std::string& where, const std::vector<scenario::Axis>& all,
                        const std::vector<scenario::Axis>& kept) {
  if (scenario::Condition::parse(where, kept)) return where;
  const auto is_whole = [&](const std::string& text) {
    return scenario::Condition::parse(text, all).ok();
  };
  for (const std::string word : {"or", "and"}) {
    for (std::size_t at = 0; (at = where.find(word, at + 1)) != std::string::npos;) {
      const std::string left = where.substr(0, at), right = where.substr(at + word.size());
      if (!is_whole(left) || !is_whole(right)) continue;
      const std::string a = where_among(left, all, kept), b = where_among(right, all, kept);
      if (a.empty() || b.empty()) return word == "or" ? "" : a + b;
      return std::string("(").append(a).append(") ").append(word).append(" (").append(b) + ")";
    }
  }
  const std::size_t open = where.find_first_not_of(" \t");
  if (open == std::string::npos || where[open] != '(') return "";
  const std::string inner = where.substr(open + 1, where.rfind(')') - open - 1);
  return is_whole(inner) ? where_among(inner, all, kept) : "";
}

// Keeps the axes of conditions, unless --set gives their value. Returns whether any is left.
bool keep_conditions(loading::LoadedScenario& loaded, const std::vector<std::string>& set,
                     bool is_system, std::vector<std::string>& notes) {
  const scenario::Document& document = loaded.document;
  scenario::Sweep& grid = loaded.scenario.sweep;
  std::vector<scenario::Axis> kept;
  for (const scenario::Axis& axis : grid.axes) {
    const auto pins = [&](const std::string& text) {
      return loading::is_overruled(document, text, axis);
    };
    if (axis.name == "watch" && document.watches_in_several_ways()) {
      kept.push_back(axis);
      if (is_system || axis.values.size() == 1) continue;
      kept.back().values.resize(1);
      notes.emplace_back("Entries of watch share nodes, so only the first one is judged.");
    } else if (std::ranges::all_of(scenario::axis_places(document, axis.name).value().places,
                                   scenario::is_setting)) {
      continue;
    } else if (std::ranges::any_of(set, pins)) {
      notes.push_back("--set takes the place of the axis " + axis.name + ".");
    } else {
      kept.push_back(axis);
    }
  }
  const std::string where = where_with_values(grid, document.without("/sweep"), loaded.scenario);
  grid = {kept, where_among(where, grid.axes, kept)};
  return kept.size() > (document.watches_in_several_ways() ? 1U : 0U);
}

// Empty if it cannot be measured. Throws Failure if only the values of its axes make the scenario
// valid.
std::optional<MeasuredTable> measure_current(const sweep::Plan& whole, const Question& question,
                                             Findings& findings, const sweep::Control& control) {
  loading::LoadedScenario loaded = loading::scenario_of(whole);
  loaded.scenario.targets = with_usual_limit(question).targets;
  std::vector<std::string> notes;
  const sweep::Plan plan = plan_of_current(loaded, is_one_system(loaded), {}, notes);
  if (sim::has_program(plan.base) || expected_ns(plan) > budget::kRerunCountNs) return std::nullopt;
  std::optional<results::Rows> rows;
  if (findings.current_rows) {
    rows = value_or_fail(
        read_rows(value_or_fail(results::read_csv(*findings.current_rows), kInvalid)), kInvalid);
  } else if (auto measured = rows_of_current(plan, {control.silent(), suitable_engine(plan)})) {
    rows = *with_further_work(table_of_rows(plan, *std::move(measured)), question, control.silent())
                .rows;
    findings.current_rows = write_csv(table_of(*rows));
  } else {
    return std::nullopt;
  }
  return table_of_rows(plan, *std::move(rows));
}

// A setting numbers its names and values within its own grid, which is not that of the sweep.
MeasuredSetting placed_in(const Grid& whole, const Grid& own, MeasuredSetting point) {
  const auto place = [&](std::uint32_t& condition) {
    const auto found = std::ranges::find(whole.conditions, own.conditions[condition]);
    condition = found == whole.conditions.end()
                    ? 0
                    : static_cast<std::uint32_t>(found - whole.conditions.begin());
  };
  place(point.condition);
  for (Figure* figure : {&point.time, &point.rate, &point.cluster_rate, &point.node_rate})
    place(figure->condition);
  for (Figure& figure : point.by_limit) place(figure.condition);
  point.cell = -1;
  point.index = point.detector = point.tripped = point.counted_because = 0;
  point.is_ruled_out = point.has_two_holders;
  point.is_listed = false;
  return point;
}

}  // namespace

bool is_one_system(const loading::LoadedScenario& loaded) {
  return loaded.document.watches_in_several_ways() &&
         sweep::summary_of(plan_of(loaded, false)).entries.is_system;
}

sweep::Plan plan_of_current(loading::LoadedScenario& loaded, bool is_system,
                            const std::vector<std::string>& set, std::vector<std::string>& notes) {
  scenario::Scenario& own = loaded.scenario;
  const bool has_conditions = keep_conditions(loaded, set, is_system, notes);
  if (const scenario::Node* const first = node_at(loaded.document.root(), "/detectors/0")) {
    loaded.document = loaded.document.with("/detectors", "[" + json_of(*first) + "]", "").value();
    for (std::vector<scenario::DetectorEntry>* all : {&own.detectors, &own.idle_detectors})
      std::erase_if(*all, [label = all->empty() ? "" : all->front().label](const auto& one) {
        return one.label != label && !one.by_protocol;
      });
  }
  return plan_for(loaded, has_conditions);
}

std::expected<results::Rows, sweep::Skipped> rows_of_current(const sweep::Plan& plan,
                                                             const sweep::ExecuteOptions& options) {
  // The counter that `pull` brings along comes after the detector.
  const auto is_other = [&](const results::Row& row) {
    const sweep::WorldOutline& world = outline_of_cell(plan, static_cast<std::size_t>(row.cell));
    return world.skipped_cells > 0 || std::cmp_not_equal(world.first_cell, row.cell);
  };
  return rows_in_memory(plan, options).transform([&](results::Rows rows) {
    std::erase_if(rows.rows, is_other);
    return rows;
  });
}

std::optional<Current> current_of(const Decision& d, const Question& question, Findings& findings,
                                  const sweep::Control& control) {
  const std::optional<Unlisted> named = unlisted_current(d);
  if (!named) return std::nullopt;
  Current out{.name = named->name};
  try {
    std::optional<MeasuredTable> table =
        d.can_be_rerun() ? measure_current(*d.plan, question, findings, control) : std::nullopt;
    if (!table) return out;
    const Grid grid =
        value_or_fail(read_grid(*table, asked_by(for_table(question, *table))), kInvalid);
    for (const MeasuredSetting& point : grid.points)
      out.points.push_back(placed_in(d.grid, grid, point));
    for (const MeasuredSetting& point : settings_of(grid))
      out.worst = placed_in(d.grid, grid, point);
    out.table = std::make_shared<const MeasuredTable>(*std::move(table));
  } catch (const Failure&) {
    return out;
  }
  if (out.worst) out.worst->named = std::make_shared<const Unlisted>(*named);
  return out;
}

}  // namespace flatline::conclusion
