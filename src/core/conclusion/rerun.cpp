// Simulates a few settings again in a changed world, and measures them as a sweep would.
#include "conclusion/rerun.hpp"

#include <algorithm>
#include <cmath>
#include <span>
#include <utility>

#include "conclusion/deadline_ties.hpp"
#include "conclusion/lot_judge.hpp"
#include "flatline/base/holds.hpp"
#include "flatline/qos/measures.hpp"
#include "flatline/rare/estimate.hpp"
#include "flatline/rare/one_offs.hpp"
#include "flatline/sim/knowledge.hpp"
#include "flatline/study/months.hpp"
#include "flatline/sweep/execute.hpp"
#include "flatline/world/fault_list.hpp"
#include "rare/scripted.hpp"
#include "rare/teams/team_estimate.hpp"
#include "scenario/node_sample.hpp"
#include "sweep/axes.hpp"
#include "sweep/estimated.hpp"
#include "sweep/world_measurer.hpp"

namespace flatline::study {
namespace {

constexpr double kPingNs = 300;  // of a ping, or of any heartbeat on the event engine
// So many heartbeats give the detection time of a detector without memory.
constexpr double kHeartbeatsForTimes = 1e5;

// Where rates are estimated, the ordinary run only has to give the detection time.
void shorten_run(sweep::World& world) {
  scenario::Scenario& scenario = world.scenario;
  if (!scenario.down_to || rare::last_set_time(scenario).ns > 0) return;
  constexpr std::int64_t kFewestIntervals = 1000;
  const auto heartbeats = static_cast<double>(sim::heartbeats_of(scenario, scenario.duration));
  const double part = std::min(1.0, kHeartbeatsForTimes / heartbeats);
  const Duration enough{std::llround(part * static_cast<double>(scenario.duration.ns))};
  scenario.duration =
      std::min(scenario.duration, std::max(enough, scenario.push.interval * kFewestIntervals));
}

RowsOfCells measured_rows(const sweep::World& world, const qos::Tally& tally,
                          const sweep::WorldMeasurer& measurer,
                          const std::optional<sweep::Estimated>& estimated) {
  RowsOfCells rows(world.cells.size());
  for (const sim::JudgedRow& judged : sweep::judged_rows(world)) {
    const std::vector<qos::Estimate> all = measurer.measure(judged.tallied, 0, estimated).measures;
    report::Row& row = rows[judged.setting].emplace_back();
    row.state = name_of(judged.state);
    for (std::size_t m = 0; m < row.measures.size(); ++m) {
      const qos::Estimate& one = all[qos::measure_index(report::kMeasureColumns[m])];
      row.measures[m] = {one.mean.value_or(report::kAbsent), one.lo.value_or(report::kAbsent),
                         one.hi.value_or(report::kAbsent)};
    }
    for (const auto count : tally.rows[judged.tallied].causes)
      row.causes.push_back(static_cast<double>(count));
    if (!estimated) continue;
    row.counted_because = estimated->why_counted(judged.tallied, all);
    const std::vector<results::Cell> cells = estimated->cells(judged.tallied, all);
    row.estimated = results::cell_text(cells.front());
    for (const results::Cell& cell : cells) {
      if (const double* share = std::get_if<double>(&cell)) row.shares.push_back(*share);
    }
    row.shares.resize(row.causes.size());
  }
  return rows;
}

bool fails_a_time_limit(const std::vector<report::Row>& rows, const Judging& judging) {
  for (std::size_t t = 0; t < judging.targets.size(); ++t) {
    if (!judging.targets[t].is_rate() &&
        LotJudge(rows, judging).judge({0, rows.size()}, t).standing != Standing::met)
      return true;
  }
  return false;
}

}  // namespace

bool is_memoryless_in(const sweep::World& world) {
  if (world.scenario.team) return false;
  const qos::Knowledge knowledge = sim::knowledge_of(world.scenario, settings_in(world.cells));
  if (std::ranges::any_of(knowledge.windows_s, [](double window) { return window > 0; }))
    return false;
  const std::vector<NodeId>& monitors = world.scenario.push.to;
  const auto has_monitor = [&](const std::vector<NodeId>& nodes) {
    return std::ranges::any_of(nodes, [&](NodeId node) { return holds(monitors, node); });
  };
  for (const auto& fault : list_of(world.scenario.world.faults)) {
    if (fault.kind == world::FaultKind::crash || fault.kind == world::FaultKind::gray_failure)
      continue;
    if (fault.together != nullptr && has_monitor(*fault.together)) return false;
    if (fault.target == nullptr) continue;
    if (has_monitor(fault.target->nodes) ||
        std::ranges::any_of(fault.target->places, has_monitor, &world::Place::nodes))
      return false;
  }
  return true;
}

double ordinary_ns(const sweep::World& world) {
  const sweep::WorldOutline outline = sweep::plan_of({world}).worlds.front();
  return outline.coupled || world.scenario.push.asks ? kPingNs * outline.heartbeats
                                                     : sweep::expected_ns(outline);
}

void prepare_rerun(sweep::World& world, const Judging& judging) {
  // A limit on the 99.9th percentile or on the maximum needs the whole run.
  const bool needs_tail = std::ranges::any_of(judging.targets, [](const auto& target) {
    return target.measure == "detection_time_p999_s" || target.measure == "detection_time_max_s";
  });
  world.scenario = rare::without_one_offs(std::move(world.scenario));
  move_tied_deadlines(world);
  const bool needs_no_time =
      !judging.targets.empty() && std::ranges::all_of(judging.targets, &scenario::Target::is_rate);
  // A team gets its detection times from crash experiments.
  if (needs_no_time || (!needs_tail && (world.scenario.team || is_memoryless_in(world))))
    shorten_run(world);
}

std::vector<sweep::WantedRate> wanted_for(const Judging& judging,
                                          const scenario::Scenario& scenario, double share) {
  std::vector<sweep::WantedRate> wanted;
  for (const scenario::Target& target : judging.targets) {
    if (!target.is_rate()) continue;
    const double limit = target.most * monthly_per(target, watched_in_all(scenario)) * share;
    wanted.push_back({target.state, rare::Precision::side_unseen, limit});
  }
  return wanted;
}

std::optional<RerunResult> rerun(const sweep::World& world,
                                 const std::vector<sweep::WantedRate>& wanted, const Effort& effort,
                                 const Judging& judging, double* work) {
  const bool estimates = world.scenario.down_to && !wanted.empty();
  if (estimates && !rare::obstacle_in(world.scenario).empty()) return std::nullopt;
  const sweep::Plan plan = sweep::plan_of({world});
  sweep::ExecuteOptions options;
  options.engine = sweep::suitable_engine(plan);
  options.stop = effort.stop;
  options.jobs = std::max(1U, effort.jobs);
  std::optional<qos::Tally> tally;
  const auto keep = [&](std::size_t, const sweep::World&, const qos::Tally& sum) { tally = sum; };
  if (sweep::execute_in_memory(std::span(&plan, 1), keep, options).outcome !=
          sweep::Outcome::finished ||
      !tally)
    return std::nullopt;
  double unread = 0;
  if (work == nullptr) work = &unread;
  *work += ordinary_ns(world);
  const bool has_time_limit = !std::ranges::all_of(judging.targets, &scenario::Target::is_rate);
  const bool needs_times = judging.targets.empty() || has_time_limit;
  auto crashes = needs_times ? sweep::crash_experiments(world, *tally, 1) : std::nullopt;
  if (crashes) *work += rare::expected_crashes_ns(world.scenario);
  const sweep::WorldMeasurer measurer(world, *tally, std::move(crashes));
  if (!estimates || has_time_limit) {
    RerunResult counted{measured_rows(world, *tally, measurer, std::nullopt), estimates};
    const auto is_slow = [&](const auto& rows) { return fails_a_time_limit(rows, judging); };
    if (!estimates || std::ranges::all_of(counted.cells, is_slow)) return counted;
  }
  const auto go_on = [&, most = *work + effort.rerun_ns](double) {
    return *work < most && (effort.stop == nullptr || !*effort.stop);
  };
  sweep::Cores cores(options.jobs - 1);
  const std::optional<sweep::Estimated> estimated =
      sweep::Estimated::of(world, go_on, &cores, wanted, work);
  if (!estimated) return std::nullopt;
  return RerunResult{measured_rows(world, *tally, measurer, estimated)};
}

}  // namespace flatline::study
