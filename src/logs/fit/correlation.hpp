#pragma once
// Whether values that follow each other depend on each other, and whether events come at random.

#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <vector>

namespace flatline::fit {

struct RankCorrelation {
  std::vector<double> lags;  ///< Of values that are 1, 2 ... apart; empty if all are equal.
  double bound = 0;          ///< 95 % of them lie within if the values are independent.
  /// Of the first ten together (Ljung and Box 1978); empty if there are too few values.
  std::optional<double> p_value;
  /// How many independent values tell as much of their mean, as a share of them; 1 unless they
  /// depend on each other beyond chance. By the ranks of stretches of a twentieth (batch means).
  double information = 1;

  /// Beyond chance, and so much that it shows: in a million values, every dependence is beyond
  /// chance.
  [[nodiscard]] bool matters() const;

  /// "rank correlation 0.1 with the next, 0.02 with the tenth". REQUIRES: p_value.
  [[nodiscard]] std::string text() const;
};

RankCorrelation rank_correlation(const std::vector<std::int64_t>& values);

/// Two-sided p value of the index of dispersion of the counts in 20 equal parts of the record; 1 if
/// there are fewer than 40 events. REQUIRES: begin < end.
double dispersion_p_value(std::span<const std::int64_t> at_ns, std::int64_t begin,
                          std::int64_t end);

/// Pr(a chi-squared variable exceeds x). REQUIRES: x >= 0, freedom > 0; it need not be whole.
double chi_squared_tail(double x, double freedom);

}  // namespace flatline::fit
