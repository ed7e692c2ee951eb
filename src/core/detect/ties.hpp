#pragma once
// A tie is a heartbeat that arrives exactly on its deadline. In a recording it came in time. In a
// simulation it comes from a constant delay, and any real jitter would make it late every other
// time. So a simulation counts it as late.

#include <cstdint>
#include <memory>
#include <span>

#include "flatline/detect/registry.hpp"

namespace flatline::detect {

enum class Ties : std::uint8_t { in_time, late };

constexpr bool is_late(LocalInstant arrival, LocalInstant deadline, Ties ties) {
  return ties == Ties::late ? arrival >= deadline : arrival > deadline;
}

/// Whether the setting learns a margin from the jitter that is wider than the jitter. Without any
/// jitter its deadline is the next arrival itself, and such a tie is always in time. All settings
/// on one line give the same answer.
bool outgrows_jitter(const DetectorInfo& info, const Setting& setting);

/// make_family() for detectors that learn from their own verdicts, and so must know of ties.
std::unique_ptr<Family> make_family(const DetectorInfo& info, std::span<const Setting> settings,
                                    const Surroundings& surroundings, Ties ties);

}  // namespace flatline::detect
