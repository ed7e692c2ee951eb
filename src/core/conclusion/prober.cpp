#include "conclusion/prober.hpp"

#include <algorithm>
#include <cmath>
#include <span>
#include <utility>

#include "conclusion/lot_judge.hpp"
#include "flatline/qos/measures.hpp"
#include "flatline/rare/estimate.hpp"
#include "flatline/rare/one_offs.hpp"
#include "flatline/sim/knowledge.hpp"
#include "flatline/study/months.hpp"
#include "flatline/sweep/execute.hpp"
#include "flatline/world/fault_list.hpp"
#include "rare/scripted.hpp"
#include "scenario/node_sample.hpp"
#include "sweep/estimated.hpp"
#include "sweep/world_measurer.hpp"

namespace flatline::study {
namespace {

// Limits on the expected CPU time of one trial. They follow from counts, so no clock decides.
constexpr double kMostOrdinaryNs = 6e8, kMostEstimateNs = 2.5e9;
constexpr double kPingNs = 300;  // of a ping, or of any heartbeat on the event engine
// So many heartbeats give the detection time of a plain setting.
constexpr double kHeartbeatsForTimes = 1e5;
// Another sweep has noise of its own, so a margin leaves this much of the limit unused.
constexpr double kUsedOfLimit = 0.95;

bool is_plain_in(const sweep::World& world) {
  if (sim::knowledge_of(world.scenario, {world.cells.front().judged}).windows_s.front() > 0)
    return false;
  const std::vector<NodeId>& monitors = world.scenario.push.to;
  const auto has_monitor = [&](const std::vector<NodeId>& nodes) {
    return std::find_first_of(nodes.begin(), nodes.end(), monitors.begin(), monitors.end()) !=
           nodes.end();
  };
  for (const auto& fault : list_of(world.scenario.world.faults)) {
    if (fault.kind == world::FaultKind::crash || fault.kind == world::FaultKind::gray_failure)
      continue;
    if (fault.together != nullptr && has_monitor(*fault.together)) return false;
    if (fault.target == nullptr) continue;
    const auto is_hit = [&](const world::Place& place) { return has_monitor(place.nodes); };
    if (has_monitor(fault.target->nodes) ||
        std::any_of(fault.target->places.begin(), fault.target->places.end(), is_hit))
      return false;
  }
  return true;
}

// Where rates are estimated, the ordinary run only has to give the detection time.
void shorten(sweep::World& world) {
  scenario::Scenario& scenario = world.scenario;
  if (!scenario.down_to || rare::last_set_time(scenario).ns > 0) return;
  constexpr std::int64_t kFewestIntervals = 1000;
  const auto heartbeats = static_cast<double>(sim::heartbeats_of(scenario, scenario.duration));
  const double part = std::min(1.0, kHeartbeatsForTimes / heartbeats);
  const Duration enough{std::llround(part * static_cast<double>(scenario.duration.ns))};
  scenario.duration =
      std::min(scenario.duration, std::max(enough, scenario.push.interval * kFewestIntervals));
}

double ordinary_ns(const sweep::World& world) {
  const sweep::WorldOutline outline = sweep::plan_of({world}).worlds.front();
  return outline.coupled || world.scenario.push.asks ? kPingNs * outline.heartbeats
                                                     : sweep::expected_ns(outline);
}

// The calls of rare::GoOn after which an estimate is given up. An easy one takes about 40. A wide
// margin matters less than a tight one, and a step with pings takes longer.
int steps_for(const sweep::World& world, double factor) {
  constexpr int kOfTight = 1300, kOfWide = 400;
  return (factor < kWideFactor ? kOfTight : kOfWide) / (world.scenario.push.asks ? 2 : 1);
}

std::vector<report::Row> measured_rows(const sweep::World& world, const qos::Tally& tally,
                                       const std::optional<sweep::Estimated>& estimated) {
  const sweep::WorldMeasurer measurer(world, tally);
  std::vector<report::Row> rows;
  for (const sim::JudgedRow& judged : sweep::judged_rows(world)) {
    const std::vector<qos::Estimate> all = measurer.measure(judged.tallied, 0, estimated).measures;
    report::Row& row = rows.emplace_back();
    row.state = name_of(judged.state);
    for (std::size_t m = 0; m < row.measures.size(); ++m) {
      const qos::Estimate& one = all[qos::measure_index(report::kMeasureColumns[m])];
      row.measures[m] = {one.mean.value_or(report::kAbsent), one.lo.value_or(report::kAbsent),
                         one.hi.value_or(report::kAbsent)};
    }
  }
  return rows;
}

}  // namespace

Prober::Prober(std::vector<sweep::World> worlds, const Judging& judging, double load, double spread,
               const std::atomic<bool>* stop, sweep::Cores& cores)
    : worlds_(std::move(worlds)),
      judging_(judging),
      ceiling_(std::fmax(kUsedOfLimit, std::sqrt(load))),
      spread_(spread),
      stop_(stop),
      cores_(&cores) {
  // Nearly all crashes, or all, need the whole run.
  const bool needs_tail =
      std::any_of(judging.targets.begin(), judging.targets.end(), [](const auto& target) {
        return target.measure == "detection_time_p999_s" ||
               target.measure == "detection_time_max_s";
      });
  double ordinary = 0, estimates = 0;
  for (sweep::World& world : worlds_) {
    world.scenario = rare::without_one_offs(std::move(world.scenario));
    const bool is_plain = is_plain_in(world);
    is_plain_ = is_plain_ && is_plain;
    if (is_plain && !needs_tail) shorten(world);
    ordinary += ordinary_ns(world);
    if (world.scenario.down_to) estimates += rare::expected_ns(world.scenario, 1);
  }
  is_affordable_ = ordinary <= kMostOrdinaryNs && estimates <= kMostEstimateNs;
}

double Prober::planned_ns() const {
  double sum = 0;
  for (const sweep::World& world : worlds_) {
    if (is_affordable_)
      sum += ordinary_ns(world) + (world.scenario.down_to ? sweep::planned_estimate_ns(world) : 0);
  }
  return sum;
}

Probed Prober::probe(const std::vector<Worsening>& worse, double factor) const {
  if (!is_affordable_) return {};
  Probed all{Probed::Outcome::holds, report::kAbsent};
  for (sweep::World world : worlds_) {
    const auto turn = [&](const Worsening& one) { return worsen(world.scenario, one, factor); };
    if (!std::all_of(worse.begin(), worse.end(), turn) ||
        (world.scenario.down_to && !rare::obstacle_in(world.scenario).empty()))
      return {Probed::Outcome::impossible, report::kAbsent};
    const Probed one = judge(world, steps_for(world, factor));
    if (one.outcome == Probed::Outcome::unknown) return one;
    all = {std::max(all.outcome, one.outcome), std::fmax(all.load, one.load)};
  }
  return all;
}

Probed Prober::judge(const sweep::World& world, int steps) const {
  const sweep::Plan plan = sweep::plan_of({world});
  sweep::ExecuteOptions options;
  options.engine = sweep::suitable_engine(plan);
  options.stop = stop_;
  std::optional<qos::Tally> tally;
  const auto keep = [&](std::size_t, const sweep::World&, const qos::Tally& sum) { tally = sum; };
  if (sweep::execute_in_memory(std::span(&plan, 1), keep, options).outcome !=
          sweep::Outcome::finished ||
      !tally)
    return {};
  std::optional<sweep::Estimated> estimated;
  if (world.scenario.down_to && std::ranges::any_of(judging_.targets, &scenario::Target::is_rate)) {
    std::vector<sweep::WantedRate> wanted;
    for (const scenario::Target& target : judging_.targets) {
      if (target.is_rate())
        wanted.push_back(
            {target.state, target.most * monthly_per(target, watched_in_all(world.scenario)) *
                               ceiling_ / spread_});
    }
    estimated = sweep::Estimated::of(
        world, [&](double) { return --steps > 0 && (stop_ == nullptr || !*stop_); }, cores_,
        wanted);
    if (!estimated) return {};
  }
  const std::vector<report::Row> rows = measured_rows(world, *tally, estimated);
  const LotJudge lot(rows, judging_);
  bool is_met = true;
  double load = report::kAbsent;
  for (std::size_t t = 0; t < judging_.targets.size(); ++t) {
    const TargetJudged judged = lot.judge({0, rows.size()}, t);
    is_met = is_met && judged.standing == Standing::met;
    if (!judging_.targets[t].is_rate() || !judged.measured.hi) continue;
    // In a sweep the setting shares its estimate with others, which may leave a wider interval.
    const double most = std::max(*judged.measured.hi, spread_ * judged.measured.mean.value_or(0));
    load = std::fmax(load, most / judging_.targets[t].most / ceiling_);
  }
  return {is_met && !(load > 1) ? Probed::Outcome::holds : Probed::Outcome::fails, load};
}

}  // namespace flatline::study
