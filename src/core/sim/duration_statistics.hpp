#pragma once
// What a law of durations says by itself, without drawing from it.

#include <memory>
#include <vector>

#include "flatline/random/distribution.hpp"

namespace flatline::sim {

/// Cheap to copy.
class DurationStatistics {
 public:
  explicit DurationStatistics(const random::Distribution& law);

  /// The share of durations that are longer.
  [[nodiscard]] double longer(double seconds) const;
  /// Their mean, at most 36 years.
  [[nodiscard]] double mean_s() const;
  /// What this share of them exceeds. REQUIRES: 0 < share < 1.
  [[nodiscard]] double exceeded_s(double share) const;
  /// The mean of this share of them, the longest. REQUIRES: share > 0.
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
  double weight = 0;  ///< Of all: 1.
  DurationStatistics of;
};

}  // namespace flatline::sim
