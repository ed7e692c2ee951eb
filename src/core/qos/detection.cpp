#include "qos/detection.hpp"

#include <algorithm>

namespace flatline::qos {
namespace {

// Adds what one row has booked to what the rows below it have. Mostly that is nothing.
Shifted with_bins(FilledBins bins, std::int64_t longest, const Shifted& below) {
  return bins.empty() ? below : Shifted(sum_of(ended_at(points_of(bins), longest), below));
}

}  // namespace

DetectionTimes::DetectionTimes(const Tally& tally) : tally_(&tally) {
  curves_.reserve(tally.curves.size());
  for (const CurveRows& curve : tally.curves) {
    // Places point into the vector: it must not grow.
    curves_.emplace_back().reserve(curve.rows.size());
    curve.sloped ? gather_sloped(curve) : gather(curve);
  }
}

void DetectionTimes::gather(const CurveRows& curve) {
  std::vector<Gathered>& all = curves_.back();
  std::int64_t from = 0;  // shift of the row gathered last
  for (std::size_t k = 0; k < curve.rows.size(); ++k) {
    const RowTally& row = tally_->rows[curve.rows[k]];
    if (!row.upwards.empty()) {
      const std::int64_t shift = curve.shift[k] - from;
      const Gathered* below = all.empty() ? nullptr : &all.back();
      Gathered next;
      std::vector<DetectionHistogram::Filled> bins;
      for (std::size_t b = 0; b < row.upwards.size(); ++b) {
        const CurveBatch& batch = row.upwards[b];
        const std::size_t first = bins.size();
        batch.detection.append_filled(bins);
        next.span.push_back(batch.span_ns + (below ? below->span[b] : 0));
        next.twice.push_back(batch.detection_twice + (below ? below->twice_at(b, shift, 0) : 0));
        next.batches.push_back(with_bins(FilledBins(bins).subspan(first), row.upwards_max_ns,
                                         below ? below->batches[b].later(shift) : Shifted()));
      }
      next.all = with_bins(bins, row.upwards_max_ns, below ? below->all.later(shift) : Shifted());
      next.max_ns = std::max(row.upwards_max_ns, below ? below->max_at(shift) : 0);
      all.push_back(std::move(next));
      from = curve.shift[k];
    }
    if (!all.empty()) places_[curve.rows[k]] = {curve.shift[k] - from, 0, &all.back()};
  }
}

void DetectionTimes::gather_sloped(const CurveRows& curve) {
  std::vector<Gathered>& all = curves_.back();
  for (std::size_t k = 0; k < curve.rows.size(); ++k) {
    const RowTally& row = tally_->rows[curve.rows[k]];
    if (!row.upwards.empty()) {
      Gathered next;
      if (all.empty()) {
        const std::vector<Wide> none(row.upwards.size());
        next.span = next.slope = next.fraction = next.twice = next.unbooked = none;
      } else {
        next = all.back();
      }
      for (std::size_t b = 0; b < row.upwards.size(); ++b) {
        const CurveBatch& batch = row.upwards[b];
        next.span[b] += batch.span_ns;
        next.slope[b] += batch.slope_sum;
        next.fraction[b] += batch.fraction_sum;
        next.twice[b] += batch.detection_twice;
        next.unbooked[b] += batch.span_ns - batch.sampled_ns;
      }
      all.push_back(std::move(next));
    }
    if (!all.empty()) places_[curve.rows[k]] = {curve.shift[k], curve.factor[k], &all.back()};
  }
}

// Deadlines are rounded up to a whole nanosecond, these sums are not.
Wide DetectionTimes::Gathered::twice_at(std::size_t batch, std::int64_t shift,
                                        std::int64_t factor) const {
  Wide later = shift * span[batch];
  if (!slope.empty()) {
    // In two halves of the sum: their products fit.
    constexpr Wide kLow = (Wide{1} << 32) - 1;
    const Wide sum = slope[batch];
    later += ((sum >> 32) * factor + (((sum & kLow) * factor) >> 32) + fraction[batch]) >> 16;
  }
  return twice[batch] + 2 * later;
}

namespace {

// The weights of a sample miss the time that it stands for by a little.
void count_left_out(const RowTally& row, const std::vector<CommonBatch>& common,
                    RowDetection& times) {
  for (std::size_t b = 0; b < common.size(); ++b) {
    const RowBatch& batch = row.batches[b];
    const Wide timed = times.batches[b].weight();
    const Wide left_out =
        common[b].span_ns - batch.unseen_ns - batch.never_ns - batch.already_ns - timed;
    times.untimed[b] = left_out - times.unbooked[b];
    times.unbooked[b] = left_out;
  }
}

}  // namespace

RowDetection DetectionTimes::of(std::size_t index) const {
  const RowTally& row = tally_->rows[index];
  const Gathered nothing;
  const auto found = places_.find(index);
  const Place place = found == places_.end() ? Place{0, 0, &nothing} : found->second;
  const Gathered& below = *place.gathered;
  const std::size_t batches = row.batches.size();
  RowDetection out;
  out.unbooked = below.unbooked;
  out.unbooked.resize(batches);
  out.untimed.resize(batches);
  out.twice.reserve(batches);
  out.batches.reserve(batches);
  std::vector<DetectionHistogram::Filled> bins;
  for (std::size_t b = 0; b < batches; ++b) {
    const RowBatch& batch = row.batches[b];
    const std::size_t first = bins.size();
    batch.detection.append_filled(bins);
    out.twice.push_back(batch.detection_twice +
                        (below.twice.empty() ? 0 : below.twice_at(b, place.shift, place.factor)));
    out.batches.emplace_back(
        FilledBins(bins).subspan(first), row.detection_max_ns,
        below.batches.empty() ? Shifted() : below.batches[b].later(place.shift));
  }
  out.all = RowSum(ended_at(points_of(bins), row.detection_max_ns), below.all.later(place.shift));
  out.max_ns = std::max(row.detection_max_ns, below.max_at(place.shift));
  if (tally_->sampled && index < tally_->pair_rows) count_left_out(row, tally_->common, out);
  return out;
}

}  // namespace flatline::qos
