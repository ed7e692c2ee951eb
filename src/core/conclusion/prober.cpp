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

// Another sweep has noise of its own, so a margin leaves this much of the limit unused.
constexpr double kUsedOfLimit = 0.95;

}  // namespace

Prober::Prober(std::vector<sweep::World> worlds, const Judging& judging, double load, Effort effort)
    : worlds_(std::move(worlds)),
      judging_(judging),
      effort_(std::move(effort)),
      ceiling_(std::fmax(kUsedOfLimit, std::sqrt(load))) {
  for (sweep::World& world : worlds_) {
    prepare_rerun(world, judging);
    is_memoryless_ = is_memoryless_ && is_memoryless_in(world);
    planned_ns_ += count_ns(world);
    if (world.scenario.down_to) planned_ns_ += estimate_ns(world, rare::Precision::side_unseen);
  }
}

ProbeResult Prober::probe(const std::vector<Worsening>& worse, double factor,
                          Conditions conditions) {
  ProbeResult all{ProbeResult::Outcome::holds, report::kAbsent};
  const std::size_t end = conditions == Conditions::worst ? 1 : worlds_.size();
  for (std::size_t w = conditions == Conditions::others ? 1 : 0; w < end; ++w) {
    sweep::World world = worlds_[w];
    const auto apply = [&](const Worsening& one) { return worsen(world.scenario, one, factor); };
    if (!std::ranges::all_of(worse, apply) ||
        (world.scenario.down_to && !rare::obstacle_in(world.scenario).empty()))
      return {ProbeResult::Outcome::impossible, report::kAbsent};
    const ProbeResult one = judge(world);
    if (one.outcome != ProbeResult::Outcome::holds) return one;
    all.load = std::fmax(all.load, one.load);
  }
  return all;
}

// A setting fails only if an estimate itself exceeds its limit. A wide interval proves nothing.
ProbeResult Prober::judge(const sweep::World& world) {
  using Shown = ProbeResult::Outcome;
  effort_.rerun_ns = *effort_.budget_ns / 2;
  if (planned_ns_ > effort_.rerun_ns * static_cast<double>(worlds_.size())) return {};
  const auto found =
      rerun(world, wanted_for(judging_, world.scenario, ceiling_), effort_, judging_);
  if (!found) return {};
  const std::vector<report::Row>& rows = found->cells.front();
  const LotJudge row_judge(rows, judging_);
  bool is_met = true, fails = false, is_slow = false;
  double load = report::kAbsent;
  for (std::size_t t = 0; t < judging_.targets.size(); ++t) {
    const scenario::Target& target = judging_.targets[t];
    if (target.is_rate() && found->is_estimate_skipped) continue;
    const TargetJudged judged = row_judge.judge({0, rows.size()}, t);
    is_met = is_met && judged.standing == Standing::met;
    is_slow = is_slow || (!target.is_rate() && judged.standing != Standing::met);
    fails = fails || judged.standing == Standing::missed || judged.measured.mean > target.most;
    if (target.is_rate() && judged.measured.hi)
      load = std::fmax(load, *judged.measured.hi / target.most / ceiling_);
  }
  // The load says nothing about where a limit on the time is passed.
  if (is_slow) load = report::kAbsent;
  return {fails ? Shown::fails : is_met && !(load > 1) ? Shown::holds : Shown::undecided, load};
}

}  // namespace flatline::study
