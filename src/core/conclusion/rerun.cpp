// Simulates a few settings again in a changed world, and measures them as a sweep would.
#include "conclusion/rerun.hpp"

#include <algorithm>
#include <cmath>
#include <utility>

#include "conclusion/lot_judge.hpp"
#include "conclusion/node_groups.hpp"
#include "qos/measures.hpp"
#include "rare/estimate.hpp"
#include "rare/one_offs.hpp"
#include "rare/scripted.hpp"
#include "scenario/node_sample.hpp"
#include "sim/uncertainty/knowledge.hpp"
#include "study/months.hpp"
#include "sweep/axes.hpp"
#include "sweep/measure.hpp"
#include "sweep/world_measurer.hpp"
#include "world/fault_list.hpp"

namespace flatline::study {
namespace {

// The longest count. A report must not repeat the work of many machines.
constexpr double kMostRerunNs = 6e10;
// So many heartbeats give the detection time of a detector without memory.
constexpr double kHeartbeatsForTimes = 1e5;
// Twice the planned work shows a rate that is clearly below its limit.
constexpr double kPlansForClearRates = 2;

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

bool fails_a_limit(const std::vector<report::Row>& rows, const Judging& judging, bool on_rate) {
  for (std::size_t t = 0; t < judging.targets.size(); ++t) {
    if (judging.targets[t].is_rate() == on_rate &&
        LotJudge(rows, judging).judge({0, rows.size()}, t).standing != Standing::met)
      return true;
  }
  return false;
}

}  // namespace

RowsOfCells measured_rows(const sweep::World& world, const sweep::Measured& measured) {
  const qos::Tally& tally = measured.count.tally;
  const std::optional<sweep::Estimated>& estimated = measured.rates;
  const sweep::WorldMeasurer measurer(world, tally, measured.crashes, measured.never_trusted,
                                      measured.long_times);
  RowsOfCells rows(world.cells.size());
  for (const sim::JudgedRow& judged : sweep::judged_rows(world)) {
    const std::vector<qos::Estimate> all = measurer.measure(judged.tallied, 0, estimated).measures;
    report::Row& row = rows[judged.setting].emplace_back();
    row.cell = -1;
    row.state = name_of(judged.state);
    for (std::size_t m = 0; m < row.measures.size(); ++m)
      row.measures[m] = report::figure_of(all[qos::measure_index(report::kMeasureColumns[m])]);
    if (!measured.worst.empty())
      row.set_worst(report::figure_of(measured.worst[judged.tallied].monthly));
    for (const auto count : tally.rows[judged.tallied].causes)
      row.causes.push_back(static_cast<double>(count));
    if (!estimated) continue;
    row.counted_because = estimated->doubt(judged.tallied);
    row.is_counted = estimated->is_counted(judged.tallied);
    const std::vector<results::Cell> cells = estimated->cells(judged.tallied);
    row.estimated = results::cell_text(cells.front());
    for (const results::Cell& cell : cells) {
      if (const double* share = std::get_if<double>(&cell)) row.shares.push_back(*share);
    }
    row.shares.resize(row.causes.size());
  }
  return rows;
}

bool is_memoryless_in(const sweep::World& world) {
  if (world.scenario.team) return false;
  const qos::Knowledge knowledge = sim::knowledge_of(world.scenario, settings_in(world.cells));
  if (std::ranges::any_of(knowledge.windows_s, [](double window) { return window > 0; }))
    return false;
  const std::vector<NodeId>& monitors = world.scenario.push.to;
  const auto has_monitor = [&](const std::vector<NodeId>& nodes) {
    return std::ranges::any_of(nodes,
                               [&](NodeId node) { return std::ranges::contains(monitors, node); });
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

void prepare_rerun(sweep::World& world, const Judging& judging) {
  // A limit on the 99.9th percentile or on the maximum needs the whole run.
  const bool needs_tail = std::ranges::any_of(judging.targets, [](const auto& target) {
    return target.measure == "detection_time_p999_s" || target.measure == "detection_time_max_s";
  });
  world.scenario = rare::without_one_offs(std::move(world.scenario));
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
    wanted.push_back({target.state, rare::Precision::side_unseen, limit, false});
  }
  return wanted;
}

namespace {

std::optional<RerunResult> measure_again(const sweep::World& world,
                                         const std::vector<sweep::WantedRate>& wanted,
                                         const Effort& effort, const Judging& judging,
                                         WhenTimed times, double& work) {
  const bool estimates = world.scenario.down_to && !wanted.empty();
  if (estimates && !rare::obstacle_in(world.scenario).empty()) return std::nullopt;
  const unsigned jobs = std::max(1U, effort.jobs);
  std::optional<qos::Tally> tally = count_world(world, {{}, jobs, effort.stop, {}});
  if (!tally) return std::nullopt;
  sweep::Measured measured{{{}, *std::move(tally)}};
  work += count_ns(world);
  const bool has_time_limit = !std::ranges::all_of(judging.targets, &scenario::Target::is_rate);
  const bool has_groups = !for_each_node(judging).targets.empty() || judging.targets.empty();
  const auto add_times = [&] {
    measure(world,
            {.times = has_time_limit,
             .one_offs = false,
             .rates = false,
             .groups = !estimates && has_groups,
             .is_one_of_many = true},
            measured, {.used_ns = &work, .jobs = jobs, .stop = effort.stop});
    return measured_rows(world, measured);
  };
  if (!estimates) return RerunResult{add_times()};
  if (has_time_limit && times == WhenTimed::first) {
    RerunResult counted{add_times(), true};
    const auto is_slow = [&](const auto& rows) { return fails_a_limit(rows, judging, false); };
    if (std::ranges::all_of(counted.cells, is_slow)) return counted;
  }
  const auto go_on = [&, most = work + effort.rerun_ns](double) {
    return work < most && (effort.stop == nullptr || !*effort.stop);
  };
  sweep::Cores cores(jobs - 1);
  const double most_ns = effort.decides_close_rates
                             ? HUGE_VAL
                             : kPlansForClearRates * estimate_ns(world, rare::Precision::side);
  if (!measure(world, {.times = false, .groups = has_groups, .states = wanted, .most_ns = most_ns},
               measured, {go_on, &cores, &work, jobs, effort.stop}))
    return std::nullopt;
  RerunResult out{measured_rows(world, measured)};
  const auto is_noisy = [&](const auto& rows) { return fails_a_limit(rows, judging, true); };
  if (times == WhenTimed::always ||
      (times == WhenTimed::if_quiet && !std::ranges::all_of(out.cells, is_noisy)))
    out.cells = add_times();
  return out;
}

}  // namespace

std::optional<RerunResult> rerun(const sweep::World& world,
                                 const std::vector<sweep::WantedRate>& wanted, Effort effort,
                                 const Judging& judging, WhenTimed times) {
  if (effort.budget_ns != nullptr) effort.rerun_ns = std::min(effort.rerun_ns, *effort.budget_ns);
  if (effort.rerun_ns <= 0 || count_ns(world) > kMostRerunNs) return std::nullopt;
  double work = 0;
  std::optional<RerunResult> out = measure_again(world, wanted, effort, judging, times, work);
  if (effort.budget_ns != nullptr) *effort.budget_ns -= work;
  return out;
}

}  // namespace flatline::study
