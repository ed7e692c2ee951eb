#pragma once
// Estimates the false-alarm rate of one row from steered runs, stratified by class of senders.
//
// Runs are independent. So the estimate m is the sum of the classes' means, and its variance v the
// sum of their sample variances, each divided by its runs. A Poisson count of n = m^2 / v would
// have the same relative error, and gives the interval (Fay and Feuer, 1997):
//
//   from m / n * (lower quantile of Gamma(n))  to  m / n * (upper quantile of Gamma(n + 1))

#include <array>
#include <cstddef>
#include <vector>

#include "rare/estimate.hpp"

namespace flatline::rare {

/// If the trials may have missed this many times what they have found, a rate has only a bound.
inline constexpr double kMostUnseen = 3;

/// That interval for any sum of weighted false alarms. REQUIRES: mean > 0.
qos::Estimate interval_around(double mean, double variance);

class RateEstimator {
 public:
  explicit RateEstimator(std::size_t classes) : classes_(classes) {}

  /// Adds one run of a class. `monthly`: its weighted false alarms by cause. `heard`: the share of
  /// its pairs whose monitor has heard the node. The caller multiplies both by the share of the
  /// class.
  void add(std::size_t of_class, const std::array<double, qos::kCauses>& monthly, double heard);

  /// The share of pairs or nodes that were heard at all. The rate is per pair or node that was
  /// heard.
  [[nodiscard]] double heard() const { return sum_of_means(&Sums::heard); }

  /// The number of unweighted false alarms that would give the same relative error; 0 if none was
  /// seen.
  [[nodiscard]] double effective_count() const;
  /// The class in which one more run reduces the variance most.
  [[nodiscard]] std::size_t least_known() const;
  /// With its 95 % interval; empty if no false alarm was seen.
  [[nodiscard]] Rate rate() const;
  /// Not yet divided by heard().
  [[nodiscard]] double mean() const { return sum_of_means(&Sums::monthly); }
  /// What the runs of one class say about its own nodes.
  [[nodiscard]] RateEstimator of_class(std::size_t number) const {
    RateEstimator out(0);
    out.classes_ = {classes_[number]};
    return out;
  }

 private:
  struct Sums {
    double runs = 0, monthly = 0, squares = 0, heard = 0;
    std::array<double, qos::kCauses> by_cause{};

    [[nodiscard]] double variance_of_mean() const;
  };
  [[nodiscard]] double sum_of_means(double Sums::* value) const;

  std::vector<Sums> classes_;
};

}  // namespace flatline::rare
