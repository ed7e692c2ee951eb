// Tests the choice of a grid with further simulations. It moves the choice to a setting with the
// requested headroom, and then finds the rates of groups of nodes and the incidents.
#include "conclusion/grid_robustness.hpp"

#include <algorithm>
#include <cmath>
#include <map>
#include <span>
#include <utility>

#include "conclusion/findings.hpp"
#include "conclusion/headroom.hpp"
#include "conclusion/incidents.hpp"
#include "conclusion/node_groups.hpp"
#include "conclusion/rerun.hpp"
#include "conclusion/worsening.hpp"
#include "detect/program.hpp"
#include "random/kept_laws.hpp"
#include "rare/scripted.hpp"
#include "rare/teams/team_estimate.hpp"
#include "report/choice/choosing.hpp"
#include "report/choice/current.hpp"
#include "report/choice/grid_gap.hpp"
#include "report/text/rates.hpp"
#include "sim/uncertainty/knowledge.hpp"
#include "study/question_plan.hpp"
#include "sweep/axes.hpp"

namespace flatline::study {
namespace {

using report::GridPoint;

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
      const double rate =
          grid.is_of_cluster
              ? row.of(report::Measure::alarms_of_cluster).mean * report::kOnceAWeek
              : row.judged(report::Measure::alarms_of_node).mean * report::kOnceAMonth;
      if (!std::isnan(rate)) rates.emplace_back(points[i].cell, rate);
    }
  }
  return rates;
}

// REQUIRES: the conclusion and `meeting` outlive the result.
Contest::Rule rule_for(const report::Conclusion& c, Preference prefer,
                       const report::Candidates& meeting) {
  report::Asked asked = c.asked;
  asked.prefer = prefer;
  return [&c, &meeting, asked](const Contest::Numbers& some) {
    report::Candidates left;
    left.reserve(some.size());
    for (const std::size_t s : some) left.push_back(meeting[s]);
    const report::Choice choice = choose(c.grid, asked, left);
    Contest::Numbers best;
    for (const std::size_t s : some) {
      if (meeting[s]->cell == choice.best->cell) best.insert(best.begin(), s);
      if (choice.faster && meeting[s]->cell == choice.faster->cell) best.push_back(s);
    }
    return best;
  };
}

void choose_for_headroom(report::Conclusion& c, const sweep::Plan& plan, const Judging& judging,
                         const Effort& effort) {
  const std::deque<GridPoint> settings = settings_of(c.grid);
  report::Candidates all, meeting;
  std::vector<std::vector<std::size_t>> cells;
  std::map<std::vector<std::size_t>, std::size_t> families;
  Contest contest;
  contest.is_proved = !c.input.source.understates;
  for (const GridPoint& point : settings) {
    all.push_back(&point);
    if (!is_met(point) || (c.asked.limits.empty() && !surely_keeps(point, report::kOnceAMonth)))
      continue;
    meeting.push_back(&point);
    std::vector<std::size_t> family;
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
  // The rule that holds without --prefer comes first.
  report::Asked plain = c.asked;
  plain.prefer.reset();
  std::vector<Preference> order(report::kPreferences.begin(), report::kPreferences.end());
  std::stable_partition(order.begin(), order.end(),
                        [&](auto one) { return one == preference_of(plain); });
  contest.best_of = rule_for(c, order.front(), meeting);
  for (const Preference prefer : std::span(order).subspan(1)) {
    contest.further_rules.push_back(rule_for(c, prefer, meeting));
    if (prefer == c.asked.prefer) contest.chosen_rule = contest.further_rules.size();
  }
  // The answer also says whether today's setting may stay.
  contest.further_rules.emplace_back([&](const Contest::Numbers& some) {
    const auto now = std::ranges::find_if(some, [&](auto s) { return is_current(c, *meeting[s]); });
    return now == some.end() ? contest.best_of(some) : Contest::Numbers{*now};
  });
  const HeadroomChoice found = find_once(effort, &Findings::headroom, [&] {
    return choose_with_headroom(contest, *judging.headroom, with_usual_limit(judging), effort);
  });
  c.headroom = found.headroom;
  if (!found.headroom.obstacle.empty()) return;
  for (const auto& [setting, headroom] : found.rivals) c.rivals[meeting[setting]->cell] = headroom;
  for (const auto& [setting, holds] : found.tried) c.has_headroom[meeting[setting]->cell] = holds;
  for (std::size_t rule = 0; rule < order.size(); ++rule)
    c.picks[order[rule]] =
        meeting[rule < found.picks.size() ? found.picks[rule] : found.setting]->cell;
  c.asked.preferred = meeting[found.setting]->cell;
  if (c.choice.best->cell != c.asked.preferred) c.without_headroom = c.choice.best;
  c.choice = choose(c.grid, c.asked, all);
}

// Where an older table understates rates, only a setting that holds in today's simulation is met.
void confirm_older(report::Conclusion& c, const sweep::Plan& plan, Judging judging,
                   const Effort& effort) {
  const bool wants_headroom = judging.headroom.has_value();
  judging.headroom = judging.headroom.value_or(1);
  choose_for_headroom(c, with_needed_estimate(plan), judging, effort);
  const bool has_none = !c.headroom->factor;
  if (wants_headroom && !has_none) return;
  const auto doubt = [&](GridPoint& point) {
    if (is_met(point) && (has_none || c.lacks_headroom(point.cell)))
      point.verdict.standing = point.verdict.recurring = report::Standing::undecided;
  };
  for (GridPoint& point : c.grid.points) doubt(point);
  doubt(*c.choice.best);
  if (has_none) c.choice.ground = report::Ground::open;
  c.has_headroom.clear();
  c.headroom.reset();
  c.without_headroom.reset();
}

// Whether the false alarms of restarts come from a window that is empty. A node that returns late
// makes others, but only if its crash was too short to be detected.
bool has_empty_window(const sweep::World& world, const GridPoint& best) {
  const sim::JudgedSetting& judged = world.cells.front().judged;
  if (world.scenario.team || detect::samples_wanted(*judged.info, judged.setting) == 0)
    return false;
  const double share = best.cause_percents[static_cast<std::size_t>(qos::Cause::restart)] / 100.0;
  return 2 * rare::late_returns_per_second(world.scenario, best.time.mean) <
         share * best.node_rate.mean;
}

void add_details(report::Conclusion& c, const sweep::Plan& plan, const Judging& judging,
                 const Effort& effort) {
  constexpr std::size_t kMostWorlds = 4;
  const GridPoint& best = *c.choice.best;
  const sweep::World worst = sweep::world_of_cell(plan, static_cast<std::size_t>(best.cell));
  if (detect::is_program(*worst.cells.front().judged.info)) return;
  std::vector<sweep::World> worlds;
  std::vector<std::optional<std::int64_t>> lost;
  for (const std::size_t cell : cells_of_setting(c.grid, best)) {
    sweep::World world = sweep::world_of_cell(plan, cell);
    lost.push_back(lost_in_a_row(world, c.grid.state));
    add_unchangeable(world.scenario, c.without_margin);
    if (c.grid.conditions.size() <= kMostWorlds) worlds.push_back(std::move(world));
  }
  c.counts_loss = worst.scenario.down_to && rare::only_counts_loss(worst.scenario);
  const std::vector<qos::Trouble> troubles = sim::knowledge_of(worst.scenario).troubles;
  c.has_forgetful_monitor =
      !worst.scenario.push.asks && std::ranges::any_of(troubles, &qos::Trouble::ends_waits);
  c.has_empty_window = has_empty_window(worst, best);
  c.lost_in_a_row = *std::ranges::min_element(lost);
  const auto add_groups = [&] {
    c.groups = find_once(effort, &Findings::groups,
                         [&] { return group_rates(worlds, judging, c.grid.state, effort); });
    // The worst group keeps the figure that was judged.
    const auto judged = std::ranges::find_if(c.groups, [&](const report::GroupRate& one) {
      return sweep::name_of_group(one.names) == c.grid.groups[best.group];
    });
    if (judged == c.groups.end()) return;
    const auto& [mean, lo, hi] = best.node_rate;
    judged->monthly = {mean / report::kOnceAMonth, lo / report::kOnceAMonth,
                       hi / report::kOnceAMonth};
    std::rotate(c.groups.begin(), judged, judged + 1);
  };
  const auto add_incident = [&] {
    if (std::isnan(best.average)) return;
    c.incident = find_once(effort, &Findings::incident, [&] {
      return incident_in(worst, c.grid.state, best.time.mean, best.average / report::kOnceAMonth);
    });
  };
  // An incident takes one thread, so the groups run beside it.
  sweep::Cores(effort.jobs > 1 ? 1 : 0).for_each(2, [&](std::size_t job) {
    job == 0 ? add_groups() : add_incident();
  });
}

}  // namespace

std::vector<std::size_t> cells_of_setting(const report::Grid& grid, const GridPoint& setting) {
  if (grid.conditions.size() == 1) return {static_cast<std::size_t>(setting.cell)};
  std::vector<std::size_t> cells(grid.conditions.size());
  for (const GridPoint& point : grid.points) {
    if (is_same_setting(grid, point, setting))
      cells[point.condition] = static_cast<std::size_t>(point.cell);
  }
  return cells;
}

Judging with_usual_limit(Judging judging) {
  if (judging.targets.empty()) judging.targets = given_targets({}, {"1/month"});
  return judging;
}

void add_robustness(report::Conclusion& c, const sweep::Plan* plan, const Judging& judging,
                    const Effort& effort) {
  if (!c.choice.best) return;
  const random::KeptLaws kept;
  const report::Source& source = c.input.source;
  const std::string obstacle = source.replayed    ? "a recording has no faults to make worse"
                               : source.earlier   ? "an earlier flatline made these results"
                               : !source.complete ? "these results are incomplete"
                               : plan == nullptr  ? "the folder's scenario cannot be run again"
                                                  : "";
  if (judging.headroom && !obstacle.empty()) {
    c.headroom = {*judging.headroom, obstacle};
  } else if (judging.headroom && !is_proved(c.choice)) {
    c.headroom = {*judging.headroom, "it needs a setting that surely meets the targets"};
  } else if (source.understates && obstacle.empty() && is_proved(c.choice) &&
             std::ranges::any_of(judging.targets, &scenario::Target::is_rate)) {
    confirm_older(c, *plan, judging, effort);
  } else if (judging.headroom && plan != nullptr) {
    choose_for_headroom(c, *plan, judging, effort);
  }
  if (obstacle.empty() && plan != nullptr && c.choice.best) add_details(c, *plan, judging, effort);
}

bool can_be_rerun(const report::Conclusion& c, const sweep::Plan& plan) {
  const auto is_planned = [&](const GridPoint& point) {
    return static_cast<std::size_t>(point.cell) < plan.cells;
  };
  return !c.input.source.earlier && c.input.source.complete && c.grid.facts.is_planned &&
         std::ranges::all_of(c.grid.points, is_planned);
}

void add_worse_line(report::Conclusion& c, const sweep::Plan& plan, const Effort& effort) {
  if (!c.choice.best || !can_be_rerun(c, plan)) return;
  const random::KeptLaws kept;
  if (c.asked.preferred && effort.findings != nullptr && c.headroom && c.headroom->has_faults &&
      c.headroom->asked > 1) {
    const auto find_rates = [&] {
      return worse_rates(c, plan, effort.findings->headroom.value(), effort);
    };
    for (const auto& [cell, rate] : find_once(effort, &Findings::worse_rates, find_rates)) {
      const auto point = std::ranges::find(c.grid.points, cell, &GridPoint::cell);
      if (point != c.grid.points.end()) c.worse_line.emplace_back(*point).rate.mean = rate;
    }
    std::ranges::stable_sort(c.worse_line, report::is_sooner);
  }
}

}  // namespace flatline::study
