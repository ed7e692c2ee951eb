#include "check/current_setting.hpp"

#include <algorithm>
#include <utility>

#include "base/failure.hpp"
#include "conclusion/answer.hpp"
#include "conclusion/trials/current_plan.hpp"
#include "conclusion/verdict/judge.hpp"
#include "loading/loading.hpp"
#include "scenario/axis_places.hpp"
#include "scenario/places.hpp"
#include "scenario/remarks.hpp"

namespace flatline::study {
namespace {

// A --set for another detector or protocol would leave the verdict as it is.
void require_effect(const loading::LoadedScenario& loaded, const std::string& set, bool is_system) {
  const auto found = scenario::axis_places(loaded.document, loading::in_scenario_words(set).first);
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
void take_values(const loading::LoadedScenario& loaded, CurrentSetting& out) {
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
  loading::Overrides overrides{request.set, {}, request.seed};
  overrides.down_to = request.down_to;
  loading::LoadedScenario loaded = load_file(loading::read_scenario_file(file.path), overrides);
  scenario::Scenario& own = loaded.scenario;
  if (!own.has_current.value_or(true))
    fail(kInvalid, file.name +
                       ": this names no setting that you run; expected it as the first of "
                       "\"detectors\", such as {\"fixed_timeout\": {\"timeout\": \"3s\"}}");
  if (node_at(loaded.document.root(), "/detectors/0/program") != nullptr)
    fail(kUsage, file.name + ": check starts no program; expected flatline run with --program");
  own.targets = is_earlier ? request.targets : conclusion::with_given(own.targets, request.targets);
  // They choose among settings, and change no verdict.
  own.headroom.reset();
  own.costs.reset();
  const bool is_system = conclusion::is_one_system(loaded);
  for (const std::string& set : request.set) require_effect(loaded, set, is_system);
  CurrentSetting out;
  out.notes = scenario::remarks_on_keys(own);
  take_values(loaded, out);
  out.plan = conclusion::plan_of_current(loaded, is_system, request.set, out.notes);
  return out;
}

void measure(CurrentSetting& setting, const CheckRequest& request) {
  const sweep::Plan& plan = setting.plan;
  const sweep::ExecuteOptions options = request.execute(plan);
  auto measured = conclusion::rows_of_current(plan, options);
  if (!measured) fail(kInterrupted, "interrupted");
  setting.conclusion =
      conclusion::answer(conclusion::table_of_rows(plan, *std::move(measured)),
                         conclusion::question_for(plan.base, true), options.silent());
  if (options.is_stopped()) fail(kInterrupted, "interrupted");
  const conclusion::Conclusion& c = setting.conclusion;
  const conclusion::Question& question = *c.asked.question;
  for (const std::span<const results::Row> rows : by_setting(c.input.rows->rows)) {
    const auto point =
        std::ranges::find(c.grid.points, rows.front().cell, &conclusion::MeasuredSetting::cell);
    for (std::size_t t = 0; point != c.grid.points.end() && t < question.targets.size(); ++t) {
      ScenarioFigure one{judge(rows, question, t), c.grid.conditions[point->condition],
                         point->index};
      if (one.row && question.targets[t].is_rate()) {
        const results::Row row = results::without_one_offs(rows[*one.row]);
        one.trips = row.tripping_faults.size();
        one.of_node = row.measured(results::Measure::alarms_of_node);
        one.of_all = row.measured(results::Measure::alarms_of_cluster);
      }
      setting.figures.push_back(std::move(one));
    }
  }
}

}  // namespace flatline::study
