#pragma once
// One side of a comparison: what its settings did, simulated now or read from a results folder.

#include <cstdint>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "evidence/compare.hpp"
#include "qos/measures.hpp"

namespace flatline::study {

/// What a setting did, if suspicions of this state count: "suspected", "dead", "first".
struct SideRow {
  std::string state;
  qos::Estimate detection_mean, detection_p99;  ///< Seconds.
  qos::Estimate monthly;                        ///< Counted false alarms per node and month.
  std::int64_t false_alarms = 0;
  double watched_s = 0;  ///< Time in which a false alarm could have come.
  /// The same for each part of the time, if known. A folder tells false alarms only, no detections.
  std::optional<qos::OverTime> over_time;
  /// When each false alarm began, if all are known: ns on a clock that goes on through all
  /// replications.
  std::optional<std::vector<std::int64_t>> alarms_at_ns = {};
  qos::Estimate accuracy = {};  ///< The share of time in which a healthy node is trusted.
  bool counts = false;          ///< As results::Row::counts.
  std::optional<qos::Estimate> estimate = {};  ///< In place of `monthly`, if the folder has one.
  qos::Estimate recurring = {};                ///< `monthly` without one-off faults, as an estimate is.
};

struct SideSetting {
  std::string kind;                                         ///< "fixed_timeout"
  std::string label;                                        ///< Its name in the scenario.
  std::vector<std::pair<std::string, std::string>> values;  ///< What is set: "timeout", "3 s".
  std::vector<SideRow> rows;
  std::string name = {};  ///< The label, and the values that a sweep varies.

  /// The row of the state that counts.
  [[nodiscard]] const SideRow& acted_on() const;
};

struct Side {
  bool is_stored = false;  ///< Read from a results folder.
  std::string name;        ///< The file or folder, as the user wrote it.
  std::string title;       ///< What the scenario calls itself.
  std::uint64_t seed = 0;
  std::uint64_t replications = 1;
  Duration duration{};
  std::vector<SideSetting> settings;
  /// The recording that was replayed: its name, and its length to the nanosecond, which tells it
  /// from others of that name. Empty: simulated.
  std::string trace = {};
  /// Detectors that learn first judge less of a recording: its digest tells it better, if known.
  std::string trace_digest = {};

  [[nodiscard]] Duration simulated() const {
    return duration * static_cast<std::int64_t>(replications);
  }
};

bool judged_one_recording(const Side& a, const Side& b);
/// Whether both met the same troubles at the same times, as far as their scenarios agree.
bool met_the_same(const Side& a, const Side& b);

/// Reads or simulates A and B; two simulations run at the same time. Throws Failure.
std::pair<Side, Side> sides_of(const CompareRequest& request);

}  // namespace flatline::study
