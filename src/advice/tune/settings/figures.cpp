// Combines the figures of one setting from several conditions, and from several trials.

#include "tune/settings/figures.hpp"

#include <algorithm>
#include <cmath>
#include <utility>

#include "base/months.hpp"

namespace flatline::study {
namespace {

// Keeps the larger of each value, so that the result holds under both conditions.
void take_larger(qos::Estimate& worst, const qos::Estimate& other) {
  const auto larger = [](std::optional<double>& a, const std::optional<double>& b) {
    if (b && (!a || *b > *a)) a = b;
  };
  // Without an upper end under one condition, there is none under both.
  if (worst.hi && other.hi) {
    larger(worst.hi, other.hi);
  } else {
    worst.hi.reset();
  }
  larger(worst.lo, other.lo);
  larger(worst.mean, other.mean);
}

void take_larger(MainFigures& worst, const MainFigures& other) {
  take_larger(worst.detection_mean, other.detection_mean);
  take_larger(worst.detection_p99, other.detection_p99);
  take_larger(worst.monthly, other.monthly);
}

// The mean of `count` independent estimates and one more.
void pool_rate(qos::Estimate& known, const qos::Estimate& next, double count) {
  const auto is_whole = [](const qos::Estimate& one) { return one.mean && one.lo && one.hi; };
  if (!is_whole(known) || !is_whole(next)) {
    if (known.hi && (!next.hi || *next.hi > *known.hi)) known = next;
    return;
  }
  const auto pooled_error = [&](double a, double b) {
    return std::sqrt(count * count * a * a + b * b) / (count + 1);
  };
  const double mean = (count * *known.mean + *next.mean) / (count + 1);
  known = {mean, mean - pooled_error(*known.mean - *known.lo, *next.mean - *next.lo),
           mean + pooled_error(*known.hi - *known.mean, *next.hi - *next.mean)};
}

}  // namespace

bool is_too_rare(const Figures& figures, const std::vector<scenario::Target>& targets) {
  bool out = figures.method != Method::short_count;
  for_each_rate(figures, figures, targets, [&](const qos::Estimate& rate, const auto&) {
    out = out && !rate.mean && rate.hi;
  });
  return out;
}

void take_worst(Figures& worst, const Figures& other) {
  for (std::size_t t = 0; t < worst.asked.size(); ++t) take_larger(worst.asked[t], other.asked[t]);
  for (std::size_t t = 0; t < worst.at_best.size(); ++t)
    worst.at_best[t] = std::max(worst.at_best[t], other.at_best[t]);
  if (other.monthly.mean > worst.monthly.mean) worst.worst_group = other.worst_group;
  worst.average = std::max(worst.average, other.average);
  take_larger(worst, other);
  worst.method = std::max(worst.method, other.method);
  worst.is_repeatable = worst.is_repeatable && other.is_repeatable;
  if (worst.counted_because.empty()) worst.counted_because = other.counted_because;
  if (worst.tripped_by.empty()) worst.tripped_by = other.tripped_by;
  for (const auto flag : {&Figures::always_suspects, &Figures::distrusts, &Figures::never_trusts})
    worst.*flag = worst.*flag || other.*flag;
  for (std::size_t c = 0; c < qos::kCauses; ++c) worst.by_cause[c] += other.by_cause[c];
  if (worst.majority && other.majority) take_larger(*worst.majority, *other.majority);
}

bool is_worth_pooling(const Figures& figures) {
  // A wide interval shows that the trial ran into its limit of work.
  constexpr double kWide = 2;
  const qos::Estimate& rate = figures.monthly;
  return figures.is_repeatable && rate.lo && rate.hi && *rate.hi < kWide * *rate.lo;
}

void pool(Figures& known, Figures next, const std::vector<scenario::Target>& targets) {
  // If the count contradicts one estimate, the earlier ones are in doubt too.
  if (next.method != known.method) {
    known = std::move(next);
  } else if (is_worth_pooling(known)) {
    for_each_rate(known, next, targets, [&](qos::Estimate& rate, const qos::Estimate& other) {
      pool_rate(rate, other, known.estimates);
    });
    known.average += (next.average - known.average) / ++known.estimates;
  }
}

double worth_of(const qos::Estimate& monthly) {
  if (!monthly.hi || *monthly.hi <= 0) return 0;
  if (!monthly.mean || *monthly.mean <= 0 || !monthly.lo || *monthly.hi <= *monthly.lo)
    return qos::garwood(0, 1).hi / *monthly.hi * kMonth;
  return qos::independent_events(monthly) / *monthly.mean * kMonth;
}

}  // namespace flatline::study
