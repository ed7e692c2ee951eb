#pragma once
// Lists the round numbers and times in a range, such as people type into a configuration.

#include <vector>

namespace flatline {

/// The round numbers from `from` to `to`, ascending: 1, 1.2, 1.5, 2, 2.5, 3, 3.5, 4, 4.5, 5, 6, 7,
/// 8 and 9 times each power of ten. REQUIRES: from > 0.
std::vector<double> round_numbers(double from, double to);

/// The same for a time in seconds. From 2 minutes on, the times are whole minutes or their halves.
std::vector<double> round_times(double from_s, double to_s);

}  // namespace flatline
