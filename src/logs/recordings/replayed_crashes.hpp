#pragma once
// How soon a setting would have detected a crash at any moment of a recording, as `replay` tells.

#include <optional>
#include <vector>

#include "qos/measures.hpp"
#include "recordings/observed.hpp"
#include "sim/replay/replay.hpp"

namespace flatline::study {

class ReplayedCrashes {
 public:
  using Times = qos::MeasuredRow;

  /// A search replays many settings. So of a long recording, this keeps evenly spread stretches.
  /// Throws Failure. REQUIRES: the files hold heartbeats.
  explicit ReplayedCrashes(const Observed& observed);

  /// Nothing if the detector gets warm in no stretch.
  [[nodiscard]] std::optional<Times> of(const sim::JudgedSetting& judged, Duration interval) const;
  /// The mean time from sending to arrival, which each of these times includes.
  [[nodiscard]] double mean_delay_s() const;

 private:
  std::vector<std::vector<sim::Arrival>> stretches_;  // each of one sender that did not crash
};

}  // namespace flatline::study
