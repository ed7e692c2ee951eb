#include "tune/search/swept_grid.hpp"

#include <algorithm>
#include <memory>
#include <utility>

#include "flatline/base/holds.hpp"
#include "flatline/base/text.hpp"
#include "flatline/study/dial.hpp"
#include "flatline/tune/conclusion.hpp"
#include "sweep/estimated_plan.hpp"
#include "tune/search/space.hpp"
#include "tune/trials/estimated_trial.hpp"
#include "tune/trials/trial_results.hpp"

namespace flatline::study {
namespace {

// Tells a setting from all others.
std::string grid_key(const Chosen& chosen, std::size_t detector,
                     const scenario::JudgedSetting& judged) {
  std::string key = std::to_string(detector) + judged.info->name;
  for (const auto& [name, value] : chosen) key.append("\n").append(name).append("=").append(value);
  for (const auto& value : judged.setting)
    key += "\n" + (value ? detect::format_value(*value) : "");
  const detect::PauseGuard guard = judged.guard.value_or(detect::PauseGuard{});
  for (const Duration time : {judged.dead_after.value_or(Duration{}),
                              judged.check_every.value_or(Duration{}), guard.pause, guard.hold})
    key += "\n" + std::to_string(time.ns);
  return key + "\n" + std::to_string(judged.trust_after) + (judged.wall_clock ? " wall" : "");
}

}  // namespace

void plan_with_estimate(TuneRequest& request) {
  if (request.system || request.plans.size() != 1) return;
  const std::string down_to =
      request.base().down_to.value_or(depth_for(question_of(request).monthly));
  if (auto plan = sweep::with_estimate(request.plans.front(), down_to))
    request.plans.front() = *std::move(plan);
}

void use_estimate(const TuneRequest& request, TrialOptions& options) {
  const sweep::Plan& plan = request.plans.front();
  if (request.system) {
    // Tables show 0.001 a month on all nodes, and an estimate reaches a tenth of its depth.
    constexpr double kOnAllNodes = 0.01;
    options.down_to = depth_for(std::min(options.monthly, kOnAllNodes / options.nodes));
    options.is_of_product = true;
    return;
  }
  if (!plan.base.down_to || !plan.not_estimable.empty()) return;
  // Lengths of false alarms scale single faults, and the estimate does not tell these apart.
  if (request.seen && !request.seen->lengths.empty()) return;
  // Off the grid, the limit counts if it is rarer than the scenario's "down_to".
  options.down_to =
      depth_for(std::min(options.monthly, scenario::parse_down_to(*plan.base.down_to).value()));
  const auto has_dial = [](const scenario::DetectorEntry& one) {
    return dial_of(*one.info).has_value();
  };
  // The user's count changes the faults, so the rows of a sweep do not apply.
  if (!request.seen &&
      (!plan.base.sweep.axes.empty() || !std::ranges::all_of(plan.base.detectors, has_dial)))
    options.grid = std::make_shared<SweptGrid>(plan, options);
}

SweptGrid::SweptGrid(const sweep::Plan& plan, TrialOptions options)
    : plan_(plan), options_(std::move(options)) {
  for (std::size_t w = 0; w < plan.worlds.size(); ++w) {
    const sweep::World world = plan.world(w);
    for (std::size_t c = 0; c < world.cells.size(); ++c) {
      const sweep::Cell& cell = world.cells[c];
      const Chosen chosen = chosen_in(plan, cell.values.empty() ? world.values : cell.values);
      cells_[grid_key(chosen, cell.detector, cell.judged)].push_back(world.first_cell + c);
    }
  }
}

bool SweptGrid::has(const Site& site, const Line& line, std::size_t i) const {
  return cells_.contains(grid_key(site.chosen, line.detector, line.setting(i)));
}

void SweptGrid::measure() {
  if (!figures_.empty()) return;
  table_ = cells_of(plan_, options_);
  figures_ = figures_in(table_, options_);
}

Figures SweptGrid::figures(const Site& site, const Line& line, std::size_t i) {
  measure();
  const auto& cells = cells_.at(grid_key(site.chosen, line.detector, line.setting(i)));
  Figures out = figures_[cells.front()];
  for (std::size_t c = 1; c < cells.size(); ++c) take_worst(out, figures_[cells[c]]);
  out.interval = site.interval();
  out.is_swept = true;
  return out;
}

bool SweptGrid::is_concluded(const Question& question, const Site& site, const Line& line,
                             std::size_t i) {
  if (!concluded_) {
    measure();
    Judging judging = judging_of(plan_.base, true);
    judging.targets.clear();
    for (const Asked& asked : question.asked) judging.targets.push_back(asked.target);
    results::Manifest manifest;
    manifest.conditions = sweep::condition_columns(plan_);
    manifest.replications = plan_.base.replications;
    manifest.duration = format_duration(plan_.base.duration);
    const auto lots = [&](const report::UseLot& use) { return use(table_); };
    const auto best = conclude(lots, manifest, plan_.resolved, judging).choice.best;
    concluded_ = best ? static_cast<std::size_t>(best->cell) : plan_.cells;
  }
  return holds(cells_.at(grid_key(site.chosen, line.detector, line.setting(i))), *concluded_);
}

}  // namespace flatline::study
