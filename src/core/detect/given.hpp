#pragma once
// A detector that ran in another program, and is known only by the deadlines that it gave.

#include <cstddef>
#include <cstdint>
#include <functional>
#include <optional>
#include <vector>

#include "flatline/detect/registry.hpp"

namespace flatline::detect {

/// How long after a heartbeat the detector suspects if no other heartbeat comes; empty if it never
/// does. The heartbeat is identified by its number and by its time since the first heartbeat.
using GivenWait =
    std::function<std::optional<Duration>(std::size_t setting, SeqNo seq, Duration since_first)>;

/// Registers such a detector, as plugin.hpp does. With several `settings`, these numbers are the
/// values of its parameter "setting". It counts as warmed up from its first deadline on.
Result<const DetectorInfo*> add_given(const std::vector<double>& settings, const GivenWait& wait);

}  // namespace flatline::detect
