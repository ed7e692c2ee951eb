#pragma once
// What the runs of a group say of one row.

#include <array>
#include <cstddef>
#include <vector>

#include "flatline/rare/estimate.hpp"

namespace flatline::rare {

class RateEstimator {
 public:
  explicit RateEstimator(std::size_t classes) : classes_(classes) {}

  /// Adds a run of a class. `monthly`: its false alarms by cause. `heard`: the share of its time
  /// in which the node had been heard. Both are multiplied by the share of the class.
  void add(std::size_t of_class, const std::array<double, qos::kCauses>& monthly, double heard);

  /// The share of all pairs or nodes that are heard. Rates are those of these alone.
  [[nodiscard]] double heard() const;

  /// How many independent false alarms would tell as much; 0 if none was seen.
  [[nodiscard]] double effective_count() const;
  /// The class whose runs leave the most doubt.
  [[nodiscard]] std::size_t least_known() const;
  /// With its 95 % interval; empty if no false alarm was seen.
  [[nodiscard]] Rate rate() const;

 private:
  struct Sums {
    double runs = 0, monthly = 0, squares = 0, heard = 0;
    std::array<double, qos::kCauses> by_cause{};

    [[nodiscard]] double variance_of_mean() const;
  };
  [[nodiscard]] double mean() const;

  std::vector<Sums> classes_;
};

}  // namespace flatline::rare
