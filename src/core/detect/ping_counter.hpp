#pragma once
// The verdict of a monitor that pings over a connection. It knows when each ping left, so it times
// the answers exactly. Its parameters are those of health_check, whose name it bears in tables.
//
// An answer counts as a heartbeat. Its `sent_at` lies one interval before the next ping, on the
// monitor's clock. Family::looked() says that the next answer waited for a stalled monitor, and so
// is not late.

#include <cstdint>

#include "flatline/detect/registry.hpp"

namespace flatline::detect {

/// The counter for a monitor that gives up after `fall` late answers, and trusts after `rise`
/// answers. It is not among detectors(), but make_family() takes it.
const DetectorInfo& ping_counter(std::int64_t fall, std::int64_t rise);

/// The counter of checks on a grid that keep no connection, and run one at a time. It is a
/// health_check too, and not among detectors().
const DetectorInfo& counter_on_grid();

struct Entry;
const Entry& entry_of_counter_on_grid();
/// The entry of a ping counter; null for any other detector.
const Entry* ping_counter_entry(const DetectorInfo& info);

}  // namespace flatline::detect
