#include "conclusion/caveats/worse_worlds.hpp"

#include <algorithm>
#include <cmath>
#include <map>

#include "base/budgets.hpp"
#include "base/evenly.hpp"
#include "conclusion/caveats/margins.hpp"
#include "conclusion/choice/choosing.hpp"
#include "conclusion/trials/rerun.hpp"
#include "conclusion/trials/worsening.hpp"
#include "detect/program.hpp"
#include "random/kept_laws.hpp"
#include "sweep/axes.hpp"

namespace flatline::conclusion {
namespace {

// The choice and its neighbours on its line, in the world that is hardest for the choice.
std::vector<std::pair<std::int64_t, double>> worse_rates(const Decision& c,
                                                         const HeadroomChoice& found,
                                                         sweep::Budget& budget,
                                                         const sweep::Control& control) {
  const sweep::Plan& plan = *c.plan;
  const Grid& grid = c.grid;
  MeasuredSetting middle = *c.choice.best;
  for (const MeasuredSetting& point : grid.points) {
    if (point.condition == found.hardest.condition && is_same_setting(grid, point, middle))
      middle = point;
  }
  std::map<std::size_t, std::vector<MeasuredSetting>> by_world;
  for (const MeasuredSetting& point : line_around(grid, middle, 1, 1))
    by_world[sweep::outline_of_cell(plan, static_cast<std::size_t>(point.cell)).first_cell]
        .push_back(point);
  std::vector<std::pair<std::int64_t, double>> rates;
  for (const auto& [first, points] : by_world) {
    std::vector<std::size_t> cells;
    cells.reserve(points.size());
    for (const MeasuredSetting& point : points)
      cells.push_back(static_cast<std::size_t>(point.cell));
    sweep::World world = sweep::world_of_cells(plan, cells);
    Stress stress = found.hardest;
    if (grid.is_of_cluster) stress.group.reset();
    if (!apply_stress(world, stress, found.headroom.asked, {})) return {};
    const auto rows =
        rerun(world, {}, {.rates = {{grid.state, rare::Precision::rough}}}, budget, control);
    for (std::size_t i = 0; rows && i < points.size(); ++i) {
      const results::Row& row = row_in_state((*rows)[i], grid.state);
      const double rate = grid.is_of_cluster
                              ? row.of(results::Measure::alarms_of_cluster).mean * kOnceAWeek
                              : row.judged(results::Measure::alarms_of_node).mean * kOnceAMonth;
      if (!std::isnan(rate)) rates.emplace_back(points[i].cell, rate);
    }
  }
  return rates;
}

std::vector<MeasuredSetting> worse_line(const Decision& c, Findings& findings, sweep::Budget budget,
                                        const sweep::Control& control) {
  const std::optional<Headroom>& headroom = c.robustness.headroom;
  if (!c.can_be_rerun() || !c.robustness.chosen || !headroom || !headroom->has_faults ||
      headroom->asked <= 1)
    return {};
  const random::KeptLaws kept;
  const auto find_rates = [&] {
    return worse_rates(c, findings.headroom.value(), budget, control);
  };
  std::vector<MeasuredSetting> line;
  for (const auto& [cell, rate] : find_once(findings.worse_rates, find_rates)) {
    const auto point = std::ranges::find(c.grid.points, cell, &MeasuredSetting::cell);
    if (point != c.grid.points.end()) line.emplace_back(*point).rate.mean = rate;
  }
  std::ranges::stable_sort(line, is_sooner);
  return line;
}

}  // namespace

Margins margins_of(const Conclusion& c, const Question& question, Findings& findings,
                   const sweep::Control& control) {
  const std::vector<sweep::World> worlds = worlds_of_choice(c);
  if (worlds.empty()) return {};
  const results::Source& source = c.input.source;
  const bool has_room =
      c.meets_limits() || (c.choice.ground == Ground::surely_quiet && c.choice.settings > 1);
  const double whole_ns = side_budget_ns(*c.input.plan);
  Margins out;
  if (question.has_margins && has_room && source.complete && !source.earlier &&
      c.grid.conditions.size() <= kMostConditionsOfMargins &&
      std::ranges::none_of(worlds, is_too_costly)) {
    sweep::Budget budget(budget::kMarginsOfCaveats * whole_ns);
    out.of_faults = find_once(findings.margins, [&] {
      return find_margins(c, worlds, with_usual_limit(question), budget, control);
    });
  }
  // The rest is the same with and without margins, so that cached findings fit both.
  const double rest_ns = std::max(budget::kWorseLineNs, (1 - budget::kMarginsOfCaveats) * whole_ns);
  out.worse_line = worse_line(c, findings, sweep::Budget(rest_ns), control);
  return out;
}

std::vector<sweep::World> worlds_of_choice(const Decision& c) {
  if (c.keeps_unlisted) return worlds_of(c, *c.chosen());
  if (c.input.source.replayed || !c.choice.best || !c.input.plan) return {};
  const sweep::Plan& plan = *c.input.plan;
  std::vector<const MeasuredSetting*> all, points;
  for (const MeasuredSetting& point : c.grid.points) {
    if (is_same_setting(c.grid, point, *c.choice.best)) all.push_back(&point);
  }
  // Axes mostly ascend, so of two conditions with the same bound the later one is worse.
  for (const std::size_t i : evenly(all.size(), kMostConditionsOfMargins))
    points.insert(points.begin(), all[i]);
  std::ranges::stable_sort(points, std::greater(), [](const MeasuredSetting* point) {
    return std::fmax(point->rate.hi, 0);
  });
  std::vector<sweep::World> worlds;
  for (const MeasuredSetting* point : points) {
    if (static_cast<std::size_t>(point->cell) >= plan.cells) return {};
    worlds.push_back(sweep::world_of_cell(plan, static_cast<std::size_t>(point->cell)));
  }
  return worlds;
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

// The user waits for the choice. Margins and the faint line only add remarks, so they share half of
// the estimate's work. After a small estimate they get what a few trials of each margin need.
double side_budget_ns(const sweep::Plan& plan) {
  const auto margins = static_cast<double>(worsenings_of(middle_setting(plan).scenario).size());
  return std::max(budget::kMarginNs * margins,
                  budget::kCaveatsOfEstimate * price_of(plan).estimate_ns);
}

}  // namespace flatline::conclusion
