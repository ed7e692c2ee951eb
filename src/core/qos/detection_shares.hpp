#pragma once
// Detection times over all batches and in each, as cumulative shares of crash instants.

#include <functional>
#include <optional>
#include <vector>

#include "qos/detection.hpp"
#include "qos/intervals.hpp"
#include "qos/measures.hpp"

namespace flatline::qos {

inline constexpr double kNs = 1e-9;

/// Long detection times that a run may have missed.
struct Unseen {
  double share = 0;  ///< The share of all crashes that they may make up.
  /// Bounds the (1 - rest) quantile of the detection time, as a multiple of the longest time seen.
  std::function<double(double rest)> longer;
  /// Each heartbeat is a trial of its own: the detector remembers nothing, and nobody acts on it.
  bool is_memoryless = false;
  double later_s = 0, sooner_s = 0, ended_waits_per_s = 0;  ///< As in Unusual.

  /// An upper estimate of the missed times, given the longest time seen.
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
  /// Five quantiles that each stand for a fifth of the crashes. Empty without crashes.
  [[nodiscard]] std::vector<double> typical_times() const;

  /// The quantile, with an interval from the variation of the batches' shares at that time. The
  /// interval contains the whole bin of the quantile, because the times within a bin are unknown.
  [[nodiscard]] Estimate quantile_estimate(double q, const Reach& reach,
                                           const Unseen& unseen) const;
  /// The same for a team, whose times are those of so many independent simulated crashes. The
  /// interval lies between two order statistics, so it holds for any distribution. Too few crashes
  /// give no upper end.
  [[nodiscard]] Estimate quantile_of_crashes(double q, double crashes, const Reach& reach) const;

 private:
  struct Part {
    Wide already = 0;
    double total = 0;
  };

  // A detection time, and the bin that it was read off, in seconds.
  struct Quantile {
    double seconds = 0, bin_begin = 0, bin_end = 0;
  };

  // The margin of error of the share that is detected within this time. Empty if the batches are
  // too much alike.
  [[nodiscard]] std::optional<double> margin_at(double seconds, const Reach& reach) const;
  // The crash instants of a batch that are detected within this time.
  [[nodiscard]] double weight_within(std::size_t batch, double seconds) const;
  // The weight per nanosecond between point `above` and the one before it.
  [[nodiscard]] double density(RowSum::At above) const;
  // The fraction of a bin's width that holds the first `weight` of the bin. The bin ends at point
  // `above`.
  [[nodiscard]] double share_of_bin(RowSum::At above, double weight) const;
  // The detection time that a share q of the crashes stay within; exact at bin edges.
  [[nodiscard]] Quantile quantile(double q) const;

  RowDetection times_;
  std::vector<Part> parts_;
  Wide total_ = 0, already_ = 0, never_ = 0;
};

}  // namespace flatline::qos
