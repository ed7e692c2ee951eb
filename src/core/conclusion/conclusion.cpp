#include "flatline/tune/conclusion.hpp"

#include <algorithm>
#include <cmath>
#include <memory>

#include "conclusion/conclusion_world.hpp"
#include "conclusion/lot_judge.hpp"
#include "flatline/report/report.hpp"
#include "flatline/study/dial.hpp"
#include "flatline/study/episodes.hpp"
#include "flatline/study/failure.hpp"
#include "flatline/study/verdict_words.hpp"
#include "flatline/sweep/rows.hpp"
#include "scenario/node_sample.hpp"
#include "study/add_ons.hpp"

namespace flatline::study {
namespace {

// Leaves the numbers unknown if an axis changes them.
void add_sample(const scenario::Scenario& scenario, report::GridInput& input) {
  const auto changes_nodes = [](const std::string& column) {
    return column.find("nodes") != std::string::npos || column.find("count") != std::string::npos;
  };
  const std::vector<std::string>& conditions = input.source.conditions;
  if (std::any_of(conditions.begin(), conditions.end(), changes_nodes)) return;
  const auto& sample = scenario.node_sample;
  input.simulated_nodes = sample ? sample->simulated : scenario.push.from.size();
  input.watched_nodes = sample ? sample->watched : scenario.push.from.size();
}

}  // namespace

report::Asked asked_by(const Judging& given) {
  const auto judging = std::make_shared<const Judging>(given);
  report::Asked out;
  for (const scenario::Target& target : given.targets)
    out.limits.push_back({report::measure_named(target.measure), target.most, target.state,
                          target.is_rate() ? limit_text(target) : ""});
  out.judge = [judging](std::span<const report::Row> rows) {
    const TargetJudged worst = LotJudge(rows, *judging).worst({0, rows.size()});
    return report::Fit{worst.standing, static_cast<std::uint32_t>(worst.target), worst.excess};
  };
  out.to_decide = [judging](std::size_t target, const report::Estimate& measured) {
    const auto known = [](double value) {
      return std::isnan(value) ? std::nullopt : std::optional(value);
    };
    return to_decide(*judging, target,
                     {known(measured.mean), known(measured.lo), known(measured.hi)});
  };
  out.dial_of = dial_of_kind;
  out.no_crashes = given.missing;
  out.can_estimate = given.can_estimate;
  if (given.scenario) {
    out.unlike = unlike_nodes_of(*given.scenario);
    out.bound_without_one_offs = bound_without_one_offs(*given.scenario);
  }
  return out;
}

Judging judging_in(const std::string& folder, const std::vector<scenario::Target>& given) {
  const report::Source source = value_or_fail(report::read_source(folder), kInputOutput);
  Judging out;
  try {
    if (!source.replayed)
      out = judging_of(add_on::load(folder + "/scenario.json", {}).scenario, true);
  } catch (const Failure&) {
    // A scenario cannot be loaded without its plug-in, but its rows can still be judged.
    out = {};
  }
  out.targets.clear();
  for (const std::string& text : source.targets)
    out.targets.push_back(value_or_fail(scenario::parse_target(text), kInvalid));
  out.targets = with_given(out.targets, given);
  set_default_state(out.targets, add_on::verdict_state(source));
  return out;
}

report::Conclusion conclude(const std::string& folder, const Judging& judging) {
  report::Asked asked = asked_by(judging);
  if (const auto survival = add_on::survival_in(folder)) asked.survives = survival->text;
  report::GridInput input = value_or_fail(report::grid_input(folder), kInputOutput);
  if (judging.scenario) add_sample(*judging.scenario, input);
  return value_or_fail(report::conclude(std::move(input), std::move(asked)), kInputOutput);
}

report::Conclusion conclude(const report::TableLots& cells, const results::Manifest& manifest,
                            const std::string& scenario, const Judging& judging) {
  report::GridInput input{
      cells, {}, value_or_fail(report::read_source(manifest, scenario), kInvalid)};
  input.source.complete = true;
  return value_or_fail(report::conclude(std::move(input), asked_by(judging)), kInvalid);
}

report::WrittenPage write_report(const std::string& folder, const report::Conclusion& conclusion) {
  return value_or_fail(report::write_report(folder, conclusion, episodes_of(folder, conclusion)),
                       kInputOutput);
}

}  // namespace flatline::study
