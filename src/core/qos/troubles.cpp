// Widens confidence intervals for random faults, which its header calls troubles. A run
// that saw few faults, or only part of a long one, tells less than its length suggests.
#include "qos/troubles.hpp"

#include <algorithm>
#include <cmath>
#include <limits>

namespace flatline::qos {
namespace {

// A fault that causes a smaller share of the false alarms does not count for their correlation.
constexpr double kMatters = 0.05;
// A run that has so much of a trouble's time has seen what it does to a detector.
constexpr double kMostlyMet = 0.75;

// The correlation time of a moving average is half its window.
double memory_of(double window_s) {
  return window_s / 2;
}

// The variance of a sum over `x` correlation times, divided by its linear asymptote for large `x`.
double settled(double x) {
  constexpr double kShort = 1e-4;
  return x < kShort ? x / 2 : 1 + std::expm1(-x) / x;
}

// The share of its long-run time that a trouble fills in the run.
double share_met(const Trouble& trouble) {
  return trouble.season * trouble.built_up;
}

// A trouble at set times trips a row at no phase, at all phases, or at an unknown share of them.
void allow_for_phases(Reach& reach, const Trouble& trouble, double struck,
                      const std::vector<double>& detection_s) {
  if (!std::isfinite(detection_s.back())) return;
  // The times are those from the 10th to the 90th percentile, and this reaches beyond their ends.
  const double rest_s = (detection_s.back() - detection_s.front()) / 4;
  constexpr int kPhaseSteps = 16;
  double most = 0, least = std::numeric_limits<double>::infinity();
  for (int step = 0; step <= kPhaseSteps; ++step) {
    const double alarms =
        trouble.times * struck *
        trouble.alarms(detection_s.front() - rest_s + 6 * rest_s * step / kPhaseSteps);
    most = std::max(most, alarms);
    least = std::min(least, alarms);
  }
  const double stray = (most - least) * std::min(1.0, 1 / std::sqrt(trouble.phases));
  reach.missing += stray + most * std::max(0.0, 1 - trouble.season);
  reach.surplus += stray + most * std::max(0.0, trouble.season - 1);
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
    if (trouble.phases > 0) {
      if (!detection_s.empty()) allow_for_phases(reach, trouble, struck_by(trouble), detection_s);
      continue;
    }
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
    const double by_chance = trouble.phases > 0 ? 0 : std::min(trouble.times, kMayBeMissed);
    const double lacking = share * std::max(by_chance, trouble.times * (1 - share_met(trouble)));
    out.lacking += lacking;
    const double beyond = share * trouble.times * std::max(0.0, trouble.season - 1);
    out.beyond += beyond;
    if (trouble.ends_waits) out.ended_waits_per_s += trouble.times * struck_by(trouble) / watched_s;
    if (!trouble.delays_detection) continue;
    out.later_s += std::min(1.0, lacking) * trouble.longest_s;
    out.sooner_s += std::min(1.0, beyond) * trouble.longest_s;
  }
  out.lacking = std::min(1.0, out.lacking);
  out.beyond = std::min(1.0, out.beyond);
  return out;
}

double Outlook::longer_than_seen(double rest, double watched_s, double window_s) const {
  double longer = 1;
  if (watched_s <= 0) return longer;
  double of_missed = 0;  // the share of the time that faults fill which the run may have missed
  for (const Trouble& trouble : *troubles_) {
    if (window_s <= 0 && !trouble.delays_detection) continue;
    const double each = told_s(trouble, window_s) / watched_s;
    if (each <= 0) continue;
    // The number of occurrences that fill the share `rest` of the time. A run is unlikely to miss
    // kMayBeMissed or more of them by chance.
    const double filling = rest / each;
    const bool may_miss_all =
        trouble.phases == 0 && trouble.times <= kMayBeMissed && filling < kMayBeMissed;
    // However long they make a detector wait, a small part of `rest` hardly moves the quantile.
    of_missed += trouble.times * each * (may_miss_all ? 1 : std::max(0.0, 1 - share_met(trouble)));
    if (of_missed > rest / 2 && (may_miss_all || share_met(trouble) < kMostlyMet))
      return std::numeric_limits<double>::infinity();
    if (may_miss_all || filling >= kMayBeMissed || trouble.times <= kMayBeMissed ||
        !trouble.exceeded_s)
      continue;
    longer = std::max(longer, trouble.exceeded_s(filling / trouble.times) /
                                  trouble.exceeded_s(kMayBeMissed / trouble.times));
  }
  return longer;
}

}  // namespace flatline::qos
