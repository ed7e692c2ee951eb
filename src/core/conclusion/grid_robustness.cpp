// Tests the choice of a grid with further simulations. It moves the choice to a setting with the
// requested headroom, and then finds the rates of groups of nodes and the incidents.
#include "conclusion/grid_robustness.hpp"

#include <algorithm>
#include <cmath>
#include <map>
#include <memory>
#include <utility>

#include "conclusion/deadline_ties.hpp"
#include "conclusion/findings.hpp"
#include "conclusion/headroom.hpp"
#include "conclusion/incidents.hpp"
#include "conclusion/node_groups.hpp"
#include "conclusion/rerun.hpp"
#include "conclusion/worsening.hpp"
#include "detect/program.hpp"
#include "flatline/random/kept_laws.hpp"
#include "flatline/report/rates.hpp"
#include "rare/scripted.hpp"
#include "rare/teams/team_estimate.hpp"
#include "report/choice/choosing.hpp"
#include "report/choice/grid_gap.hpp"
#include "sweep/axes.hpp"

namespace flatline::study {
namespace {

using report::GridPoint;

// Returns the setting's cell under each condition.
std::vector<std::size_t> cells_of_setting(const report::Grid& grid, const GridPoint& setting) {
  if (grid.conditions.size() == 1) return {static_cast<std::size_t>(setting.cell)};
  std::vector<std::size_t> cells(grid.conditions.size());
  for (const GridPoint& point : grid.points) {
    if (is_same_setting(grid, point, setting))
      cells[point.condition] = static_cast<std::size_t>(point.cell);
  }
  return cells;
}

// The choice and its neighbours along the dial, in the world that is hardest for the choice.
std::vector<std::pair<std::int64_t, double>> worse_rates(const report::Conclusion& c,
                                                         const sweep::Plan& plan,
                                                         const HeadroomChoice& found,
                                                         const Effort& effort) {
  const report::Grid& grid = c.grid;
  GridPoint middle = *c.choice.best;
  for (const GridPoint& point : grid.points) {
    if (point.condition == found.hardest.condition && is_same_setting(grid, point, middle))
      middle = point;
  }
  std::map<std::size_t, std::vector<GridPoint>> by_world;
  for (const GridPoint& point : report::line_around(grid, middle, 1, 1))
    by_world[sweep::outline_of_cell(plan, static_cast<std::size_t>(point.cell)).first_cell]
        .push_back(point);
  std::vector<std::pair<std::int64_t, double>> rates;
  for (const auto& [first, points] : by_world) {
    std::vector<std::size_t> cells;
    cells.reserve(points.size());
    for (const GridPoint& point : points) cells.push_back(static_cast<std::size_t>(point.cell));
    sweep::World world = sweep::world_of_cells(plan, cells);
    Stress stress = found.hardest;
    if (grid.is_of_cluster) stress.group.reset();
    if (!apply_stress(world, stress, found.headroom.asked, {})) return {};
    const auto rows = rerun(world, {{grid.state, rare::Precision::rough}}, effort);
    for (std::size_t i = 0; rows && i < points.size(); ++i) {
      const report::Row& row = row_in_state(rows->cells[i], grid.state);
      const double rate = grid.is_of_cluster
                              ? row.of(report::Measure::alarms_of_cluster).mean * report::kOnceAWeek
                              : row.of(report::Measure::alarms_of_node).mean * report::kOnceAMonth;
      if (!std::isnan(rate)) rates.emplace_back(points[i].cell, rate);
    }
  }
  return rates;
}

void choose_for_headroom(report::Conclusion& c, const sweep::Plan& plan, const Judging& judging,
                         const Effort& effort, report::Robustness& out) {
  const std::deque<GridPoint> settings = settings_of(c.grid);
  report::Candidates all, meeting;
  std::vector<std::vector<std::size_t>> cells;
  std::map<std::vector<std::size_t>, std::size_t> families;
  Contest contest;
  for (const GridPoint& point : settings) {
    all.push_back(&point);
    if (!is_met(point) || (c.asked.limits.empty() && !surely_keeps(point, report::kOnceAMonth)))
      continue;
    meeting.push_back(&point);
    std::vector<std::size_t> family{point.detector};
    for (const std::size_t cell : cells.emplace_back(cells_of_setting(c.grid, point)))
      family.push_back(sweep::outline_of_cell(plan, cell).first_cell);
    contest.settings.push_back({families.emplace(family, families.size()).first->second,
                                point.time.mean, point.messages, measured_rate(point),
                                point.detector});
  }
  contest.worlds_of = [&](const Contest::Numbers& some) {
    std::vector<sweep::World> worlds;
    for (std::size_t condition = 0; condition < c.grid.conditions.size(); ++condition) {
      std::vector<std::size_t> own;
      own.reserve(some.size());
      for (const std::size_t s : some) own.push_back(cells[s][condition]);
      worlds.push_back(sweep::world_of_cells(plan, own));
    }
    return worlds;
  };
  contest.best_of = [&](const Contest::Numbers& some) {
    report::Candidates left;
    left.reserve(some.size());
    for (const std::size_t s : some) left.push_back(meeting[s]);
    const report::Choice choice = choose(c.grid, c.asked, left);
    Contest::Numbers best;
    for (const std::size_t s : some) {
      if (meeting[s]->cell == choice.best->cell) best.insert(best.begin(), s);
      if (choice.faster && meeting[s]->cell == choice.faster->cell) best.push_back(s);
    }
    return best;
  };
  const HeadroomChoice found = find_once(effort, &Findings::headroom, [&] {
    return choose_with_headroom(contest, *judging.headroom, with_usual_limit(judging), effort);
  });
  out.headroom = found.headroom;
  if (!found.headroom.obstacle.empty()) return;
  for (const auto& [setting, headroom] : found.rivals)
    out.rivals[meeting[setting]->cell] = headroom;
  c.asked.preferred = meeting[found.setting]->cell;
  if (c.choice.best->cell != c.asked.preferred) out.without_headroom = c.choice.best;
  c.choice = choose(c.grid, c.asked, all);
}

// If the timeout is a multiple of the interval, a heartbeat is due just at the deadline. This tries
// slightly longer timeouts, and reports one that removes over two thirds of the false alarms.
std::optional<report::TimeoutTie> find_timeout_tie(sweep::World world, const std::string& state,
                                                   const Effort& effort) {
  const sweep::Cell own = world.cells.front();
  const protocol::PushSettings& push = world.scenario.push;
  if (own.judged.info->name != "fixed_timeout" || push.asks ||
      !are_pairs_independent(world.scenario))
    return std::nullopt;
  const Duration timeout = std::get<Duration>(own.judged.setting.front().value());
  if (timeout.ns % push.interval.ns != 0) return std::nullopt;
  const std::vector<Duration> steps{push.interval / 20, push.interval / 4};
  for (const Duration step : steps)
    world.cells.emplace_back(own).judged.setting.front() = timeout + step;
  prepare_rerun(world, {});
  constexpr double kMostNs = 5e8, kNearlyAsGood = 0.9;
  if (count_ns(world) > kMostNs) return std::nullopt;
  const auto rows = rerun(world, {{state, rare::Precision::rough}}, effort);
  std::optional<report::TimeoutTie> out;
  const auto rate_of = [&](std::size_t cell) {
    return row_in_state(rows->cells[cell], state).of(report::Measure::mistake_rate);
  };
  for (std::size_t i = 0; rows && i < steps.size(); ++i) {
    const report::Estimate now = rate_of(0), then = rate_of(i + 1);
    const double spared = 1 - std::fmax(then.mean, 0) / now.mean;
    if (then.hi < now.lo && 3 * spared > 2 && (!out || out->spared < kNearlyAsGood * spared))
      out = {steps[i].seconds(), spared};
  }
  return out;
}

// The reader cares about the choice, and else about a large gain for the setting that runs today.
std::optional<report::TimeoutTie> timeout_tie_in(const report::Conclusion& c,
                                                 const sweep::Plan& plan, Effort effort) {
  constexpr double kMostNs = 1e9, kNearlyAll = 0.85;
  effort.rerun_ns = kMostNs;
  const auto find_in = [&](const GridPoint& point) {
    const sweep::World world = sweep::world_of_cell(plan, static_cast<std::size_t>(point.cell));
    return point.rate.has_mean() ? find_timeout_tie(world, c.grid.state, effort) : std::nullopt;
  };
  std::optional<report::TimeoutTie> tie = find_in(*c.choice.best);
  const auto today =
      std::ranges::find_if(c.grid.points, [&](const auto& point) { return is_today(c, point); });
  if (tie || today == c.grid.points.end() || is_same_setting(c.grid, *today, *c.choice.best))
    return tie;
  tie = find_in(*today);
  if (!tie || tie->spared < kNearlyAll) return std::nullopt;
  tie->is_of_choice = false;
  return tie;
}

void add_details(const report::Conclusion& c, const sweep::Plan& plan, const Judging& judging,
                 const Effort& effort, report::Robustness& out) {
  constexpr std::size_t kMostWorlds = 4;
  const GridPoint& best = *c.choice.best;
  const sweep::World worst = sweep::world_of_cell(plan, static_cast<std::size_t>(best.cell));
  if (detect::is_program(*worst.cells.front().judged.info)) return;
  std::vector<sweep::World> worlds;
  std::vector<std::optional<std::int64_t>> lost;
  for (const std::size_t cell : cells_of_setting(c.grid, best)) {
    sweep::World world = sweep::world_of_cell(plan, cell);
    lost.push_back(lost_in_a_row(world, c.grid.state));
    add_unchangeable(world.scenario, out.without_margin);
    if (c.grid.conditions.size() <= kMostWorlds) worlds.push_back(std::move(world));
  }
  out.counts_loss = worst.scenario.down_to && rare::only_counts_loss(worst.scenario);
  // A short crash makes a false alarm only if the wait ends just after the restart, which is rare.
  constexpr double kManyShort = 0.25;
  out.omits_restarts = best.is_estimated && !rare::is_coupled(worst.scenario) &&
                       rare::restarts_may_alarm(worst.scenario, best.time.mean, kManyShort);
  out.lost_in_a_row = *std::ranges::min_element(lost);
  const auto add_groups = [&] {
    out.groups = find_once(effort, &Findings::groups,
                           [&] { return group_rates(worlds, judging, c.grid.state, effort); });
  };
  const auto add_incident = [&] {
    if (!best.rate.has_mean()) return;
    out.incident = find_once(effort, &Findings::incident, [&] {
      return incident_in(worst, c.grid.state, best.time.mean,
                         best.cluster_rate.mean / best.watched / report::kOnceAMonth);
    });
  };
  // An incident takes one thread, so the groups run beside it.
  sweep::Cores(effort.jobs > 1 ? 1 : 0).for_each(2, [&](std::size_t job) {
    job == 0 ? add_groups() : add_incident();
  });
}

}  // namespace

Judging with_usual_limit(Judging judging) {
  if (judging.targets.empty()) judging.targets = given_targets({}, {"1/month"});
  return judging;
}

void add_robustness(report::Conclusion& c, const sweep::Plan* plan, const Judging& judging,
                    const Effort& effort) {
  if (!c.choice.best) return;
  const random::KeptLaws kept;
  report::Robustness out;
  out.deadline_ties = count_ties_as_late(c, plan, judging, effort);
  const report::Source& source = c.input.source;
  const std::string obstacle = source.replayed    ? "a recording has no faults to make worse"
                               : source.earlier   ? "an earlier flatline made these results"
                               : !source.complete ? "these results are incomplete"
                               : plan == nullptr  ? "the folder's scenario cannot be run again"
                                                  : "";
  if (judging.headroom && !obstacle.empty()) {
    out.headroom = {*judging.headroom, obstacle};
  } else if (judging.headroom && !is_proved(c.choice)) {
    out.headroom = {*judging.headroom, "it needs a setting that surely meets the targets"};
  } else if (judging.headroom && plan != nullptr) {
    choose_for_headroom(c, *plan, judging, effort, out);
  }
  if (obstacle.empty() && plan != nullptr && c.choice.best)
    add_details(c, *plan, judging, effort, out);
  c.robustness = std::make_shared<const report::Robustness>(std::move(out));
}

bool can_be_rerun(const report::Conclusion& c, const sweep::Plan& plan) {
  const auto is_planned = [&](const GridPoint& point) {
    return static_cast<std::size_t>(point.cell) < plan.cells;
  };
  return !c.input.source.earlier && c.input.source.complete && c.grid.situation == c.input.facts &&
         std::ranges::all_of(c.grid.points, is_planned);
}

void add_minor_remarks(report::Conclusion& c, const sweep::Plan& plan, const Effort& effort) {
  if (!c.choice.best || !can_be_rerun(c, plan)) return;
  const random::KeptLaws kept;
  report::Robustness out = robustness_of(c);
  if (c.asked.preferred && effort.findings != nullptr && out.headroom && out.headroom->has_faults &&
      out.headroom->asked > 1) {
    const auto find_rates = [&] {
      return worse_rates(c, plan, effort.findings->headroom.value(), effort);
    };
    for (const auto& [cell, rate] : find_once(effort, &Findings::worse_rates, find_rates)) {
      const auto point = std::ranges::find(c.grid.points, cell, &GridPoint::cell);
      if (point != c.grid.points.end()) out.worse_line.emplace_back(*point).rate.mean = rate;
    }
    std::ranges::stable_sort(out.worse_line, report::is_sooner);
  }
  if (!c.asked.survives && !is_on_measured_line(c, *c.choice.best) &&
      c.grid.detectors[c.choice.best->detector].kind != detect::kProgram)
    out.tie = find_once(effort, &Findings::tie, [&] { return timeout_tie_in(c, plan, effort); });
  c.robustness = std::make_shared<const report::Robustness>(std::move(out));
}

}  // namespace flatline::study
