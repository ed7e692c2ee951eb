#pragma once
// What a detector's parameters mean in time, measured with the detector itself, and what the keys
// of a scenario mean.

#include <optional>
#include <string>
#include <vector>

#include "flatline/detect/registry.hpp"
#include "report/answer.hpp"
#include "systems/system.hpp"

namespace flatline::study {

struct ExplainRequest {
  std::vector<const detect::DetectorInfo*> detectors;  ///< Several make a manual.
  std::vector<std::string> settings;                   ///< PARAMETER=VALUE
  /// The link on which they are measured: that of a scenario's first pair without its faults, or a
  /// plain one.
  std::string scenario;
  Duration interval = seconds(1);
  std::optional<Duration> jitter;  ///< Nothing: a twentieth of the interval.
};

/// Throws Failure.
report::Answer explain_detectors(const ExplainRequest& request);

/// The manual of scenario files, or the part of it about one object ("queue") or key ("faults",
/// "stall.length"). "" and "all" give the whole. Throws Failure(kUsage) if there is no such object.
report::Answer explain_scenario(const std::string& object);

/// Whether explain_scenario knows an object or a key of that name.
bool is_scenario_key(const std::string& word);

/// The parts of a scenario file on one screen, and how to look up more.
report::Answer scenario_overview();

/// What a product does, what can be set, and how soon a crash is noticed, which is simulated with
/// its settings as they are. Throws Failure.
report::Answer explain_system(const systems::System& system);

/// Every protocol by which nodes may watch each other.
report::Answer explain_protocols();

/// Every column of cells.csv.
report::Answer explain_measures();

}  // namespace flatline::study
