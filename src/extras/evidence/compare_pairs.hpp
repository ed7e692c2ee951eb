#pragma once
// Which setting of A is held against which of B, and how much they differ.

#include <vector>

#include "evidence/compare_side.hpp"
#include "qos/contrast.hpp"

namespace flatline::study {

/// A false alarm that does not end counts only once. So a row is worse than the other, whatever
/// their counts, if it suspects healthy nodes a tenth of the time, and at least twice as long.
inline bool is_stuck(const SideRow& row, const SideRow& other) {
  const double wrong = 1 - row.accuracy.hi.value_or(1);
  return wrong > 0.1 && other.accuracy.lo && wrong > 2 * (1 - *other.accuracy.lo) &&
         row.monthly.mean.value_or(0) <= other.monthly.hi.value_or(0);
}

/// Two rows held against each other.
struct Contrast {
  const SideRow* a = nullptr;
  const SideRow* b = nullptr;
  qos::RateRatio alarms;  ///< False alarms of B for each of A.
  qos::Estimate later;    ///< Seconds by which B notices a crash later than A.
  double least_s = 0;     ///< Nobody minds a smaller difference of these.
  bool is_by_estimates = false;

  /// Beyond chance, and large enough to matter.
  [[nodiscard]] bool is_worse() const {
    return is_stuck(*b, *a) || (alarms.ratio.lo > 1.0 && !is_stuck(*a, *b));
  }
  [[nodiscard]] bool is_better() const {
    return is_stuck(*a, *b) || (alarms.ratio.hi && *alarms.ratio.hi < 1 && !is_stuck(*b, *a));
  }
  [[nodiscard]] bool is_slower() const { return later.lo && *later.lo > least_s; }
  [[nodiscard]] bool is_faster() const { return later.hi && *later.hi < -least_s; }
};

struct SettingPair {
  const SideSetting* a = nullptr;
  const SideSetting* b = nullptr;
  Contrast judged;               ///< Of the states that a cluster acts on.
  std::vector<Contrast> others;  ///< Of the other states that both have.
};

struct Comparison {
  std::vector<SettingPair> pairs;  ///< In the order of A.
  std::vector<const SideSetting*> a_alone, b_alone;
  double level = qos::kLevel;  ///< Of every interval.
  /// The least delay that counts as slower; nothing: one in a hundred of what A takes.
  std::optional<Duration> slower_by = {};
};

/// REQUIRES: `a` and `b` outlive the result.
Comparison comparison_of(const Side& a, const Side& b,
                         std::optional<Duration> slower_by = std::nullopt);

/// How sure each of so many comparisons has to be, so that chance alone calls B worse in any of
/// them in at most 5 % of all cases: 95 % for one or two, more for more.
double level_for(std::size_t comparisons);

}  // namespace flatline::study
