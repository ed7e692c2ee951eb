#pragma once
// A detector that has run elsewhere: all that is known of it are the deadlines that it gave.

#include <cstddef>
#include <cstdint>
#include <functional>
#include <optional>
#include <vector>

#include "flatline/detect/registry.hpp"

namespace flatline::detect {

/// How long after a heartbeat the detector suspects if no other one comes; nothing: never. The
/// heartbeat is known by its number and by its time since the first one.
using GivenWait =
    std::function<std::optional<Duration>(std::size_t setting, SeqNo seq, Duration since_first)>;

/// Adds it to the detectors, as plugin.hpp does. If it has several `settings`, these numbers are
/// the values of its parameter "setting". It is warm from its first deadline on.
Result<const DetectorInfo*> add_given(const std::vector<double>& settings, const GivenWait& wait);

}  // namespace flatline::detect
