#pragma once
// Steering draws the phase of each fault independently. That is wrong if two periodic things keep
// a fixed phase to each other. These functions count such things for one watched node, up to 2.

#include <cstddef>

#include "flatline/scenario/scenario.hpp"

namespace flatline::rare {

/// Faults that repeat at fixed times, and synchronised heartbeats.
std::size_t count_periodic_faults(const scenario::Scenario& steady);
/// Links whose good and bad times both have a fixed length.
std::size_t count_periodic_links(const scenario::Scenario& steady);

}  // namespace flatline::rare
