// Lets `tune` give the same answer as `sweep`. If a scenario lists the values to try, that grid is
// simulated once by the code of `sweep`, and `tune` takes its figures and its choice from there.

#include "tune/trials/swept_grid.hpp"

#include <fmt/ranges.h>

#include <algorithm>
#include <memory>
#include <utility>

#include "conclusion/decision.hpp"
#include "conclusion/further_crashes.hpp"
#include "flatline/study/dial.hpp"
#include "report/choice/shortlist.hpp"
#include "report/text/conclusion_notes.hpp"
#include "report/text/conclusion_words.hpp"
#include "report/text/one_off_words.hpp"
#include "sweep/axes.hpp"
#include "tune/request/prepared.hpp"
#include "tune/settings/setting.hpp"
#include "tune/trials/cell_figures.hpp"

namespace flatline::study {
namespace {

// Whether the scenario lists the values to try. If it does not, `tune` chooses the values itself.
bool has_grid(const sweep::Plan& plan) {
  const auto is_free = [](const scenario::DetectorEntry& one) {
    return !one.by_protocol && dial_of(*one.info).has_value();
  };
  return !plan.base.sweep.axes.empty() || !std::ranges::all_of(plan.base.detectors, is_free);
}

}  // namespace

std::shared_ptr<SweptGrid> estimated_grid(const TuneRequest& request, const sweep::Plan& given,
                                          const TrialOptions& options) {
  // The user's count changes the faults, so the rows of a sweep do not apply.
  if (request.system || request.seen || !is_estimated(request) || !has_grid(given)) return nullptr;
  // Without a "down_to" of the scenario's own, no sweep of it has these figures.
  return std::make_shared<SweptGrid>(request.plans.front(), options, !given.base.down_to);
}

std::shared_ptr<SweptGrid> counted_grid(const TuneRequest& request, const sweep::Plan& given,
                                        const TrialOptions& options) {
  const bool is_scenario =
      !request.system && !request.seen && request.plans.size() == 1 && request.origin.files.empty();
  // The estimate shortens a run whose count would take minutes.
  if (!is_scenario || !has_grid(given) || given.base.down_to ||
      given.base.duration != request.base().duration)
    return nullptr;
  return std::make_shared<SweptGrid>(given, options, false);
}

SweptGrid::SweptGrid(const sweep::Plan& plan, TrialOptions options, bool may_be_rough)
    : plan_(plan), options_(std::move(options)), may_be_rough_(may_be_rough) {
  for (std::size_t w = 0; w < plan.worlds.size(); ++w) {
    const sweep::World world = plan.world(w);
    for (std::size_t c = 0; c < world.cells.size(); ++c) {
      const sweep::Cell& cell = world.cells[c];
      const Chosen chosen = chosen_in(plan, cell.values.empty() ? world.values : cell.values);
      cells_[setting_key(chosen, cell.detector, cell.judged)].push_back(world.first_cell + c);
    }
  }
}

bool SweptGrid::has(const ClusterSetup& setup, const SettingRange& range, std::size_t i) const {
  return cells_.contains(setting_key(setup.chosen, range.detector, range.setting(i)));
}

void SweptGrid::measure(const std::vector<sweep::WantedRate>& wanted) {
  if (!figures_.empty()) return;
  table_ = cells_of(plan_, options_, wanted);
  figures_ = figures_in(table_, options_);
}

Figures SweptGrid::figures(const ClusterSetup& setup, const SettingRange& range, std::size_t i,
                           const std::vector<sweep::WantedRate>& wanted) {
  may_be_rough_ ? measure(wanted) : measure();
  const auto& cells = cells_.at(setting_key(setup.chosen, range.detector, range.setting(i)));
  Figures out = figures_[cells.front()];
  for (std::size_t c = 1; c < cells.size(); ++c) take_worst(out, figures_[cells[c]]);
  out.interval = setup.interval();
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

std::optional<SweptGrid::Decision> SweptGrid::decide(const TuneRequest& request,
                                                     const Question& question, const Space& space) {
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
  const Judging judging = judging_for(plan_.base, question);
  const auto batches = [&](const report::UseLot& use) { return use(table_); };
  const bool has_new_times =
      take_times(further_times(plan_, table_, judging, effort_of(request)), table_);
  const report::Conclusion conclusion = conclude(plan_, batches, judging, effort_of(request));
  if (has_new_times) figures_ = figures_in(table_, options_);
  const std::optional<report::GridPoint>& best = conclusion.choice.best;
  if (!best) return Decision{{}, Standing::missed, report::verdict_sentences(conclusion)};
  const auto place = place_of_cell.find(static_cast<std::size_t>(best->cell));
  if (place == place_of_cell.end()) return std::nullopt;
  const bool would_estimate = !plan_.base.down_to;
  std::vector cautions{report::outlasting_sentences(conclusion),
                       report::never_trusted_sentence(conclusion),
                       report::two_holders_sentence(conclusion)};
  std::erase(cautions, "");
  return Decision{place->second,
                  best->verdict.standing,
                  fmt::format("{}", fmt::join(cautions, " ")),
                  would_estimate || best->verdict.standing == Standing::undecided ||
                      report::is_quietest_unknown(conclusion),
                  conclusion.headroom,
                  conclusion.groups,
                  conclusion.incident,
                  report::opening_sentences(conclusion)};
}

}  // namespace flatline::study
