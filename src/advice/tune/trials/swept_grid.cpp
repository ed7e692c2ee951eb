// Lets `tune` give the same answer as `sweep`. If a scenario lists the values to try, that grid is
// simulated once by the code of `sweep`, and `tune` takes its figures and its choice from there.

#include "tune/trials/swept_grid.hpp"

#include <fmt/ranges.h>

#include <algorithm>
#include <memory>
#include <utility>

#include "base/failure.hpp"
#include "base/shell.hpp"
#include "conclusion/answer.hpp"
#include "conclusion/choice/choosing.hpp"
#include "conclusion/choice/shortlist.hpp"
#include "loading/question_plan.hpp"
#include "report/text/conclusion_notes.hpp"
#include "report/text/conclusion_words.hpp"
#include "report/text/one_off_words.hpp"
#include "report/text/verdict_words.hpp"
#include "sweep/axes.hpp"
#include "sweep/dial.hpp"
#include "sweep/estimated_plan.hpp"
#include "tune/settings/setting.hpp"
#include "tune/trials/cell_figures.hpp"

namespace flatline::study {
namespace {

// Whether the scenario lists the values to try. If it does not, `tune` chooses the values itself.
bool has_grid(const sweep::Plan& plan) {
  const auto is_free = [](const scenario::DetectorEntry& one) {
    return !one.by_protocol && sweep::dial_of(*one.info).has_value();
  };
  return !plan.base.sweep.axes.empty() || !std::ranges::all_of(plan.base.detectors, is_free);
}

// The unlisted value of a sweep, or else its next step, with the options of `tune`.
std::string step_of(const conclusion::Conclusion& c) {
  using Step = conclusion::NextStep::Kind;
  if (const std::optional<conclusion::MeasuredSetting>& value = c.unlisted()) {
    const char* gain = c.next && c.next->kind == Step::headroom_value ? "has the headroom"
                       : value->time.mean < c.choice.best->time.mean  ? "is faster"
                                                                      : "is quieter";
    const std::string better =
        is_proved(c.choice) ? fmt::format("{} is not listed, but meets your targets too, and {}. ",
                                          report::capital(value->named->name), gain)
                            : "";
    return better + "To list that value, add  --axis " + for_shell(value->named->axis);
  }
  if (c.next && c.next->kind == Step::estimate)
    return "To estimate rarer false alarms, add  --set down_to=" + c.next->add.back();
  if (c.next && c.next->kind == Step::longer_run)
    return "A longer run can tell more:  --set " + c.next->add.back();
  return "";
}

}  // namespace

std::shared_ptr<SweptGrid> grid_of(const TuneRequest& request, const sweep::Plan& given,
                                   const TrialOptions& options) {
  // The user's count changes the faults, so the rows of a sweep do not apply.
  if (request.system || request.seen || !request.origin.files.empty() || request.plans.size() > 1 ||
      !has_grid(given))
    return nullptr;
  sweep::Plan plan = shortened(given);
  plan.base.targets = request.targets;
  plan.base.prefer = request.prefer;
  return std::make_shared<SweptGrid>(loading::with_needed_estimate(std::move(plan)), options);
}

SweptGrid::SweptGrid(sweep::Plan plan, TrialOptions options)
    : plan_(std::move(plan)), options_(std::move(options)) {
  for (std::size_t w = 0; w < plan_.worlds.size(); ++w) {
    const sweep::World world = plan_.world(w);
    for (std::size_t c = 0; c < world.cells.size(); ++c) {
      const sweep::Cell& cell = world.cells[c];
      const Chosen chosen = chosen_in(plan_, cell.values.empty() ? world.values : cell.values);
      cells_[setting_key(chosen, cell.detector, cell.judged)].push_back(world.first_cell + c);
    }
  }
}

bool SweptGrid::has(const ClusterSetup& setup, const SettingRange& range, std::size_t i) const {
  const bool is_estimated = plan_.base.down_to && plan_.not_estimable.empty();
  return (is_estimated || !figures_.empty()) &&
         cells_.contains(setting_key(setup.chosen, range.detector, range.setting(i)));
}

void SweptGrid::measure() {
  if (!figures_.empty()) return;
  table_ = rows_of_plan(plan_, options_);
  figures_ = figures_in(table_, plan_, options_);
}

Figures SweptGrid::figures(const ClusterSetup& setup, const SettingRange& range, std::size_t i) {
  measure();
  std::vector<Figures> each;
  for (const auto cell : cells_.at(setting_key(setup.chosen, range.detector, range.setting(i))))
    each.push_back(figures_[cell]);
  Figures out = under_all_conditions(setup, each, options_);
  out.is_swept = true;
  return out;
}

std::map<std::string, Figures> SweptGrid::by_condition(const ClusterSetup& setup,
                                                       const SettingRange& range) const {
  std::map<std::string, Figures> out;
  const auto cells = cells_.find(setting_key(setup.chosen, range.detector, range.judged));
  if (cells == cells_.end() || figures_.empty()) return out;
  for (const std::size_t cell : cells->second) {
    std::string name;
    for (const auto& [axis, value] : sweep::assignments_of(plan_, cell)) {
      if (!axis->is_setting) name += (name.empty() ? "" : ", ") + axis->axis.name + "=" + value;
    }
    out[name] = figures_[cell];
  }
  return out;
}

std::optional<SweepChoice> SweptGrid::choose(const TuneRequest& request, const Space& space) {
  std::map<std::size_t, Place> place_of_cell;
  for (std::size_t l = 0; l < space.lines.size(); ++l) {
    const SettingRange& range = space.lines[l];
    if (range.dial && !range.given) return std::nullopt;
    for (std::size_t i = 0; i < range.size(); ++i) {
      const auto own = cells_.find(
          setting_key(space.sites[range.setup].chosen, range.detector, range.setting(i)));
      if (own == cells_.end()) return std::nullopt;
      for (const std::size_t cell : own->second) place_of_cell[cell] = {l, i};
    }
  }
  if (request.on_look) request.on_look("simulating the grid");
  measure();
  const sweep::Control control = request.execute.silent();
  const conclusion::MeasuredTable measured = conclusion::table_of_rows(plan_, table_);
  conclusion::Conclusion c =
      conclusion::answer(measured, conclusion::question_for(plan_.base, true), control);
  if (c.input.rows != measured.rows) {  // It has timed more crashes.
    table_ = *c.input.rows;
    figures_ = figures_in(table_, plan_, options_);
  }
  if (!c.choice.best) return SweepChoice{{}, Verdict::missed, report::verdict_sentences(c)};
  const auto place = place_of_cell.find(static_cast<std::size_t>(c.choice.best->cell));
  if (place == place_of_cell.end()) return std::nullopt;
  // No value can be quieter than one whose false alarms are too rare to have a figure.
  if (!declines_estimate(plan_) && (c.robustness.headroom || !is_quietest_unknown(c))) {
    if (request.on_look) request.on_look("trying values that are not listed");
    c = with_unlisted_values(std::move(c), control);
  }
  if (control.is_stopped()) fail(kInterrupted, "interrupted; nothing was saved");
  std::vector cautions{report::outlasting_sentences(c), report::never_trusted_sentence(c),
                       report::two_holders_sentence(c)};
  std::erase(cautions, "");
  const Verdict own = c.choice.best->judged.verdict;
  // Where a record proves nothing, tune's own headline says so.
  return SweepChoice{place->second,
                     own == Verdict::met && !is_proved(c.choice) ? Verdict::missed : own,
                     fmt::format("{}", fmt::join(cautions, " ")),
                     own == Verdict::beyond_evidence ? "" : report::opening_sentences(c),
                     step_of(c),
                     c.robustness.headroom,
                     c.caveats.groups,
                     c.caveats.incident};
}

}  // namespace flatline::study
