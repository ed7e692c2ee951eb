#pragma once
// Statistics of a distribution of durations, computed from formulas without any draws.

#include <memory>
#include <vector>

#include "flatline/random/distribution.hpp"

namespace flatline::sim {

/// Cheap to copy.
class DurationStatistics {
 public:
  explicit DurationStatistics(const random::Distribution& law);

  /// The probability that a duration is longer than `seconds`.
  [[nodiscard]] double longer(double seconds) const;
  /// The mean, capped at kLongestTime (36 years).
  [[nodiscard]] double mean_s() const;
  /// The length that this share of the durations exceeds. REQUIRES: 0 < share < 1.
  [[nodiscard]] double exceeded_s(double share) const;
  /// The mean of the longest durations, which make up this share of all. REQUIRES: share > 0.
  [[nodiscard]] double mean_of_longest_s(double share) const;

 private:
  struct Component;
  [[nodiscard]] double longer_without_floor(double x) const;
  [[nodiscard]] double mean_without_floor() const;

  random::Family family_;
  double value_, second_, shape_, floor_;                // seconds
  std::shared_ptr<const std::vector<double>> recorded_;  // ascending
  std::shared_ptr<const std::vector<Component>> mixture_;
};

struct DurationStatistics::Component {
  double weight = 0;  ///< The weights of a mixture add up to 1.
  DurationStatistics of;
};

}  // namespace flatline::sim
