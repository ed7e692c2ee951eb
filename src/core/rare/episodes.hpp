#pragma once
// How a steered run is cut into episodes. Each has four parts in a row:
//
//   | rest | past | lead | slot |
//                 |-- window --|
//
// No fault strikes during the rest, so the effects of the previous episode wear off. During the
// past, the detectors fill their memory. During the window, faults and losses are forced. Only
// false alarms that begin in the slot count. The lead before it is as long as a silence needs to
// cause a false alarm. The shorter timeouts of a group have their slots earlier.
//
// A window of 1,000 gaps would make the past nearly all of the work. So the episodes of a run may
// share one long past (shared_past.hpp). The run then begins with a warm-up, and each rest ends
// with a renewal, in which a part of the detectors' memory is replaced. Both have unforced faults.
// The detectors forget all else. Runs stay independent, and give the interval.

#include <algorithm>
#include <cstddef>
#include <cstdint>

#include "flatline/base/time.hpp"

namespace flatline::rare {

/// Converts seconds to a duration. The result stays far below kLongestTime, so a sum of a few
/// cannot overflow.
inline Duration time_of(double seconds) {
  return {static_cast<std::int64_t>(std::min(seconds, (kLongestTime / 64).seconds()) * 1e9)};
}

struct Episodes {
  Duration rest{}, past{}, lead{}, slot{};
  Duration interval{};         ///< Of the heartbeats.
  bool is_remembered = false;  ///< Whether a detector remembers faults that ended in the past.
  std::size_t count = 0;       ///< Episodes in one run.
  Duration warm_up{};          ///< In whole intervals. 0 unless the episodes share their past.
  Duration renewal{};          ///< The last part of the rest, if they do.

  [[nodiscard]] Duration window() const { return lead + slot; }
  [[nodiscard]] Duration length() const { return rest + past + window(); }
  [[nodiscard]] Duration whole_run() const { return length() * static_cast<std::int64_t>(count); }

  /// REQUIRES: t >= 0.
  [[nodiscard]] std::size_t at(SimInstant t) const {
    // Many processors divide doubles far sooner than integers. Rounding can be off by one.
    const std::int64_t each = length().ns;
    const auto near =
        static_cast<std::int64_t>(static_cast<double>(t.ns) / static_cast<double>(each));
    const std::int64_t left = t.ns - near * each;
    return static_cast<std::size_t>(near + (left >= each ? 1 : 0) - (left < 0 ? 1 : 0));
  }
  [[nodiscard]] SimInstant end(std::size_t episode) const {
    return {length().ns * static_cast<std::int64_t>(episode + 1)};
  }
  [[nodiscard]] SimInstant slot_begin(std::size_t episode) const { return end(episode) - slot; }
  [[nodiscard]] SimInstant window_begin(std::size_t episode) const {
    return end(episode) - window();
  }
  [[nodiscard]] SimInstant past_begin(std::size_t episode) const {
    return window_begin(episode) - past;
  }
  [[nodiscard]] SimInstant renewal_begin(std::size_t episode) const {
    return episode == 0 ? SimInstant{} - warm_up : past_begin(episode) - renewal;
  }
};

}  // namespace flatline::rare
