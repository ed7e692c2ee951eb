#pragma once
// What a detector takes for ordinary: the heartbeats of a link on which nothing goes wrong.

#include <cstdint>
#include <vector>

#include "flatline/detect/detector.hpp"
#include "flatline/scenario/scenario.hpp"

namespace flatline::sweep {

/// One heartbeat, as the monitor sees it.
struct LinkBeat {
  LocalInstant at{};
  SeqNo seq{};
  LocalInstant sent_at{};

  [[nodiscard]] detect::Observation observation() const {
    return {detect::ObservationKind::heartbeat, {}, seq, sent_at, true};
  }
};

/// Those of the scenario's first pair over so many intervals, its faults left out; in order of
/// arrival.
std::vector<LinkBeat> calm_beats(scenario::Scenario scenario, std::int64_t intervals);

}  // namespace flatline::sweep
