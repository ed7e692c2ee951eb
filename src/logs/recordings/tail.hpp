#pragma once
// Extrapolates the tail of a record's silences to lengths that the record is too short to show.

#include <cstddef>
#include <vector>

namespace flatline::study {

/// A tail is fitted to this many of the longest silences.
inline constexpr std::size_t kSilencesOfTail = 50;

/// The longest silences of a record, in seconds.
struct Tail {
  double threshold = 0;         ///< > 0
  std::vector<double> lengths;  ///< None is below the threshold, and there is one at least.
  double burst_size = 1;        ///< This many correlated silences count as one independent one.
};

/// A silence that is longer than `length` adds `chance` to the false alarms.
struct SilenceThreshold {
  double length = 0, chance = 0;
};

/// The posterior of a generalised Pareto distribution that is fitted to a tail.
class TailPosterior {
 public:
  explicit TailPosterior(Tail tail);

  /// The false alarms in a record of the same length, at a high quantile of their posterior.
  [[nodiscard]] double cautious_count(const std::vector<SilenceThreshold>& thresholds) const;

 private:
  struct Pareto {
    double shape = 0, scale = 0, weight = 0;

    [[nodiscard]] double log_beyond(double excess) const;
  };

  Tail tail_;
  std::vector<Pareto> grid_;  // The weights add up to 1.
};

}  // namespace flatline::study
