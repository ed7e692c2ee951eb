// Runs one trial of the search for a margin: makes faults worse by a factor, simulates the chosen
// setting again, and reports whether it still meets the targets.
#include "conclusion/prober.hpp"

#include <algorithm>
#include <cmath>
#include <utility>

#include "conclusion/lot_judge.hpp"
#include "conclusion/rerun.hpp"

namespace flatline::study {
namespace {

// Limits on the expected CPU time of one trial. They follow from counts, so no clock decides.
constexpr double kMostOrdinaryNs = 6e8, kMostEstimateNs = 2.5e9;
// Another sweep has noise of its own, so a margin leaves this much of the limit unused.
constexpr double kUsedOfLimit = 0.95;

// The calls of rare::GoOn after which an estimate is given up. An easy one takes about 40. A wide
// margin matters less than a tight one, and a step with pings takes longer.
int estimate_step_limit(const sweep::World& world, double factor) {
  constexpr int kOfTight = 1300, kOfWide = 400;
  const bool asks = world.scenario.push.asks.has_value();
  if (factor < kWideFactor) return asks ? kOfTight / 2 : kOfTight;
  if (asks) return kOfWide / 4;
  return world.scenario.team ? kOfWide / 2 : kOfWide;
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
  double ordinary = 0, estimates = 0;
  for (sweep::World& world : worlds_) {
    prepare_rerun(world, judging);
    is_memoryless_ = is_memoryless_ && is_memoryless_in(world);
    ordinary += ordinary_ns(world);
    if (world.scenario.down_to) estimates += rare::expected_ns(world.scenario, 1);
  }
  is_affordable_ = ordinary <= kMostOrdinaryNs && estimates <= kMostEstimateNs;
}

double Prober::planned_ns() const {
  double sum = 0;
  for (const sweep::World& world : worlds_) {
    if (!is_affordable_) break;
    sum += ordinary_ns(world);
    if (world.scenario.down_to)
      sum += sweep::planned_estimate_ns(world, rare::Precision::side_unseen);
  }
  return sum;
}

ProbeResult Prober::probe(const std::vector<Worsening>& worse, double factor,
                          Conditions conditions) const {
  if (!is_affordable_) return {};
  ProbeResult all{ProbeResult::Outcome::holds, report::kAbsent};
  const std::size_t end = conditions == Conditions::worst ? 1 : worlds_.size();
  for (std::size_t w = conditions == Conditions::others ? 1 : 0; w < end; ++w) {
    sweep::World world = worlds_[w];
    const auto apply = [&](const Worsening& one) { return worsen(world.scenario, one, factor); };
    if (!std::ranges::all_of(worse, apply) ||
        (world.scenario.down_to && !rare::obstacle_in(world.scenario).empty()))
      return {ProbeResult::Outcome::impossible, report::kAbsent};
    const ProbeResult one = judge(world, estimate_step_limit(world, factor));
    if (one.outcome != ProbeResult::Outcome::holds) return one;
    all.load = std::fmax(all.load, one.load);
  }
  return all;
}

ProbeResult Prober::judge(const sweep::World& world, int steps) const {
  const auto found = rerun(world, wanted_for(judging_, world.scenario, ceiling_ / spread_),
                           {stop_, cores_, steps}, judging_);
  if (!found) return {};
  if (found->is_estimate_skipped) return {ProbeResult::Outcome::fails, report::kAbsent};
  const std::vector<report::Row>& rows = found->cells.front();
  const LotJudge row_judge(rows, judging_);
  bool is_met = true;
  double load = report::kAbsent;
  for (std::size_t t = 0; t < judging_.targets.size(); ++t) {
    const TargetJudged judged = row_judge.judge({0, rows.size()}, t);
    is_met = is_met && judged.standing == Standing::met;
    if (!judging_.targets[t].is_rate() || !judged.measured.hi) continue;
    // In a sweep the setting shares its estimate with others, which may leave a wider interval.
    const double most = std::max(*judged.measured.hi, spread_ * judged.measured.mean.value_or(0));
    load = std::fmax(load, most / judging_.targets[t].most / ceiling_);
  }
  return {is_met && !(load > 1) ? ProbeResult::Outcome::holds : ProbeResult::Outcome::fails, load};
}

}  // namespace flatline::study
