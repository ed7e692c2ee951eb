#include "recordings/round_fit.hpp"

#include <algorithm>
#include <cmath>

#include "base/units.hpp"

namespace flatline::study {
namespace {

constexpr double kLeastShare = 0.005, kMostShare = 0.05;

// The share by which a parameter may move.
double room_of(const fit::Parameter& parameter) {
  if (!(parameter.value > 0)) return 0;
  return std::clamp((parameter.hi - parameter.lo) / parameter.value / 10, kLeastShare, kMostShare);
}

void round_number(double& value, double share = kLeastShare) {
  for (int digits = 1; value > 0 && digits <= 3; ++digits) {
    const double plain = in_digits(value, digits);
    if (std::abs(plain - value) > share * value) continue;
    value = plain;
    return;
  }
}

// Takes the largest unit that is exact enough.
void round_time(Duration& time, double share = kLeastShare) {
  for (const Duration unit : {hours(24), hours(1), minutes(1), Duration{1}}) {
    double count = static_cast<double>(time.ns) / static_cast<double>(unit.ns);
    const double exact = count;
    round_number(count, share);
    if (count != std::floor(count) && std::abs(std::round(exact) - exact) > share * exact) continue;
    time = unit * std::llround(count == std::floor(count) ? count : exact);
    return;
  }
}

void round_distribution(fit::DrawnLaw& drawn) {
  if (drawn.families.empty()) return;
  random::Distribution& law = drawn.families.front().law;
  // The ends of a narrow range must stay apart.
  const double width = 1 - law.value.seconds() / std::max(law.second.seconds(), 1e-9);
  const double share = kLeastShare * (law.family == random::Family::uniform ? width : 1);
  for (Duration* time : {&law.value, &law.second, &law.plus}) round_time(*time, share);
  round_number(law.shape);
}

void round_stalls(fit::StallPart& stalls) {
  round_distribution(stalls.length);
  if (stalls.seen == 0) return;
  fit::Parameter& between = stalls.mean_time_between;
  Duration time{std::llround(between.value * 1e9)};
  round_time(time, room_of(between));
  between.value = time.seconds();
}

void round_loss(fit::LossFit& loss) {
  round_number(loss.probability.value, room_of(loss.probability));
  if (!loss.bursts) return;
  double share = kMostShare;
  for (const fit::Parameter& one : loss.bursts->parameters) {
    if (one.value > 0) share = std::min(share, room_of(one));
  }
  world::GilbertElliott& law = loss.bursts->law;
  round_time(law.good_mean, share);
  round_time(law.bad_mean, share);
  round_number(law.loss_good, share);
  round_number(law.loss_bad, share);
}

}  // namespace

fit::DrawnLaw with_round_values(fit::DrawnLaw distribution) {
  round_distribution(distribution);
  return distribution;
}

fit::TraceFit with_round_values(fit::TraceFit fit) {
  round_time(fit.interval);
  round_time(fit.stretch, kMostShare);
  round_distribution(fit.law);
  round_number(fit.duplicate_ratio);
  if (fit.loss) round_loss(*fit.loss);
  round_stalls(fit.sender);
  if (fit.outages) round_stalls(*fit.outages);
  if (fit.way) round_stalls(*fit.way);
  if (fit.monitor) round_stalls(*fit.monitor);
  return fit;
}

}  // namespace flatline::study
