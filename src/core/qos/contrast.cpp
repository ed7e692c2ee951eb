#include "qos/contrast.hpp"

#include <algorithm>
#include <cmath>
#include <limits>
#include <numeric>
#include <vector>

#include "flatline/base/check.hpp"
#include "qos/binomial_ratio.hpp"

namespace flatline::qos {
namespace {

constexpr double kInfinite = std::numeric_limits<double>::infinity();
// Batches are swapped in at most so many groups: enough for every level, and soon counted.
constexpr std::size_t kGroups = 40;
// Differences are rounded to such a part of the largest, so that their sums can be counted.
constexpr double kSteps = 512;
// What was never seen to differ may do so next time: as many events as leave 5 % for seeing none.
constexpr double kUnseen = 4;

template <typename T>
double total(std::span<const T> values) {
  double sum = 0;
  for (const T value : values) sum += static_cast<double>(value);
  return sum;
}

/// The share of all ways to swap A and B, batch by batch, in which the sum of differences is at
/// least as large as it is.
double share_of_swaps(std::span<const double> differences) {
  std::vector<double> groups(std::min(kGroups, differences.size()), 0);
  for (std::size_t b = 0; b < differences.size(); ++b)
    groups[b * groups.size() / differences.size()] += differences[b];
  double largest = 0;
  for (const double d : groups) largest = std::max(largest, std::abs(d));
  if (largest <= 0) return 1;
  std::vector<std::size_t> sizes;
  std::size_t positive = 0;
  std::size_t negative = 0;
  for (const double d : groups) {
    sizes.push_back(static_cast<std::size_t>(std::lround(std::abs(d) / largest * kSteps)));
    (d > 0 ? positive : negative) += sizes.back();
  }
  // Shares of the ways by what the positive ones come to: a swap moves a difference to the other
  // side.
  std::vector<double> ways(positive + negative + 1, 0);
  ways[0] = 1;
  std::size_t reach = 0;
  for (const std::size_t size : sizes) {
    reach += size;
    for (std::size_t sum = reach + 1; sum-- > 0;)
      ways[sum] = (ways[sum] + (sum >= size ? ways[sum - size] : 0)) / 2;
  }
  const std::size_t most = std::max(positive, negative);
  return std::accumulate(ways.begin() + static_cast<std::ptrdiff_t>(most), ways.end(), 0.0);
}

/// The part of all events that tells A from B: those that one side had alone, at least.
double telling_part(const EventsOverTime& a, const EventsOverTime& b) {
  double apart = 0;
  for (std::size_t i = 0; i < a.events.size(); ++i)
    apart += static_cast<double>(std::abs(a.events[i] - b.events[i]));
  return std::min(1.0, (apart + kUnseen) / (total(a.events) + total(b.events)));
}

/// The variance of the events of B, given those of both, over that of a binomial count.
double lump_of(const EventsOverTime& a, const EventsOverTime& b, double level) {
  const double events_a = total(a.events), events_b = total(b.events);
  const double rate_a = events_a / total(a.exposure), rate_b = events_b / total(b.exposure);
  const double all = events_a + events_b;
  const auto batches = static_cast<double>(a.events.size());
  double squares = 0;
  for (std::size_t i = 0; i < a.events.size(); ++i) {
    const auto in_a = static_cast<double>(a.events[i]), in_b = static_cast<double>(b.events[i]);
    const double more_a = in_a - rate_a * a.exposure[i];
    const double more_b = in_b - rate_b * b.exposure[i];
    // Where one side saw nothing, the clusters of the other are all that is known.
    const double stray = events_a > 0 && events_b > 0
                             ? (events_a * more_b - events_b * more_a) / all
                             : more_a + more_b;
    squares += stray * stray;
  }
  const double binomial = events_a > 0 && events_b > 0 ? events_a * events_b / all : all;
  const double p = (1 + level) / 2;
  const double inflation = student_t_quantile(p, batches - 1) / normal_quantile(p);
  const double measured = squares * batches / (batches - 1) / binomial * inflation * inflation;
  return std::max(measured, telling_part(a, b));
}

}  // namespace

double normal_quantile(double p) {
  return student_t_quantile(p, kInfinite);
}

RateRatio binomial_ratio(double events_a, double events_b, double exposures, double lump,
                         double level) {
  RateRatio out;
  const double all = events_a + events_b;
  if (all <= 0) return out;
  const auto odds = [&](double share) { return share / (1 - share) * exposures; };
  const Bounds share = clopper_pearson(events_b / lump, all / lump, level);
  // Those of a side that was watched for short tell most.
  const double part = 1 / (1 + exposures);
  out.worth = all / lump * 4 * part * (1 - part);
  out.ratio.lo = odds(share.lo);
  if (events_a <= 0) return out;
  out.ratio.mean = events_b / events_a * exposures;
  if (share.hi < 1) out.ratio.hi = odds(share.hi);
  return out;
}

void include_one(RateRatio& ratio) {
  ratio.ratio.lo = std::min(*ratio.ratio.lo, 1.0);
  if (ratio.ratio.hi) ratio.ratio.hi = std::max(*ratio.ratio.hi, 1.0);
}

double RateRatio::noticeable(double level) const {
  const double p = (1 + level) / 2;
  // With fewer, not even all of them on one side would tell.
  if (worth < std::log(1 - p) / std::log(0.5)) return kInfinite;
  constexpr double kFourOfFive = 0.8;
  return std::exp((normal_quantile(p) + normal_quantile(kFourOfFive)) * 2 / std::sqrt(worth));
}

bool are_alike(std::span<const double> exposure_a, std::span<const double> exposure_b) {
  constexpr double kAlike = 1.05;
  const double a = total(exposure_a), b = total(exposure_b);
  return exposure_a.size() == exposure_b.size() && exposure_a.size() > 1 && a > 0 &&
         std::max(a, b) <= kAlike * std::min(a, b);
}

RateRatio ratio_of_rates(const EventsOverTime& a, const EventsOverTime& b, const Reach& reach) {
  FLATLINE_CHECK(a.events.size() == b.events.size() && are_alike(a.exposure, b.exposure),
                 "only batches of the same length can be swapped");
  const double events_a = total(a.events), events_b = total(b.events);
  if (events_a + events_b <= 0) return {};
  const double exposures = total(a.exposure) / total(b.exposure);
  const double lump = lump_of(a, b, reach.level) * (1 + reach.per_record);
  RateRatio out = binomial_ratio(events_a, events_b, exposures, lump, reach.level);
  std::vector<double> differences;
  for (std::size_t i = 0; i < a.events.size(); ++i) {
    differences.push_back(static_cast<double>(b.events[i]) * exposures -
                          static_cast<double>(a.events[i]));
  }
  if (share_of_swaps(differences) > (1 - reach.level) / 2) include_one(out);
  return out;
}

RateRatio ratio_on_recording(const EventsOverTime& a, const EventsOverTime& b, double level) {
  FLATLINE_CHECK(a.events.size() == b.events.size(), "both judged the same time");
  const double events_a = total(a.events), events_b = total(b.events);
  if (events_a + events_b <= 0) return {};
  return binomial_ratio(events_a, events_b, total(a.exposure) / total(b.exposure),
                        telling_part(a, b), level);
}

std::optional<double> lump_of(const EventsInAll& a, const EventsInAll& b) {
  // Both would meet clusters of one size if they were alike, though one of them may have met none.
  double in_clusters = 0, all = 0;
  for (const EventsInAll* side : {&a, &b}) {
    if (side->events <= 0) continue;
    if (!side->rate.lo || !side->rate.hi) return std::nullopt;
    const auto events = static_cast<double>(side->events);
    in_clusters += events * events / independent_events(side->rate);
    all += events;
  }
  return std::max(1.0, in_clusters / std::max(all, 1.0));
}

RateRatio ratio_of_rates(const EventsInAll& a, const EventsInAll& b, double level) {
  FLATLINE_CHECK(a.exposure > 0 && b.exposure > 0, "somebody has looked");
  const auto events_a = static_cast<double>(a.events), events_b = static_cast<double>(b.events);
  const std::optional<double> lump = lump_of(a, b);
  RateRatio out = binomial_ratio(events_a, events_b, a.exposure / b.exposure,
                                 lump.value_or(events_a + events_b), level);
  if (!lump) {
    out.too_short = true;
    include_one(out);
  }
  return out;
}

Estimate difference_of_means(const TimesOverTime& a, const TimesOverTime& b, const Reach& reach) {
  FLATLINE_CHECK(a.sums.size() == b.sums.size() && a.counts.size() == a.sums.size() &&
                     b.counts.size() == b.sums.size(),
                 "every batch has both sums");
  const double count_a = total(a.counts), count_b = total(b.counts);
  if (count_a <= 0 || count_b <= 0) return {};
  const double mean_a = total(a.sums) / count_a, mean_b = total(b.sums) / count_b;
  Estimate out{mean_b - mean_a, {}, {}};
  double squares = 0;
  double batches = 0;
  for (std::size_t i = 0; i < a.sums.size(); ++i) {
    if (a.counts[i] <= 0 && b.counts[i] <= 0) continue;
    ++batches;
    const double stray =
        (b.sums[i] - mean_b * b.counts[i]) / count_b - (a.sums[i] - mean_a * a.counts[i]) / count_a;
    squares += stray * stray;
  }
  if (batches < 2) return out;
  const double half = student_t_quantile((1 + reach.level) / 2, batches - 1) *
                      std::sqrt(squares * batches / (batches - 1) * (1 + reach.per_record));
  out.lo = *out.mean - half;
  out.hi = *out.mean + half;
  return out;
}

Estimate difference_of_means(const Estimate& a, const Estimate& b, double level) {
  if (!a.mean || !b.mean || !std::isfinite(*a.mean) || !std::isfinite(*b.mean)) return {};
  Estimate out{*b.mean - *a.mean, {}, {}};
  if (!a.lo || !a.hi || !b.lo || !b.hi) return out;
  const double wider = normal_quantile((1 + level) / 2) / normal_quantile((1 + kLevel) / 2);
  out.lo = *out.mean - wider * std::hypot(*b.mean - *b.lo, *a.hi - *a.mean);
  out.hi = *out.mean + wider * std::hypot(*b.hi - *b.mean, *a.mean - *a.lo);
  return out;
}

}  // namespace flatline::qos
