// Finds a margin: the largest factor by which one fault may get worse while the choice still meets
// its targets. The "load" is the rate of false alarms divided by its limit, so it must not exceed
// 1. Each trial is a simulation, so the first trials follow a forecast,
//   load(factor) = load of the other faults + c * shape(factor)^p,
// where the last two known loads give c and p. Later trials interpolate or bisect.
#include "conclusion/caveats/margin_search.hpp"

#include <algorithm>
#include <array>
#include <cmath>
#include <vector>

#include "base/portable.hpp"

namespace flatline::conclusion {
namespace {

// About 10 % apart, because the noise of an estimate allows no finer answer.
constexpr std::array kFactors{1.0, 1.05, 1.1, 1.2, 1.3, 1.4, 1.5,           1.6, 1.8,
                              2.0, 2.2,  2.5, 2.7, 3.0, 3.3, 3.6,           4.0, 4.5,
                              5.0, 5.5,  6.0, 7.0, 8.0, 9.0, kLargestFactor};
using Loads = std::array<double, kFactors.size()>;  // by step; 0 where it is not known

std::size_t step_up_to(double factor) {
  constexpr double kRounding = 1 + 1e-9;
  return static_cast<std::size_t>(std::ranges::upper_bound(kFactors, kRounding * factor) -
                                  kFactors.begin() - 1);
}

// The fault's part of the load at one factor, and its shape there.
struct Anchor {
  double shape = 0, own = 0;
};

// Predicts the load from the trials so far.
class Forecast {
 public:
  explicit Forecast(const LoadGrowth& growth) : growth_(growth) {
    add(1, growth.of_others + growth.own);
  }

  void add(double factor, double load) {
    constexpr double kAboveNoise = 0.15;  // of the others' load
    const Anchor anchor{growth_.shape(factor), load - growth_.of_others};
    const double least = factor > 1 ? kAboveNoise * growth_.of_others : 0;
    if (anchor.shape > 0 && anchor.own > least) anchors_.push_back(anchor);
  }

  // The last step that should hold.
  [[nodiscard]] std::size_t last_step() const {
    std::size_t step = 0;
    while (step + 1 < kFactors.size() && growth_.of_others + own_at(kFactors[step + 1]) <= 1)
      ++step;
    return step;
  }

 private:
  // A power of the shape, through the last two anchors.
  [[nodiscard]] double own_at(double factor) const {
    const double shape = growth_.shape(factor);
    if (anchors_.empty() || shape <= 0) return shape;
    const Anchor& last = anchors_.back();
    double power = 1;
    if (anchors_.size() > 1 && anchors_.end()[-2].shape != last.shape) {
      const Anchor& before = anchors_.end()[-2];
      power = std::clamp(
          portable::log(last.own / before.own) / portable::log(last.shape / before.shape), 0.3,
          5.0);
    }
    return last.own * portable::exp(power * portable::log(shape / last.shape));
  }

  const LoadGrowth& growth_;
  std::vector<Anchor> anchors_;
};

// The step at which the load should reach the limit, if it grows as a power of the factor between
// the two trials. Without their loads it is the middle step, but a failure at the largest factor
// often has a wide margin just below it.
std::size_t step_between(std::size_t holds, std::size_t fails, const Loads& loads) {
  // A load near the limit may come from other faults, and then tells nothing about the growth.
  constexpr double kFarFromLimit = 2;
  if (fails < kFactors.size() && loads[holds] > 0 && loads[holds] * kFarFromLimit < 1 &&
      loads[fails] > 1) {
    const double share = -portable::log(loads[holds]) / portable::log(loads[fails] / loads[holds]);
    const double factor =
        kFactors[holds] * portable::exp(share * portable::log(kFactors[fails] / kFactors[holds]));
    const auto next = std::ranges::lower_bound(kFactors, factor) - kFactors.begin();
    const std::size_t least = std::max<std::size_t>(1, (fails - holds) / 4);
    return std::clamp(static_cast<std::size_t>(next), holds + least, fails - least);
  }
  if (fails + 1 < kFactors.size() || kFactors[holds] >= kWideFactor) return (holds + fails) / 2;
  return step_up_to(kWideFactor) + 2;
}

}  // namespace

double guessed_factor(const LoadGrowth& growth) {
  return kFactors[Forecast(growth).last_step()];
}

void search_margin(const LoadGrowth& growth, const std::function<ProbeResult(double)>& probe,
                   Margin& margin) {
  using End = Margin::End;
  using Outcome = ProbeResult::Outcome;
  // A trial whose load is this near to the limit lets the forecast place the last step.
  constexpr double kNearBelow = 0.85, kNearAbove = 1.25;
  constexpr int kGuidedTrials = 3;
  Forecast forecast(growth);
  // The search narrows the steps between `holds` and `fails`, where the choice is no longer met.
  std::size_t holds = step_up_to(margin.factor), fails = kFactors.size();
  std::size_t crosses = fails;  // the first step at which the choice is known to miss a target
  std::size_t doubted = 0;      // the last step that has shown nothing
  Loads loads{growth.of_others + growth.own};
  bool is_guided = true;
  for (int trial = 0; holds + 1 < fails; ++trial) {
    const std::size_t guess = forecast.last_step();
    // A forecast that a trial has refuted tells nothing.
    const bool follows = is_guided && trial < kGuidedTrials && guess >= holds && guess < fails;
    const std::size_t step =
        follows ? std::max(guess, holds + 1) : step_between(holds, fails, loads);
    const ProbeResult found = probe(kFactors[step]);
    const bool has_held = found.outcome == Outcome::holds;
    (has_held ? holds : fails) = step;
    if (found.outcome == Outcome::fails) crosses = step;
    if (!has_held && found.outcome != Outcome::fails) doubted = std::max(doubted, step);
    // Such a trial has used its whole budget. The search goes on only if it was the first.
    if (found.outcome == Outcome::unknown && trial > 0) {
      crosses = doubted = kFactors.size();
      break;
    }
    loads[step] = std::fmax(found.load, 0);
    // The answer can only be "at least" now, and the exact value of a wide margin is worth little.
    if (kFactors[holds] >= kWideFactor && doubted >= step_up_to(kNearFactor * kFactors[holds]))
      break;
    // Without a load, or where the detection time fails, only bisection helps.
    is_guided = is_guided && (has_held ? found.load <= 1 : found.load > 1);
    if (!is_guided) continue;
    forecast.add(kFactors[step], found.load);
    const std::size_t last = forecast.last_step();
    if (has_held && found.load >= kNearBelow && last == step) break;
    if (!has_held && found.load <= kNearAbove && last < step && last + 2 >= step) {
      holds = std::max(holds, last);
      break;
    }
  }
  const auto near = [&] { return step_up_to(kNearFactor * kFactors[holds]); };
  while (near() > std::max(holds, doubted) && near() < crosses) {
    const Outcome shown = probe(kFactors[near()]).outcome;
    if (shown == Outcome::fails) crosses = near();
    if ((shown != Outcome::holds && shown != Outcome::undecided) || kFactors[holds] >= kWideFactor)
      break;
    // The forecast has placed the end too early. A trial stops once its interval keeps the limit,
    // so a load near the limit can mislead it.
    const std::size_t next = shown == Outcome::holds ? near() : (holds + near()) / 2;
    if (shown == Outcome::undecided) {
      doubted = near();
      if (next == holds || probe(kFactors[next]).outcome != Outcome::holds) break;
    }
    holds = next;
  }
  margin.factor = std::max(margin.factor, kFactors[holds]);
  margin.end = holds + 1 == kFactors.size() ? End::beyond
               : crosses <= near()          ? End::found
                                            : End::unknown;
}

}  // namespace flatline::conclusion
