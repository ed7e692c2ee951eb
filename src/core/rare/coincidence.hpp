#pragma once
// How often independent failures would make a false alarm by chance alone. Faults that last, or
// that monitors share, only add to that. So an estimate far below it has missed a way to one.

#include <cstddef>
#include <span>

#include "flatline/base/time.hpp"

namespace flatline::rare {

/// How one monitor errs about the node.
struct Suspicion {
  double monthly = 0;        ///< False alarms.
  double share_of_time = 0;  ///< In which a false alarm lasts.

  /// Of a sum over so many runs. Each false alarm counts as lasting at least `least` / `monitors`.
  [[nodiscard]] Suspicion mean(double runs, Duration least, std::size_t monitors) const;
};

/// How often in a month the number of independent monitors that suspect the node rises to `enough`.
/// REQUIRES: enough >= 1.
double monthly_coincidences(std::span<const Suspicion> monitors, std::size_t enough);

/// How often in a month so many attempts in a row fail that a detector loses its `patience`, if
/// each fails by itself with this chance: (1 - failure) * failure^needed for each attempt.
double monthly_runs(double failure, Duration interval, Duration patience);

}  // namespace flatline::rare
