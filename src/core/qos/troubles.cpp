// Widens confidence intervals for random faults, which the released header calls troubles. A run
// that saw few faults, or only part of a long one, tells less than its length suggests.
#include "flatline/qos/troubles.hpp"

#include <algorithm>
#include <cmath>
#include <limits>

namespace flatline::qos {
namespace {

// A fault that causes a smaller share of the false alarms does not count for their correlation.
constexpr double kMatters = 0.05;

// The correlation time of a moving average is half its window.
double memory_of(double window_s) {
  return window_s / 2;
}

// The variance of a sum over `x` correlation times, divided by its linear asymptote for large `x`.
double settled(double x) {
  constexpr double kShort = 1e-4;
  return x < kShort ? x / 2 : 1 + std::expm1(-x) / x;
}

}  // namespace

double Batches::alike(double memory_s) const {
  if (memory_s <= 0 || length_s <= 0) return 1;
  const double x = length_s / memory_s;
  return std::max(1.0, settled(x * per_replication) / settled(x));
}

Reach Outlook::for_alarms(Reach reach, double alarms, const std::vector<double>& detection_s,
                          double window_s) const {
  double memory_s = memory_of(window_s);
  for (const Trouble& trouble : *troubles_) {
    double each = 0;
    for (const double seconds : detection_s) each += trouble.alarms(seconds);
    if (each <= 0) continue;
    each /= static_cast<double>(detection_s.size());
    const double expected = trouble.times * each * struck_by(trouble);
    const double here = expected * trouble.season;
    if (trouble.times * std::min(1.0, each) * trouble.season < kMayBeMissed) {
      reach.missing += expected;
    } else {
      reach.missing += std::max(0.0, expected - here);
      reach.surplus += std::max(0.0, here - expected);
    }
    if (here >= kMatters * alarms) memory_s = std::max(memory_s, trouble.memory_s);
  }
  reach.alike = batches_.alike(memory_s);
  return reach;
}

Reach Outlook::for_moments(Reach reach, double window_s) const {
  double memory_s = memory_of(window_s);
  for (const Trouble& trouble : *troubles_) memory_s = std::max(memory_s, trouble.memory_s);
  reach.alike = batches_.alike(memory_s);
  return reach;
}

Unusual Outlook::unusual(double watched_s, double window_s) const {
  Unusual out;
  if (watched_s <= 0) return out;
  for (const Trouble& trouble : *troubles_) {
    // The longest occurrences matter most, and they are rare.
    const double share = told_s(trouble, window_s) / watched_s;
    out.lacking += share * std::max(std::min(trouble.times, kMayBeMissed),
                                    trouble.times * (1 - trouble.season));
    out.beyond += share * trouble.times * std::max(0.0, trouble.season - 1);
  }
  return {std::min(1.0, out.lacking), std::min(1.0, out.beyond)};
}

double Outlook::longer_than_seen(double rest, double watched_s, double window_s) const {
  double longer = 1;
  if (watched_s <= 0 || window_s <= 0) return longer;
  double of_missed = 0;  // the share of the time that faults fill which the run may have missed
  for (const Trouble& trouble : *troubles_) {
    if (!trouble.leaves_a_trace) continue;
    const double each = told_s(trouble, window_s) / watched_s;
    // The number of occurrences that fill the share `rest` of the time. A run is unlikely to miss
    // kMayBeMissed or more of them.
    const double filling = rest / each;
    if (each <= 0 || filling >= kMayBeMissed) continue;
    if (trouble.times <= kMayBeMissed) {
      // However long they make a detector wait, a small part of `rest` hardly moves the quantile.
      of_missed += trouble.times * each;
      if (of_missed > rest / 2) return std::numeric_limits<double>::infinity();
      continue;
    }
    if (!trouble.exceeded_s) continue;
    longer = std::max(longer, trouble.exceeded_s(filling / trouble.times) /
                                  trouble.exceeded_s(kMayBeMissed / trouble.times));
  }
  return longer;
}

}  // namespace flatline::qos
