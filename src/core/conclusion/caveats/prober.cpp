// Runs one trial of the search for a margin: makes faults worse by a factor, simulates the chosen
// setting again, and reports whether it still meets the targets.
#include "conclusion/caveats/prober.hpp"

#include <algorithm>
#include <cmath>
#include <utility>

#include "conclusion/trials/rerun.hpp"
#include "conclusion/verdict/judge.hpp"
#include "rare/teams/team_estimate.hpp"

namespace flatline::conclusion {
namespace {

// Another sweep has noise of its own, so a margin leaves this much of the limit unused.
constexpr double kUsedOfLimit = 0.95;

}  // namespace

double probe_ns(sweep::World world, const Question& question) {
  prepare_rerun(world, question);
  return count_ns(with_few_nodes(world, question)) +
         (world.scenario.down_to ? estimate_ns(world, rare::Precision::side_unseen) : 0);
}

Prober::Prober(std::vector<sweep::World> worlds, const Question& question, double load,
               sweep::Budget& budget, const sweep::Control& control)
    : worlds_(std::move(worlds)),
      question_(question),
      budget_(budget),
      control_(control),
      ceiling_(std::fmax(kUsedOfLimit, std::sqrt(load))) {
  for (sweep::World& world : worlds_) {
    planned_ns_ += probe_ns(world, question);
    prepare_rerun(world, question);
    is_memoryless_ = is_memoryless_ && is_memoryless_in(world);
  }
}

ProbeResult Prober::probe(const std::vector<Worsening>& worse, double factor,
                          Conditions conditions) {
  ProbeResult all{ProbeResult::Outcome::holds, kAbsent};
  const std::size_t end = conditions == Conditions::worst ? 1 : worlds_.size();
  for (std::size_t w = conditions == Conditions::others ? 1 : 0; w < end; ++w) {
    sweep::World world = worlds_[w];
    const auto apply = [&](const Worsening& one) { return worsen(world.scenario, one, factor); };
    if (!std::ranges::all_of(worse, apply) ||
        (world.scenario.down_to && !rare::obstacle_in(world.scenario).empty()))
      return {ProbeResult::Outcome::impossible, kAbsent};
    const ProbeResult one = try_world(world);
    if (one.outcome != ProbeResult::Outcome::holds) return one;
    all.load = std::fmax(all.load, one.load);
  }
  return all;
}

// A setting fails only if an estimate itself exceeds its limit. A wide interval proves nothing.
ProbeResult Prober::try_world(const sweep::World& world) {
  using Outcome = ProbeResult::Outcome;
  const double most_ns = budget_.left_ns() / 2;
  if (planned_ns_ > most_ns * static_cast<double>(worlds_.size())) return {};
  // Worse faults may need all nodes of a team, of which a sample was enough before.
  if (world.scenario.team && question_.limits_time() &&
      rare::expected_crashes_ns(world.scenario) > std::max(2 * most_ns, budget::kPatientCrashesNs))
    return {};
  const Rerun how{.rates = wanted_for(question_, world.scenario, ceiling_), .give_up_ns = most_ns};
  const sweep::Evaluated found = rerun(world, question_, how, budget_, control_);
  if (!found) return {};

  const sweep::SettingRows& rows = found->front();
  const bool is_estimate_skipped = world.scenario.down_to && rows.front().down_to.empty();
  bool is_met = true, fails = false, is_slow = false;
  double load = kAbsent;
  for (std::size_t t = 0; t < question_.targets.size(); ++t) {
    const scenario::Target& target = question_.targets[t];
    if (target.is_rate() && is_estimate_skipped) continue;
    const Judgement judged = judge(rows, question_, t);
    is_met = is_met && judged.verdict == Verdict::met;
    is_slow = is_slow || (!target.is_rate() && judged.verdict != Verdict::met);
    fails = fails || judged.verdict == Verdict::missed || judged.measured.mean > target.most;
    if (target.is_rate() && judged.measured.hi)
      load = std::fmax(load, *judged.measured.hi / target.most / ceiling_);
  }
  // The load says nothing about where a limit on the time is passed.
  if (is_slow) load = kAbsent;
  return {fails                   ? Outcome::fails
          : is_met && !(load > 1) ? Outcome::holds
                                  : Outcome::undecided,
          load};
}

}  // namespace flatline::conclusion
