// With constant delays, a heartbeat can arrive exactly on its deadline. The tables count it as in
// time, but any real jitter would often make it late. So this file simulates such settings again
// with a deadline that is 1 ns earlier, and chooses anew until no named setting gets worse.
#include "conclusion/deadline_ties.hpp"

#include <algorithm>
#include <cmath>
#include <iterator>
#include <memory>
#include <set>
#include <utility>

#include "conclusion/rerun.hpp"
#include "flatline/report/rates.hpp"
#include "flatline/study/dial.hpp"
#include "flatline/study/failure.hpp"
#include "rare/scripted.hpp"
#include "report/choice/choosing.hpp"
#include "report/choice/contenders.hpp"
#include "report/choice/shortlist.hpp"
#include "report/input/facts.hpp"
#include "sweep/axes.hpp"
#include "world/link_rules.hpp"

namespace flatline::study {
namespace {

using report::GridPoint;

bool has_constant_delay(const world::Model& model) {
  const auto is_constant = [](const auto& distribution) {
    return distribution && distribution->family == random::Family::constant;
  };
  return !model.default_link.delay ||
         (model.zones && (!model.zones->jitter || is_constant(model.zones->jitter))) ||
         any_link_rule(model, [&](const world::LinkRule& rule) { return is_constant(rule.delay); });
}

// The places in World::cells whose timeout or margin ends just when a heartbeat arrives.
std::vector<std::size_t> tied_cells(const sweep::World& world) {
  const protocol::PushSettings& push = world.scenario.push;
  if (push.interval.ns <= 0 || push.jitter_of != protocol::JitterOf::none || push.gossips ||
      !has_constant_delay(world.scenario.world))
    return {};
  sweep::PlanSummary links;
  links.add(rare::without_one_offs(world.scenario), world.first_cell);
  std::vector<std::size_t> out;
  for (std::size_t c = 0; c < world.cells.size(); ++c) {
    const sim::JudgedSetting& judged = world.cells[c].judged;
    const std::optional<std::size_t> dial = dial_of(*judged.info);
    const bool is_timeout = judged.info->name == "fixed_timeout";
    if (!dial || (!is_timeout && judged.info->parameters[*dial].name != "margin")) continue;
    const auto* wait = std::get_if<Duration>(&judged.setting[*dial].value());
    // Only the next heartbeat meets a deadline without a loss, and TCP repeats a lost one.
    const auto ties = [&](Duration time) {
      return time.ns % push.interval.ns == 0 &&
             (time == push.interval || (links.loses_or_cuts && links.has_udp));
    };
    if (wait != nullptr && wait->ns > 0 &&
        (ties(*wait) || ties(*wait + judged.dead_after.value_or(Duration{}))))
      out.push_back(c);
  }
  return out;
}

// Without a plan, only the row of the choice tells the interval, and whether heartbeats were lost.
bool seems_tied(const report::Conclusion& c, const GridPoint& best) {
  using report::Measure;
  constexpr double kNear = 0.02;
  const auto& parameters = c.grid.table.parameters;
  double timeout_s = report::kAbsent;
  for (std::size_t p = 0; p < parameters.size(); ++p) {
    if (parameters[p].name == "timeout")
      timeout_s = std::fmax(timeout_s, c.grid.value_of(best, p).number);
  }
  if (c.grid.detectors[best.detector].kind != "fixed_timeout") return false;
  bool is_tied = false;
  const auto done = c.input.cells([&](const results::Table& batch) -> Result<std::monostate> {
    results::Table own{batch.columns, {}};
    std::ranges::copy_if(batch.rows, std::back_inserter(own.rows),
                         [&](const auto& row) { return row.front() == results::Cell(best.cell); });
    if (own.rows.empty()) return std::monostate{};
    const report::Row row = value_or_fail(report::read_rows(own), kInputOutput).rows.front();
    const double beats = timeout_s * row.of(Measure::mistake_rate).hi * report::kOnceAnHour /
                         row.of(Measure::mistakes_per_heartbeat).hi;
    is_tied |= std::abs(beats - std::round(beats)) < kNear &&
               (beats < 1 + kNear || row.of(Measure::delivered_ratio).mean < 1);
    return std::monostate{};
  });
  return done && is_tied;
}

// Late ties only add false alarms, so a setting that is not named cannot win by them.
std::vector<const GridPoint*> named_points(const report::Conclusion& c, bool has_headroom) {
  const report::Choice& choice = c.choice;
  std::vector<GridPoint> named = choice.trade_offs;
  named.insert(named.end(), choice.rivals.begin(), choice.rivals.end());
  for (const report::Contender& one : contenders_of(c)) named.push_back(one.best);
  for (const report::ShortRow& row : shortlist_of(c)) named.push_back(row.at);
  for (const auto& one : {choice.faster, choice.cheaper, choice.second, choice.runner_up,
                          choice.in_time, choice.quiet_enough, choice.survivor}) {
    if (one) named.push_back(*one);
  }
  for (const report::ConditionChoice& under : c.by_condition) {
    if (under.choice.best) named.push_back(*under.choice.best);
  }
  std::vector<const GridPoint*> out;
  for (const GridPoint& point : c.grid.points) {
    const auto is_it = [&](const GridPoint& one) { return is_same_setting(c.grid, point, one); };
    if ((has_headroom && is_met(point)) || std::ranges::any_of(named, is_it)) out.push_back(&point);
  }
  return out;
}

// Adds the rows of the cells that have more false alarms with late ties. The noise of an estimate
// does not count as more. Returns false if the world cannot be simulated again.
bool add_late_rows(sweep::World world, const report::Grid& grid, const Judging& judging,
                   const Effort& effort, report::Facts& facts) {
  const std::vector<std::size_t> tied = tied_cells(world);
  if (tied.empty()) return true;
  const std::vector<sweep::Cell> all = std::exchange(world.cells, {});
  for (const std::size_t c : tied) world.cells.push_back(all[c]);
  const std::size_t first_cell = world.first_cell;
  prepare_rerun(world, judging);
  std::vector<sweep::WantedRate> wanted{{grid.state}};
  for (const scenario::Target& target : judging.targets) {
    if (target.is_rate()) wanted.push_back({target.state});
  }
  const auto found = rerun(world, wanted, effort);
  for (std::size_t i = 0; found && i < tied.size(); ++i) {
    const auto cell = static_cast<std::int64_t>(first_cell + tied[i]);
    const auto point = std::ranges::lower_bound(grid.points, cell, {}, &GridPoint::cell);
    if (point == grid.points.end() || point->cell != cell) continue;
    const double given =
        point->is_estimated ? point->cluster_rate.hi : std::fmax(point->cluster_rate.mean, 0);
    const report::Row& late = row_in_state(found->cells[i], grid.state);
    if (!(late.of(report::Measure::alarms_of_cluster).mean * report::kOnceAWeek >
          given * report::kRoundingOfLimit))
      continue;
    for (const sweep::WantedRate& one : wanted)
      facts.late_rows[cell].push_back(row_in_state(found->cells[i], one.state));
  }
  return found.has_value();
}

}  // namespace

bool has_ties(const sweep::World& world) {
  return !tied_cells(world).empty();
}

void move_tied_deadlines(sweep::World& world) {
  for (const std::size_t c : tied_cells(world)) {
    sim::JudgedSetting& judged = world.cells[c].judged;
    std::get<Duration>(judged.setting[dial_of(*judged.info).value()].value()) -= nanoseconds(1);
  }
}

report::DeadlineTies count_ties_as_late(report::Conclusion& c, const sweep::Plan* plan,
                                        const Judging& judging, const Effort& effort) {
  const report::Choice given = c.choice;
  const auto is_tied = [&](const GridPoint& point) {
    return has_ties(sweep::world_of_cell(*plan, static_cast<std::size_t>(point.cell)));
  };
  if (plan == nullptr) return {.is_untried = seems_tied(c, given.best.value())};
  if (c.input.source.earlier || !c.input.source.complete)
    return {.is_untried = is_tied(given.best.value())};
  report::Facts facts = *c.input.facts;
  std::set<const sweep::WorldOutline*> done, failed;
  const auto outline_of = [&](const GridPoint& point) {
    return &sweep::outline_of_cell(*plan, static_cast<std::size_t>(point.cell));
  };
  while (true) {
    for (const GridPoint* point : named_points(c, judging.headroom.has_value())) {
      const sweep::WorldOutline* outline = outline_of(*point);
      if (done.insert(outline).second &&
          !add_late_rows(plan->how(*plan, *outline), c.grid, judging, effort, facts))
        failed.insert(outline);
    }
    if (facts.late_rows.size() == c.input.facts->late_rows.size()) break;
    c.input.facts = std::make_shared<const report::Facts>(facts);
    const std::size_t meeting = c.meeting;  // The exit code keeps the rule of the tables.
    c = value_or_fail(report::conclude(std::move(c.input), std::move(c.asked)), kInputOutput);
    c.meeting = meeting;
  }
  const std::optional<GridPoint>& best = c.choice.best;
  const bool has_moved = best && !is_same_setting(c.grid, *best, given.best.value());
  return {.is_untried = best && failed.contains(outline_of(*best)) && is_tied(*best),
          .change_verdict = is_proved(given) && !is_proved(c.choice),
          .choice_of_tables = has_moved && is_proved(given) ? given.best : std::nullopt};
}

}  // namespace flatline::study
