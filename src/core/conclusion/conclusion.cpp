// Makes the one decision on the rows of a sweep. report::conclude() chooses from the rows alone,
// because it may not see a scenario. This file passes it the targets as callbacks, and then adds
// what needs the plan: headroom, the faults, and the --set arguments of the choice.
#include "conclusion/conclusion.hpp"

#include <algorithm>
#include <memory>

#include "base/printable.hpp"
#include "base/text.hpp"
#include "conclusion/conclusion_world.hpp"
#include "conclusion/current_row.hpp"
#include "conclusion/decision.hpp"
#include "conclusion/faster_step.hpp"
#include "conclusion/findings.hpp"
#include "conclusion/further_crashes.hpp"
#include "conclusion/grid_robustness.hpp"
#include "conclusion/lot_judge.hpp"
#include "conclusion/next_step.hpp"
#include "conclusion/node_groups.hpp"
#include "conclusion/unlisted_value.hpp"
#include "conclusion/whole_curves.hpp"
#include "rare/scripted.hpp"
#include "report/adapter/one_offs.hpp"
#include "report/choice/contenders.hpp"
#include "report/choice/current.hpp"
#include "report/choice/shortlist.hpp"
#include "report/grid/grid.hpp"
#include "report/text/conclusion_json.hpp"
#include "scenario/fault_facts.hpp"
#include "scenario/gray_failures.hpp"
#include "scenario/lost_majority.hpp"
#include "study/add_ons.hpp"
#include "study/answer.hpp"
#include "study/dial.hpp"
#include "study/failure.hpp"
#include "study/plan_facts.hpp"
#include "study/verdict_words.hpp"
#include "sweep/axes.hpp"

namespace flatline::study {
namespace {

void describe_faults(const scenario::Scenario& world, report::Source& source) {
  for (const auto& fault : list_of(world.world.faults)) {
    const std::string kind = scenario::facts_of_kind(fault.kind).stored.many;
    if (!fault.is_timing_only && !std::ranges::contains(source.faults, kind))
      source.faults.push_back(kind);
  }
  for (const rare::ScriptedFaults& faults : rare::one_offs_in(world)) {
    report::OneOffs& out = source.one_offs.emplace_back();
    out.name = report::format_triggering_fault(faults.name);
    for (const qos::Cause cause : faults.causes) out.causes.emplace_back(name_of(cause));
    out.spans = faults.spans;
  }
}

// cells.csv has ten digits, but a threshold just below 1 may need more.
void restore_digits(const sweep::Plan& plan, std::size_t cell, report::Conclusion& c) {
  const std::vector<sweep::ParameterColumn> columns = sweep::parameters_of(plan);
  for (const auto& [axis, value] : sweep::assignments_of(plan, cell)) {
    const auto number = parse_number(value);
    for (std::size_t p = 0; number.ok() && p < columns.size(); ++p) {
      report::GridValue& shown = c.grid.values[p][c.grid.id_of(*c.choice.best, p)];
      if (columns[p].axis == axis && shown.number > 0.99 && number.value() < 1 &&
          shown.number != number.value())
        shown.text = shown.said = value;
    }
  }
}

// Chooses, and then adds what only the world of the choice can tell.
report::Conclusion decide(report::GridInput input, const add_on::Survival* survival,
                          const sweep::Plan* plan, const results::Manifest& manifest,
                          const Judging& given, const Effort* effort) {
  const Judging judging = for_rows(given, input);
  report::Asked asked = asked_by(judging);
  if (survival != nullptr) asked.survives = survival->text;
  report::Conclusion c =
      value_or_fail(report::conclude(std::move(input), std::move(asked)), kInputOutput);
  const auto is_planned = [&](const report::GridPoint& point) {
    return static_cast<std::size_t>(point.cell) < plan->cells;
  };
  if (plan != nullptr &&
      (!c.grid.facts.is_planned || !std::ranges::all_of(c.grid.points, is_planned)))
    plan = nullptr;
  if (effort != nullptr) add_robustness(c, plan, judging, *effort);
  const auto cell = static_cast<std::size_t>(c.choice.best ? c.choice.best->cell : 0);
  if (plan == nullptr) {
    if (c.asked.survives) c.choice.set.reset();  // The columns lack the product's names.
    add_next_step(c, nullptr, judging);
    return c;
  }
  const scenario::Scenario world = sweep::world_of_cell(*plan, cell).scenario;
  describe_faults(world, c.input.source);
  c.asked.no_crashes = missing_crashes(world);
  if (const auto deaf = std::ranges::find_if(c.grid.points, &report::GridPoint::never_trusts);
      deaf != c.grid.points.end()) {
    c.never_trusted = never_trusted_names(
        sweep::world_of_cell(*plan, static_cast<std::size_t>(deaf->cell)), c.grid.state);
  }
  if (!c.choice.best) return c;
  c.choice.set = set_arguments_of(*plan, cell, manifest);
  restore_digits(*plan, cell, c);
  c.lost_majority = scenario::lost_majority(world);
  c.misses_gray_failures = scenario::misses_gray_failures(world);
  const auto add_set = [&](const report::GridPoint& point) {
    c.sets[point.cell] = set_arguments_of(*plan, static_cast<std::size_t>(point.cell), manifest);
  };
  for (const report::Contender& one : contenders_of(c)) add_set(one.best);
  for (const report::ShortRow& row : shortlist_of(c)) add_set(row.at);
  if (effort != nullptr) add_next_step(c, plan, judging);
  return c;
}

}  // namespace

report::Asked asked_by(const Judging& given) {
  const auto judging = std::make_shared<const Judging>(given);
  report::Asked out;
  for (const scenario::Target& target : given.targets)
    out.limits.push_back({report::measure_named(target.measure), target.most, target.state,
                          target.is_rate() ? limit_text(target) : "", rate_period_of(target)});
  out.judge = [judging](std::span<const report::Row> rows) {
    const TargetJudged worst = LotJudge(rows, *judging).worst({0, rows.size()});
    return report::Fit{worst.standing,
                       static_cast<std::uint32_t>(worst.target),
                       worst.excess,
                       report::figure_of(worst.measured),
                       worst.rarest.value_or(report::kAbsent),
                       worst.recurring};
  };
  out.to_decide = [judging](std::size_t target, const report::Estimate& measured) {
    return to_decide(*judging, target, known_parts(measured));
  };
  out.dial_of = dial_of_kind;
  out.prefer = given.prefer;
  out.no_crashes = given.missing;
  if (given.scenario) out.bound_without_one_offs = bound_without_one_offs(*given.scenario);
  return out;
}

Judging judging_in(const std::string& folder, const std::vector<scenario::Target>& given) {
  const report::Source source = value_or_fail(report::read_source(folder), kInputOutput);
  Judging out;
  try {
    out = source.replayed ? judging_of_replay({}, folder)
                          : judging_of(add_on::load(folder + "/scenario.json", {}).scenario, true);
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

report::Conclusion conclude(const FolderTable& table, const Judging& judging,
                            const Effort* effort) {
  const auto survival = add_on::survival_in(table.folder);
  report::Conclusion c =
      decide(table.input, survival ? &*survival : nullptr, table.plan ? &*table.plan : nullptr,
             table.manifest, judging, effort);
  if (!table.input.source.replayed) c.next_out = next_out_of(table);
  return c;
}

report::Conclusion whole_conclusion(const FolderTable& table, const Judging& given, Effort effort,
                                    const Onlooker& onlooker) {
  const Judging judging = for_rows(given, table.input);
  const std::optional<sweep::Plan>& plan = table.plan;
  std::optional<KeptFindings> kept;
  if (plan) effort.findings = &kept.emplace(table.folder, *plan, judging).findings();
  // Only a progress line needs these shares.
  PlannedConclusion work{1, 1, 1};
  if (plan && onlooker.on_step && !table.input.source.replayed)
    work = planned_conclusion(*plan, effort.has_margins);
  const auto tell = [](const auto& listener, const auto&... news) {
    if (listener) listener(news...);
  };
  const auto is_stopped = [&] { return effort.stop != nullptr && *effort.stop; };

  tell(onlooker.on_step, work.choice / std::max(1.0, work.all()), "looking for headroom");
  report::Conclusion c = conclude(table, judging, &effort);
  if (!plan || is_stopped()) return c;
  add_current(c, table, given, effort);
  add_longest_wait(c, *plan, judging);
  tell(onlooker.on_choice, c);
  tell(onlooker.on_step, work.curves / std::max(1.0, work.curves + work.margins),
       "measuring the curves");
  add_curves(c, table, judging, effort);
  if (only_current_holds(c)) {
    c.safer = c.between = std::nullopt;
    c.next.reset();
  } else {
    add_faster_step(c, table, judging, effort);
  }
  tell(onlooker.on_step, 1, "trying worse faults");
  add_doubts(c, *plan, judging, effort, [&] { tell(onlooker.on_screen, c); });
  tell(onlooker.on_screen, c);
  if (!is_stopped()) kept->keep();
  return c;
}

report::Conclusion choice_in(FolderTable table, Effort effort) {
  const Judging judging = judging_in(table.folder, {});
  add_further_crashes(table, judging, effort);
  std::optional<KeptFindings> kept;
  if (table.plan) effort.findings = &kept.emplace(table.folder, *table.plan, judging).findings();
  effort.has_details = false;
  return conclude(table, judging, &effort);
}

report::Conclusion conclude(const sweep::Plan& plan, const report::TableLots& cells,
                            const Judging& judging, const Effort& effort) {
  results::Manifest manifest = manifest_for(plan, {});
  manifest.complete = true;
  report::Conclusion c =
      decide(input_of(plan, manifest, cells), nullptr, &plan, manifest, judging, &effort);
  if (effort.has_details) add_worse_line(c, plan, effort);
  return c;
}

report::Conclusion conclude(const report::TableLots& cells, const results::Manifest& manifest,
                            const std::string& scenario, const Judging& judging) {
  report::GridInput input{
      cells, {}, value_or_fail(report::read_source(manifest, scenario), kInvalid)};
  input.source.complete = true;
  report::Conclusion c =
      value_or_fail(report::conclude(std::move(input), asked_by(judging)), kInvalid);
  add_next_step(c, nullptr, judging);
  return c;
}

std::optional<std::int64_t> preferred_in(const std::string& folder, const Judging& judging) {
  if (const auto shown = report::stored_choice(folder)) return static_cast<std::int64_t>(*shown);
  if (!judging.headroom) return std::nullopt;
  const FolderTable table = table_of_folder(folder);
  return table.plan ? choice_in(table).asked.preferred : std::nullopt;
}

// A product has its own names and units, so
// they come from its --axis options, which have the same order as the axes of the plan.
std::optional<std::vector<std::string>> set_arguments_of(const sweep::Plan& plan, std::size_t cell,
                                                         const results::Manifest& manifest) {
  const std::vector<sweep::PlacedAxis>& axes = sweep::axes_of(plan);
  const bool is_product = manifest.product && !manifest.product->empty();
  if (is_product && (!manifest.axes || manifest.axes->size() != axes.size())) return std::nullopt;
  const bool is_system = sweep::summary_of(plan).entries.is_system;  // It keeps all its entries.
  std::vector<std::string> out;
  std::vector<sweep::Assignment> all = sweep::assignments_of(plan, cell);
  // Another way to watch may have a key of the same name as a detector, such as "timeout".
  if (std::ranges::any_of(axes, [](const auto& axis) { return axis.places.front() == "/watch"; }))
    std::stable_partition(all.begin(), all.end(), [](const auto& one) {
      return one.axis->places.front().starts_with("/detectors");
    });
  for (const auto& [axis, value] : all) {
    if (!axis->is_setting) continue;
    const std::vector<std::string>& values = axis->axis.values;
    const auto own =
        is_product
            ? scenario::parse_axis((*manifest.axes)[static_cast<std::size_t>(axis - axes.data())])
            : Result<scenario::Axis>(axis->axis);
    if (!own || own.value().values.size() != values.size()) return std::nullopt;
    const auto place =
        static_cast<std::size_t>(std::find(values.begin(), values.end(), value) - values.begin());
    out.push_back((is_product || is_system ? own.value().name : axis->name_in_cell()) + "=" +
                  own.value().values[place]);
  }
  return out;
}

}  // namespace flatline::study
