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
int steps_for(const sweep::World& world, double factor) {
  constexpr int kOfTight = 1300, kOfWide = 400;
  const bool asks = world.scenario.push.asks.has_value();
  return factor < kWideFactor ? kOfTight / (asks ? 2 : 1)
                              : kOfWide / (asks                  ? 4
                                           : world.scenario.team ? 2
                                                                 : 1);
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
    is_plain_ = is_plain_ && is_plain_in(world);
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

Probed Prober::probe(const std::vector<Worsening>& worse, double factor, Under under) const {
  if (!is_affordable_) return {};
  Probed all{Probed::Outcome::holds, report::kAbsent};
  const std::size_t end = under == Under::worst ? 1 : worlds_.size();
  for (std::size_t w = under == Under::others ? 1 : 0; w < end; ++w) {
    sweep::World world = worlds_[w];
    const auto turn = [&](const Worsening& one) { return worsen(world.scenario, one, factor); };
    if (!std::all_of(worse.begin(), worse.end(), turn) ||
        (world.scenario.down_to && !rare::obstacle_in(world.scenario).empty()))
      return {Probed::Outcome::impossible, report::kAbsent};
    const Probed one = judge(world, steps_for(world, factor));
    if (one.outcome != Probed::Outcome::holds) return one;
    all.load = std::fmax(all.load, one.load);
  }
  return all;
}

Probed Prober::judge(const sweep::World& world, int steps) const {
  const auto found = rerun(world, wanted_for(judging_, world.scenario, ceiling_ / spread_),
                           {stop_, cores_, steps}, judging_);
  if (!found) return {};
  const std::vector<report::Row>& rows = found->front();
  const LotJudge lot(rows, judging_);
  bool is_met = true;
  double load = report::kAbsent;
  for (std::size_t t = 0; t < judging_.targets.size(); ++t) {
    const TargetJudged judged = lot.judge({0, rows.size()}, t);
    is_met = is_met && judged.standing == Standing::met;
    if (!judging_.targets[t].is_rate() || !judged.measured.hi) continue;
    if (world.scenario.down_to && fails_a_time_limit(rows, judging_))
      continue;  // It is only counted.
    // In a sweep the setting shares its estimate with others, which may leave a wider interval.
    const double most = std::max(*judged.measured.hi, spread_ * judged.measured.mean.value_or(0));
    load = std::fmax(load, most / judging_.targets[t].most / ceiling_);
  }
  return {is_met && !(load > 1) ? Probed::Outcome::holds : Probed::Outcome::fails, load};
}

}  // namespace flatline::study
