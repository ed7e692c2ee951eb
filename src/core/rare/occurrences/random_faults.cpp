// Reads and changes the frequency and length of random faults and bursts of loss in one way.
#include "rare/occurrences/random_faults.hpp"

#include <algorithm>

#include "flatline/random/exponential_times.hpp"
#include "flatline/world/fault_list.hpp"
#include "rare/model_queries.hpp"
#include "world/own_cuts.hpp"

namespace flatline::rare {
namespace {

constexpr double kMostLost = 0.9;

Duration divided_time(Duration time, double times) {
  constexpr Duration kMost = kLongestTime / 64;
  const double ns = static_cast<double>(time.ns) / times;
  return Duration{static_cast<std::int64_t>(std::clamp(ns, 1.0, static_cast<double>(kMost.ns)))};
}

void shorten_gaps(random::Distribution& between, double times) {
  between.value = divided_time(between.value, times);
  between.second = divided_time(between.second, times);
  between.plus = between.plus.ns == 0 ? between.plus : divided_time(between.plus, times);
  for (std::int64_t& value : between.values) value = divided_time({value}, times).ns;
  for (random::Distribution::Component& part : between.mixture) shorten_gaps(part.of, times);
}

void shorten_gaps(Duration& mean, world::Variation& variation, double times) {
  mean = divided_time(mean, times);
  if (variation.between) shorten_gaps(*variation.between, times);
}

void lose_more_often(world::Loss& loss, double times) {
  loss.probability = std::min(kMostLost, loss.probability * times);
  if (loss.bursts) loss.bursts->loss_good = std::min(kMostLost, loss.bursts->loss_good * times);
}

}  // namespace

RandomFault::RandomFault(world::Loss& loss)
    : loss_(&loss), remove_([&loss] {
        loss = world::Loss{loss.bursts->loss_good, {}};
      }) {}

double RandomFault::cycle_s() const {
  if (loss_ == nullptr) {
    const double between = variation_->between ? mean_s(*variation_->between) : mean_->seconds();
    return between + mean_s(*length_);
  }
  const world::GilbertElliott& bursts = *loss_->bursts;
  if (!bursts.laws) return bursts.good_mean.seconds() + bursts.bad_mean.seconds();
  return mean_s(bursts.laws->good) + mean_s(bursts.laws->bad);
}

random::Distribution RandomFault::length() const {
  if (loss_ == nullptr) return *length_;
  const world::GilbertElliott& bursts = *loss_->bursts;
  return bursts.laws ? bursts.laws->bad : random::exponential_law(bursts.bad_mean);
}

void RandomFault::set(const random::Distribution& between,
                      const random::Distribution& length) const {
  if (loss_ != nullptr) {
    loss_->bursts->laws = world::GilbertElliott::Laws{between, length};
    return;
  }
  *variation_ = {between, {}, {}};
  *length_ = length;
}

void RandomFault::come_more_often(double times) const {
  if (loss_ == nullptr) return shorten_gaps(*mean_, *variation_, times);
  loss_->bursts->good_mean = divided_time(loss_->bursts->good_mean, times);
  if (loss_->bursts->laws) shorten_gaps(loss_->bursts->laws->good, times);
}

std::vector<RandomFault> random_faults_of(world::Model& model) {
  std::vector<RandomFault> out;
  for (const auto& fault : list_of(model.faults)) {
    if (fault.silences() && !fault.at)
      out.emplace_back(*fault.mean_time_between, *fault.variation, *fault.length, fault.target,
                       cuts_each(model.faults, fault.sides) ? &fault.sides->a : nullptr,
                       fault.remove);
  }
  for_each_rule(model, [&](world::LinkRule& rule) {
    if (has_bursts(rule)) out.emplace_back(*rule.loss);
  });
  return out;
}

void come_more_often(world::Model& model, double times, const std::vector<bool>& selected) {
  if (times == 1) return;
  const std::vector<RandomFault> faults = random_faults_of(model);
  for (std::size_t t = 0; t < faults.size(); ++t) {
    if (selected.empty() || (t < selected.size() && selected[t])) faults[t].come_more_often(times);
  }
  if (!selected.empty()) return;
  for (auto& fault : model.faults.route_changes) {
    if (!fault.strikes.at)
      shorten_gaps(fault.strikes.mean_time_between, fault.strikes.variation, times);
  }
  for_each_rule(model, [&](world::LinkRule& rule) {
    if (rule.loss) lose_more_often(*rule.loss, times);
  });
}

}  // namespace flatline::rare
