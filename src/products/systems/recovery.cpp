// Computes the time from a crash until all requests work. The steps are independent, so a
// low-discrepancy sequence samples their joint distribution. No seed is involved.

#include <algorithm>
#include <cmath>

#include "flatline/base/check.hpp"
#include "systems/relation_evaluation.hpp"

namespace flatline::systems {
namespace {

constexpr std::size_t kCrashes = 8192;
// A Kronecker sequence: each dimension uses the multiples of a prime's square root, modulo 1.
constexpr std::array kPrimes{2, 3, 5, 7, 11, 13, 17, 19, 23, 29, 31, 37, 41, 43, 47, 53};

std::vector<RecoveryStep> step_times(const RelationContext& context,
                                     const std::vector<StepRule>& rules, Doubts& doubts) {
  const auto in_s = [&](const Formula& formula) { return context.value(formula, doubts) / 1e9; };
  std::vector<std::vector<double>> ends;
  std::vector<RecoveryStep> out;
  std::size_t dimension = 0;
  for (const StepRule& rule : rules) {
    std::vector<double> end(kCrashes, 0.0);
    for (const std::size_t before : rule.after) {
      for (std::size_t i = 0; i < kCrashes; ++i) end[i] = std::max(end[i], ends[before][i]);
    }
    const double begins_s = Spread(end).mean();
    for (const UniformDelay& delay : rule.takes) {
      FLATLINE_CHECK(dimension < kPrimes.size(), "a stack has few steps");
      const double from = in_s(delay.from), to = in_s(delay.to);
      const double most = delay.at_most ? in_s(*delay.at_most) : to;
      const double stride = std::sqrt(static_cast<double>(kPrimes.at(dimension++)));
      for (std::size_t i = 0; i < kCrashes; ++i) {
        const double turns = static_cast<double>(i + 1) * stride;
        end[i] += std::min(most, from + (to - from) * (turns - std::floor(turns)));
      }
    }
    out.push_back({rule.label, rule.title, begins_s, Spread(end)});
    ends.push_back(std::move(end));
  }
  return out;
}

}  // namespace

Spread::Spread(std::vector<double> values) : ascending_(std::move(values)) {
  std::sort(ascending_.begin(), ascending_.end());
  for (const double value : ascending_) mean_ += value;
  mean_ /= static_cast<double>(ascending_.size());
}

double Spread::quantile(double share) const {
  const auto rank =
      static_cast<std::size_t>(std::ceil(share * static_cast<double>(ascending_.size())));
  return ascending_[std::clamp<std::size_t>(rank, 1, ascending_.size()) - 1];
}

std::optional<Recovery> recovery_of(RelationContext& context) {
  const Relation& relation = context.relation();
  if (relation.steps.empty()) return std::nullopt;
  const System& front = context.layer(0) != nullptr ? context.layer(0)->system
                                                    : System::find(context.product(0)).value();
  Recovery out{relation.title, relation.crash, "", relation.source, {}, {}, "", 0};
  // The product's own system models its slowest kind of failure.
  Doubts doubts;
  out.steps = step_times(context, relation.steps, doubts);
  const double slowest_s = out.steps.back().ends.mean();
  std::string own_case;
  for (const Case& one : front.cases()) {
    context.set_first_system(one.system);
    Spread ends = step_times(context, relation.steps, doubts).back().ends;
    if (one.system.scenario() == front.scenario()) {
      own_case = one.title;
    } else if (constexpr double kClearly = 0.99; ends.mean() < kClearly * slowest_s) {
      out.variants.push_back({"if " + one.title, std::move(ends)});
    }
  }
  if (!out.variants.empty()) out.failure = own_case;
  context.set_first_system(front);
  for (const VariantRule& variant : relation.variants) {
    Doubts own;
    if (context.layer(variant.needed_role) == nullptr || !context.may_hold(variant.when, own))
      continue;
    std::vector<StepRule> steps = relation.steps;
    steps[variant.step].takes = variant.takes;
    Spread ends = step_times(context, steps, own).back().ends;
    if (own.unknown.empty()) out.variants.push_back({variant.title, std::move(ends)});
  }
  std::vector<double> ends_s;
  for (const RecoveryStep& step : out.steps) ends_s.push_back(step.ends.mean());
  context.set_step_ends(std::move(ends_s), doubts);
  out.unknown = doubts.unknown;
  if (!out.unknown.empty()) {
    out.steps.clear();
    out.variants.clear();
  }
  return out;
}

}  // namespace flatline::systems
