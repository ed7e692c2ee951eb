#include "check/current_setting.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <utility>

#include "conclusion/decision.hpp"
#include "conclusion/further_crashes.hpp"
#include "scenario/axis_places.hpp"
#include "scenario/places.hpp"
#include "scenario/remarks.hpp"
#include "study/failure.hpp"
#include "study/loading.hpp"
#include "study/question_plan.hpp"
#include "sweep/axes.hpp"
#include "sweep/cells_in_memory.hpp"

namespace flatline::study {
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
      return fmt::format("({}) {} ({})", a, word, b);
    }
  }
  const std::size_t open = where.find_first_not_of(" \t");
  if (open == std::string::npos || where[open] != '(') return "";
  const std::string inner = where.substr(open + 1, where.rfind(')') - open - 1);
  return is_whole(inner) ? where_among(inner, all, kept) : "";
}

// Keeps the axes of conditions, unless --set gives their value. Returns whether any is left.
bool keep_conditions(LoadedScenario& loaded, const std::vector<std::string>& set, bool is_system,
                     std::vector<std::string>& notes) {
  const scenario::Document& document = loaded.document;
  scenario::Sweep& grid = loaded.scenario.sweep;
  std::vector<scenario::Axis> kept;
  for (const scenario::Axis& axis : grid.axes) {
    const auto pins = [&](const std::string& text) { return is_overruled(document, text, axis); };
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

// A --set for another detector or protocol would leave the verdict as it is.
void require_effect(const LoadedScenario& loaded, const std::string& set, bool is_system) {
  const auto found = scenario::axis_places(loaded.document, in_scenario_words(set).first);
  const auto is_judged = [&](const std::string& place) {
    return !place.starts_with("/detectors/") ||
           (place.starts_with("/detectors/0") && (is_system || !loaded.scenario.team));
  };
  const bool is_first_way = loaded.document.watches_in_several_ways() && !is_system;
  if (found && std::ranges::none_of(
                   is_first_way ? found.value().places_in(0) : found.value().places, is_judged))
    fail(kUsage, "--set " + set + ": the current setting of " + loaded.document.file() +
                     " has no such key; expected one of its first detector or protocol");
}

// The values of the first detector, and then those of the protocol.
void take_values(const LoadedScenario& loaded, CurrentSetting& out) {
  const scenario::Node all = scenario::parse_node(resolved_json(loaded.scenario), "").value();
  std::optional<int> line;
  for (const std::string place : {"/detectors/0", "/watch"}) {
    if (place != "/watch" && loaded.scenario.detectors.front().by_protocol) continue;
    const scenario::Member& kind = node_at(all, place)->members.front();
    for (const scenario::Member& key : kind.value.members) {
      const std::string pointer = place + "/" + kind.name + "/" + key.name;
      if (!scenario::is_setting(pointer)) continue;
      const std::string name = (out.values.contains(key.name) ? kind.name + "." : "") + key.name;
      out.values[name] = setting_of(key.value);
      const scenario::Node* const written = node_at(loaded.document.root(), pointer);
      if (written == nullptr) out.defaults.push_back(name);
      if (written != nullptr && written->origin == nullptr && !line) line = written->line;
    }
    if (!line) line = node_at(loaded.document.root(), place)->line;
  }
  out.line = std::max(1, line.value_or(1));
}

}  // namespace

CurrentSetting current_setting(const ConfigFile& file, const CheckRequest& request,
                               bool is_earlier) {
  Overrides overrides{request.set, {}, request.seed};
  overrides.down_to = request.down_to;
  LoadedScenario loaded = load_file(read_scenario_file(file.path), overrides);
  scenario::Scenario& own = loaded.scenario;
  if (!own.has_current.value_or(true))
    fail(kInvalid, file.name +
                       ": this names no setting that you run; expected it as the first of "
                       "\"detectors\", such as {\"fixed_timeout\": {\"timeout\": \"3s\"}}");
  if (node_at(loaded.document.root(), "/detectors/0/program") != nullptr)
    fail(kUsage, file.name + ": check starts no program; expected flatline run with --program");
  own.targets = is_earlier ? request.targets : with_given(own.targets, request.targets);
  own.headroom.reset();  // It chooses among settings, and changes no verdict.
  const bool is_system = loaded.document.watches_in_several_ways() &&
                         sweep::summary_of(plan_of(loaded, false)).entries.is_system;
  for (const std::string& set : request.set) require_effect(loaded, set, is_system);
  CurrentSetting out;
  out.notes = scenario::remarks_on_keys(own);
  take_values(loaded, out);
  const bool has_conditions = keep_conditions(loaded, request.set, is_system, out.notes);
  if (const scenario::Node* const first = node_at(loaded.document.root(), "/detectors/0")) {
    loaded.document = loaded.document.with("/detectors", "[" + json_of(*first) + "]", "").value();
    for (std::vector<scenario::DetectorEntry>* all : {&own.detectors, &own.idle_detectors})
      std::erase_if(*all, [label = all->empty() ? "" : all->front().label](const auto& one) {
        return one.label != label && !one.by_protocol;
      });
  }
  out.plan = plan_for(loaded, has_conditions);
  return out;
}

void measure(CurrentSetting& setting, const CheckRequest& request) {
  const sweep::Plan& plan = setting.plan;
  const sweep::ExecuteOptions options = request.execute(plan);
  std::optional<results::Table> cells = sweep::cells_in_memory(plan, options);
  if (!cells) fail(kInterrupted, "interrupted");
  // The counter that `pull` brings along comes after the detector.
  std::erase_if(cells->rows, [&](const std::vector<results::Cell>& row) {
    const auto cell = static_cast<std::size_t>(std::get<std::int64_t>(row.front()));
    return sweep::outline_of_cell(plan, cell).skipped_cells > 0 ||
           sweep::outline_of_cell(plan, cell).first_cell != cell;
  });
  const Effort effort{options.jobs, options.stop, {}, false, false};
  Judging judging = judging_of(plan.base, true);
  take_times(further_times(plan, *cells, judging, effort), *cells);
  const auto lots = [table = *cells](const report::UseLot& use) { return use(table); };
  const report::Conclusion& c = setting.conclusion = conclude(plan, lots, judging, effort);
  if (options.stop != nullptr && *options.stop) fail(kInterrupted, "interrupted");
  judging = for_rows(judging, c.input);
  const LotJudge judge(*cells, judging);
  for (const SettingRows& rows : judge.settings()) {
    const auto point =
        std::ranges::find(c.grid.points, judge.row(rows.first).cell, &report::GridPoint::cell);
    for (std::size_t t = 0; point != c.grid.points.end() && t < judging.targets.size(); ++t) {
      ScenarioFigure one{judge.judge(rows, t), c.grid.conditions[point->condition], point->index};
      if (one.row && judging.targets[t].is_rate()) {
        const report::Row& row = judge.row(*one.row);
        one.trips = row.tripping_faults.size();
        one.of_node = row.measured(report::Measure::alarms_of_node);
        one.of_all = row.measured(report::Measure::alarms_of_cluster);
      }
      setting.figures.push_back(std::move(one));
    }
  }
}

}  // namespace flatline::study
