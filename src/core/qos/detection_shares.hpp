#pragma once
// Detection times over all batches and in each, as cumulative shares of crash instants.

#include <functional>
#include <vector>

#include "flatline/qos/intervals.hpp"
#include "flatline/qos/measures.hpp"
#include "qos/detection.hpp"

namespace flatline::qos {

inline constexpr double kNs = 1e-9;

/// What a run may not have shown of detection times.
struct Unseen {
  double share = 0;  ///< Of all crashes.
  /// So many times the longest that was seen may be one that only a share of `rest` exceeds.
  std::function<double(double rest)> longer;

  /// How long crashes of that share may take, if the longest seen took so long.
  [[nodiscard]] double most(double longest_s) const;
};

class DetectionShares {
 public:
  DetectionShares(const RowTally& row, RowDetection times, const std::vector<CommonBatch>& common);

  [[nodiscard]] Wide total() const { return total_; }
  [[nodiscard]] Wide never() const { return never_; }
  [[nodiscard]] const RowDetection& times() const { return times_; }
  /// See Measurer::distribution().
  [[nodiscard]] std::vector<DetectionPoint> thinned(std::size_t points) const;
  /// Times that are each as likely as the others; none without crashes.
  [[nodiscard]] std::vector<double> typical_times() const;

  /// The quantile with the interval that the batches' own shares at that point imply. It holds the
  /// whole bin that the quantile lies in, for nothing is known of how the times lie within one.
  [[nodiscard]] Estimate quantile_estimate(double q, const Reach& reach,
                                           const Unseen& unseen) const;

 private:
  struct Part {
    Wide already = 0;
    double total = 0;
  };

  // A detection time, and the bin that it was read off, in seconds.
  struct Quantile {
    double seconds = 0, bin_begin = 0, bin_end = 0;
  };

  // The crash instants of a batch that are detected within this time.
  [[nodiscard]] double weight_within(std::size_t batch, double seconds) const;
  // The weight per nanosecond between point `above` and the one before it.
  [[nodiscard]] double density(RowSum::At above) const;
  // The share of the bin that ends at point `above` in which so much of its weight lies.
  [[nodiscard]] double share_of_bin(RowSum::At above, double weight) const;
  // The detection time that a share q of the crashes stay within; exact at bin edges.
  [[nodiscard]] Quantile quantile(double q) const;

  RowDetection times_;
  std::vector<Part> parts_;
  Wide total_ = 0, already_ = 0, never_ = 0;
};

}  // namespace flatline::qos
