#pragma once
// The detection times of a row, put together from what was booked for it alone and what was booked
// for rows below it on its curve.

#include <cstdint>
#include <map>
#include <vector>

#include "flatline/qos/tally.hpp"
#include "qos/cumulative.hpp"

namespace flatline::qos {

/// One row's detection times, per batch and over all.
struct RowDetection {
  std::vector<Wide> twice;     ///< Per batch: twice the integral of T_D, ns^2.
  std::vector<Wide> unbooked;  ///< Per batch: crash instants that `batches` hold too few of (those
                               ///< of sampled experiments count more than once), maybe negative.
  std::vector<Wide> untimed;   ///< The same for `twice`.
  std::vector<BatchSum> batches;
  RowSum all;
  std::int64_t max_ns = 0;
};

/// Puts together the rows of one tally. What is booked upwards on a curve is gathered once, as sums
/// up to each row that has any. Where several distributions meet, each is exact at its own bin
/// edges and linear between them.
class DetectionTimes {
 public:
  /// REQUIRES: `tally` outlives this.
  explicit DetectionTimes(const Tally& tally);
  [[nodiscard]] RowDetection of(std::size_t row) const;

 private:
  // Everything booked upwards at or below a row of a curve, as that row sees it, or as shift 0 and
  // factor 0 would on a curve with a slope.
  struct Gathered {
    std::vector<Wide> span, slope, fraction, twice, unbooked;
    std::vector<Shifted> batches;  // empty on a curve with a slope, as `all` is
    Shifted all;
    std::int64_t max_ns = 0;

    // Twice the integral of T_D in a batch, as a row with this shift and factor sees it.
    [[nodiscard]] Wide twice_at(std::size_t batch, std::int64_t shift, std::int64_t factor) const;
    [[nodiscard]] std::int64_t max_at(std::int64_t shift) const {
      return max_ns > 0 ? max_ns + shift : 0;
    }
  };
  struct Place {
    std::int64_t shift = 0;  // against the gathered row, or 0
    std::int64_t factor = 0;
    const Gathered* gathered = nullptr;
  };

  void gather(const CurveRows& curve);
  void gather_sloped(const CurveRows& curve);

  const Tally* tally_;
  std::vector<std::vector<Gathered>> curves_;
  std::map<std::size_t, Place> places_;  // by row
};

}  // namespace flatline::qos
