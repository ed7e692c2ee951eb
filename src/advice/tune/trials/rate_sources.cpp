// Corrects the rates of a trial by what else is known: a long count, a record, or the user's count.

#include "tune/trials/rate_sources.hpp"

#include <algorithm>
#include <cmath>
#include <numeric>

#include "base/months.hpp"
#include "qos/scaled.hpp"
#include "scenario/target_words.hpp"

namespace flatline::study {
namespace {

// The share of the false alarms that have these causes; nothing if no cause is known.
std::optional<double> share_with(const Figures& figures, const std::vector<qos::Cause>& causes) {
  const std::int64_t all = std::reduce(figures.by_cause.begin(), figures.by_cause.end());
  std::int64_t own = 0;
  for (const qos::Cause cause : causes) own += figures.by_cause.at(static_cast<std::size_t>(cause));
  if (all == 0) return std::nullopt;
  return static_cast<double>(own) / static_cast<double>(all);
}

// A record of so many `months` tells how often its faults come only so well, however many of them
// are simulated. A count has that uncertainty already.
qos::Estimate with_error_of_record(const qos::Estimate& monthly, double months) {
  if (!monthly.hi) return monthly;
  const double mean = monthly.mean.value_or(0);
  const qos::Bounds known = qos::garwood(std::llround(mean * months), months);
  const auto joint = [](double a, double b) { return std::sqrt(a * a + b * b); };
  qos::Estimate out{monthly.mean, {}, mean + joint(*monthly.hi - mean, known.hi - mean)};
  if (monthly.lo)
    out.lo = std::max(0.0, mean - joint(mean - *monthly.lo, std::max(0.0, mean - known.lo)));
  return out;
}

// The rate of the recorded silences that outlast the setting; no mean if there is none.
qos::Estimate recorded_rate(const Figures& figures, const TrialOptions& options) {
  if (options.silences == nullptr || !figures.detection_mean.mean) return {};
  const double silence_s = *figures.detection_mean.mean + figures.interval.seconds() / 2;
  const std::int64_t count =
      std::partition_point(options.silences->begin(), options.silences->end(),
                           [&](const Duration& one) { return one.seconds() > silence_s; }) -
      options.silences->begin();
  if (count == 0) return {};
  const double months = options.record_s / kMonth;
  const qos::Bounds bounds = qos::garwood(count, months);
  return {static_cast<double>(count) / months, bounds.lo, bounds.hi};
}

}  // namespace

void take_count(Figures& figures, const Figures& counted, Method method,
                const std::vector<scenario::Target>& targets) {
  if (method == Method::count) {
    for_each_rate(figures, counted, targets,
                  [](qos::Estimate& rate, const qos::Estimate& own) { rate = own; });
    if (figures.majority) figures.majority->monthly = counted.majority->monthly;
    figures.by_cause = counted.by_cause;
    figures.worst_group = counted.worst_group;
    figures.average = counted.average;
    figures.method = method;
    figures.is_repeatable = counted.is_repeatable;
    return;
  }
  const double of_links = share_with(figures, {qos::Cause::loss, qos::Cause::delay}).value_or(0);
  if (counted.monthly.mean > figures.monthly.mean) {
    figures.by_cause = counted.by_cause;
    figures.worst_group = counted.worst_group;
  }
  figures.average += std::max(0.0, counted.average - of_links * figures.average);
  const auto raise = [&](std::optional<double>& end, const std::optional<double>& by_count) {
    if (by_count) end = end.value_or(0) + std::max(0.0, *by_count - of_links * end.value_or(0));
  };
  const auto add = [&](qos::Estimate& rate, const qos::Estimate& own) {
    raise(rate.mean, own.mean);
    raise(rate.lo, own.lo);
    if (rate.hi) raise(rate.hi, own.hi);
  };
  for_each_rate(figures, counted, targets, add);
  if (figures.majority) add(figures.majority->monthly, counted.majority->monthly);
  if (figures.method == Method::estimate) figures.method = method;
  // Pooling would take the count's bound for chance, and narrow it.
  figures.is_repeatable = false;
}

void hold_against_evidence(Figures& figures, const scenario::Scenario& scenario,
                           const TrialOptions& options) {
  const qos::Estimate recorded = recorded_rate(figures, options);
  const Frequency& by = options.troubles;
  // The user's count says nothing about faults that make alarms of other lengths.
  const double share = by.causes.empty() ? 1 : share_with(figures, by.causes).value_or(1);
  // `unit`: the monthly rate of one node that makes a rate of 1.
  const auto hold = [&](qos::Estimate& rate, double unit) {
    if (scenario.evidence && figures.method < Method::count)
      rate = with_error_of_record(rate, scenario.evidence->worth.seconds() / kMonth * unit);
    if (recorded.mean > rate.mean.value_or(0) * unit) rate = qos::times(recorded, 1 / unit);
    if (rate.mean) *rate.mean *= 1 + share * (by.mean - 1);
    if (rate.lo) *rate.lo *= 1 + share * (by.lo - 1);
    if (rate.hi) *rate.hi *= 1 + share * (by.hi - 1);
  };
  hold(figures.monthly, 1);
  if (scenario.evidence) figures.average = figures.monthly.mean.value_or(0);
  if (figures.majority) hold(figures.majority->monthly, 1);
  for (std::size_t t = 0; t < figures.asked.size(); ++t) {
    const scenario::Target& target = (*options.targets)[t];
    if (target.is_rate())
      hold(figures.asked[t], monthly_per(target, static_cast<std::size_t>(options.nodes)));
  }
}

}  // namespace flatline::study
