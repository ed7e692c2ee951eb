// Gives a product as many nodes as its log speaks of, because detection times can depend on that.
#pragma once

#include <string>

#include "recordings/record.hpp"
#include "systems/system.hpp"

namespace flatline::study {

/// A size that the user has set stays. A log that names only nodes with alarms does not show the
/// whole cluster, so it cannot make the cluster smaller.
systems::System with_logged_cluster(const systems::System& system, const Record& record);

/// A sentence if a team is simulated with another size than its record has, or "".
std::string note_on_size(const systems::System& system, const Record& record);

}  // namespace flatline::study
