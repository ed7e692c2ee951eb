#pragma once
// The rules by which one setting is taken from many.

#include <vector>

#include "flatline/report/conclusion.hpp"

namespace flatline::report {

using Candidates = std::vector<const GridPoint*>;

/// The first to notice a crash. Times within 3 % count as equal: then fewer messages decide, and
/// then the detector that the scenario names first. REQUIRES: there is a candidate.
const GridPoint* fastest_of(const Candidates& candidates);

/// An order by time, in which unknown times come last.
bool is_sooner(const GridPoint& a, const GridPoint& b);

/// The measured rate: 0 if none was seen, and infinite if nothing is known.
double measured_rate(const GridPoint& point);

/// Whether `a` is better than `b` by more than counts as equal.
bool is_faster(const GridPoint& a, const GridPoint& b);
bool is_quieter(const GridPoint& a, const GridPoint& b);
bool is_cheaper(const GridPoint& a, const GridPoint& b);

/// Whether the whole interval of the rate lies within `most` a second.
bool surely_keeps(const GridPoint& point, double most);
/// Whether the measured rate does, or none was seen.
bool seems_to_keep(const GridPoint& point, double most);

/// The limit on the grid's own time, in seconds, and on its own rate, a second. NaN if there is
/// none.
double time_limit(const Grid& grid, const Asked& asked);
double rate_limit(const Grid& grid, const Asked& asked);

Choice choose(const Grid& grid, const Asked& asked, const Candidates& all);

}  // namespace flatline::report
