#pragma once
// How many silences outlast a length that a record is too short to show.

#include <cstddef>
#include <vector>

namespace flatline::study {

/// A tail is fitted to so many of the longest silences.
inline constexpr std::size_t kSilencesOfTail = 50;

/// The longest silences of a record, in seconds.
struct Tail {
  double threshold = 0;         ///< > 0
  std::vector<double> lengths;  ///< None is below the threshold, and there is one at least.
  double lump = 1;              ///< So many of them tell as much as one that comes alone.
};

/// A silence that is longer than `length` adds `chance` to the false alarms.
struct Hurdle {
  double length = 0, chance = 0;
};

/// The false alarms in so long a record, at a high point of their posterior. The tail follows a
/// generalised Pareto law.
double cautious_count(const Tail& tail, const std::vector<Hurdle>& hurdles);

}  // namespace flatline::study
