// Quantiles of the detection time, with confidence intervals. The share of crashes that are
// detected within a time varies between batches, and that variation gives the interval.
#include "qos/detection_shares.hpp"

#include <algorithm>
#include <cmath>
#include <limits>

#include "qos/troubles.hpp"

namespace flatline::qos {
namespace {

constexpr double kAllWholeNumbers = 0x1p53;  // doubles hold every whole number up to here

// The least whole number whose double is at least `value`. REQUIRES: 0 < value < 2^126.
Wide least_reaching(double value) {
  if (value < kAllWholeNumbers) return static_cast<std::int64_t>(std::ceil(value));
  const auto before = static_cast<Wide>(std::nextafter(value, 0.0));
  const Wide middle = before + (static_cast<Wide>(value) - before) / 2;
  return number(middle) < value ? middle + 1 : middle;
}

// The last instant whose double is at most `ns`.
std::int64_t last_within(double ns) {
  if (ns < 0) return -1;
  if (ns < kAllWholeNumbers) return static_cast<std::int64_t>(ns);
  constexpr double kBeyond = 0x1p63;
  if (ns >= kBeyond) return std::numeric_limits<std::int64_t>::max();
  return static_cast<std::int64_t>(least_reaching(std::nextafter(ns, kBeyond)) - 1);
}

// How many of `n` independent draws lie below their q-quantile at least, with the confidence of one
// end of an interval at `level`.
double surely_below(double q, double n, double level) {
  double sure = 0, unsure = n + 1;
  while (unsure - sure > 1) {
    const double k = std::floor((sure + unsure) / 2);
    (clopper_pearson(k - 1, n, level).hi <= q ? sure : unsure) = k;
  }
  return sure;
}

}  // namespace

double Unseen::most(double longest_s) const {
  const double typical = share > 0 ? longer(share / kMayBeMissed) : 1;
  return std::isfinite(typical) ? typical * longest_s : longest_s;
}

DetectionShares::DetectionShares(const RowTally& row, RowDetection times,
                                 const std::vector<CommonBatch>& common)
    : times_(std::move(times)) {
  parts_.reserve(common.size());
  for (std::size_t b = 0; b < common.size(); ++b) {
    const RowBatch& batch = row.batches[b];
    const Wide booked = common[b].span_ns - times_.unbooked[b] - batch.unseen_ns;
    total_ += booked;
    already_ += batch.already_ns;
    never_ += batch.never_ns;
    parts_.push_back({batch.already_ns, number(booked)});
  }
}

// Keeps a point whenever the share has grown by 1 / `points`, and also the point just before it.
// Thinning by weight keeps the shape of a steep curve.
std::vector<DetectionPoint> DetectionShares::thinned(std::size_t points) const {
  std::vector<DetectionPoint> out;
  if (total_ == 0) return out;
  out.reserve(std::min(2 * points, times_.all.end().own + times_.all.end().shared) + 2);
  if (already_ > 0) out.push_back({0, already_, total_});
  const RowSum& all = times_.all;
  if (all.empty()) return out;
  const Wide part = total_ / static_cast<Wide>(std::max<std::size_t>(1, points));
  const auto keep = [&](const EdgePoint& point) {
    DetectionPoint& kept = out.emplace_back();
    kept.detection_time_ns = point.edge;
    kept.cumulative_ns = already_ + point.below;
    kept.total_ns = total_;
  };
  const RowSum::At last = all.previous(all.end());
  for (RowSum::At at;;) {
    const EdgePoint point = all[at];
    if (out.empty() || out.back().detection_time_ns != point.edge) keep(point);
    if (at == last) return out;
    const RowSum::At next = all.next(at);
    at = all.reaching(point.below + part, next);
    if (at == all.end()) at = last;
    if (at != next) keep(all[all.previous(at)]);
  }
}

std::vector<double> DetectionShares::typical_times() const {
  std::vector<double> out;
  if (total_ == 0) return out;
  for (const double q : {0.1, 0.3, 0.5, 0.7, 0.9}) out.push_back(quantile(q).seconds);
  return out;
}

Estimate DetectionShares::quantile_estimate(double q, const Reach& reach,
                                            const Unseen& unseen) const {
  if (total_ == 0) return {};
  const Quantile found = quantile(q);
  if (std::isinf(found.seconds)) {
    // The run may have had more than its share of the moments at which no crash is detected.
    const double least =
        quantile(q - margin_at(kLongestTime.seconds(), reach).value_or(0) - unseen.share).seconds;
    return {found.seconds, std::isinf(least) ? std::nullopt : std::optional(least), {}};
  }
  const std::optional<double> margin = margin_at(found.seconds, reach);
  if (!margin && !unseen.is_memoryless) return {found.seconds, {}, {}};
  // Without a margin, the longest time is still a bound.
  const double stray = margin ? *margin + unseen.share : 0.5;
  Estimate out{found.seconds, std::min(found.bin_begin, quantile(std::max(0.0, q - stray)).seconds),
               std::max(found.bin_end, quantile(std::min(1.0, q + stray)).seconds)};
  // The crashes whose wait a restart of the monitor ends are booked as if it had stayed up.
  if (unseen.ended_waits_per_s > 0) {
    const double ended = quantile(0.5).seconds * unseen.ended_waits_per_s;
    if (q + ended + number(never_) / number(total_) >= 1) return {out.mean, out.lo, {}};
    out.hi = std::max(*out.hi, quantile(std::min(1.0, q + stray + ended)).seconds);
  }
  if (q + stray < 1 && std::isfinite(*out.hi)) return out;
  // A few moments in which no crash is noticed, as just after a restart, do not undo the bound.
  constexpr double kFewOfRest = 0.01;
  if (std::isinf(*out.hi) && q + stray >= 1) out.hi = quantile(1 - kFewOfRest * (1 - q)).bin_end;
  const double longer = unseen.longer(1 - q);
  if (std::isinf(longer) || std::isinf(*out.hi)) {
    out.hi.reset();
  } else {
    *out.hi *= longer;
  }
  return out;
}

Estimate DetectionShares::quantile_of_crashes(double q, double crashes, const Reach& reach) const {
  if (total_ == 0) return {};
  const double seconds = quantile(q).seconds, n = std::max(1.0, std::floor(crashes));
  // Faults that last make neighbouring crashes alike, which only the batches show.
  const std::optional<double> margin = margin_at(seconds, reach);
  const double below = surely_below(q, n, reach.level), above = surely_below(1 - q, n, reach.level);
  // The k-th of n times covers the shares from (k - 1) / n to k / n.
  const double first = (below - 1) / n + 0.5 / number(total_);
  const double last = 1 - (above - 1) / n - 0.5 / number(total_);
  Estimate out{seconds, quantile(std::min(first, q - margin.value_or(0))).bin_begin, {}};
  if (above > 0 && margin) out.hi = quantile(std::max(last, q + *margin)).bin_end;
  return out;
}

std::optional<double> DetectionShares::margin_at(double seconds, const Reach& reach) const {
  std::vector<double> within(parts_.size()), all(parts_.size());
  for (std::size_t b = 0; b < parts_.size(); ++b) {
    all[b] = parts_[b].total;
    within[b] = std::min(all[b], weight_within(b, seconds));
  }
  const Estimate share = ratio(within, all, {0.0, 1.0}, reach);
  if (!share.lo || !share.hi) return std::nullopt;
  // If 0 or 1 cuts off one end of the interval, the other end gives the margin.
  return std::max({0.0, *share.hi - *share.mean, *share.mean - *share.lo});
}

double DetectionShares::weight_within(std::size_t batch, double seconds) const {
  const double ns = seconds / kNs;
  const Wide already = parts_[batch].already;
  const auto [before, after] = times_.batches[batch].around(last_within(ns));
  if (!before) return number(already);
  if (!after) return number(already + before->below);
  const double share = (ns - number(before->edge)) / number(after->edge - before->edge);
  return number(already + before->below) + share * number(after->below - before->below);
}

double DetectionShares::density(RowSum::At above) const {
  const RowSum& points = times_.all;
  if (above == RowSum::At{} || above == points.end()) return 0;
  const EdgePoint a = points[points.previous(above)], b = points[above];
  return number(b.below - a.below) / number(b.edge - a.edge);
}

// The detection times of a timeout end abruptly. So if the next bin is nearly empty, the density
// within this bin is modelled as a step: first the density of the previous bin, then that of the
// next. Otherwise it is uniform.
double DetectionShares::share_of_bin(RowSum::At above, double weight) const {
  const RowSum& points = times_.all;
  const EdgePoint a = points[points.previous(above)], b = points[above];
  const double width = number(b.edge - a.edge), all = number(b.below - a.below);
  const double before = density(points.previous(above)), after = density(points.next(above));
  const double step = (all - after * width) / (before - after);
  constexpr double kHardlyAny = 0.01;
  const bool ends_here = after < kHardlyAny * before && step > 0 && step < width;
  if (!ends_here) return weight / all;
  if (weight <= before * step) return weight / before / width;
  return after > 0 ? std::min(1.0, (step + (weight - before * step) / after) / width)
                   : step / width;
}

DetectionShares::Quantile DetectionShares::quantile(double q) const {
  const double target = q * number(total_) - number(already_);
  if (target <= 0) return {};
  const RowSum& points = times_.all;
  const EdgePoint end_of_all = points.empty() ? EdgePoint{} : points[points.previous(points.end())];
  if (target > number(end_of_all.below)) {
    const double last =
        never_ > 0 ? std::numeric_limits<double>::infinity() : kNs * number(end_of_all.edge);
    return {last, last, last};
  }
  const RowSum::At above = points.reaching(least_reaching(target), {});
  // The first point has nothing below it, so it is not `above`.
  const EdgePoint below = points[points.previous(above)];
  const double share = share_of_bin(above, target - number(below.below));
  const double begin = kNs * number(below.edge), end = kNs * number(points[above].edge);
  return {begin + share * (end - begin), begin, end};
}

}  // namespace flatline::qos
