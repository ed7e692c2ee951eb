// Works out from the leaders of a run when a cluster had none, or two, and what an old one did.
#pragma once

#include <string>
#include <utility>
#include <vector>

#include "story/retelling.hpp"

namespace flatline::story {

using TimeSpans = std::vector<std::pair<SimInstant, SimInstant>>;

/// The times in [begin, end) without a leader, or those with several.
TimeSpans leader_gaps(const Setting& setting, bool several, SimInstant begin, SimInstant end);

/// The times in which some member leads, but partitions keep each such member from a majority.
TimeSpans cut_off_leaders(const Retelling& retelling, const Setting& setting, SimInstant begin,
                          SimInstant end);

/// The times in which no leader can serve: nobody leads, or the leader is paused or cut off.
TimeSpans without_leader(const Retelling& retelling, const Setting& setting, SimInstant begin,
                         SimInstant end);

/// Whether one member holds its role throughout this gap, so that it has only paused.
bool is_pause_of_leader(const Setting& setting, SimInstant first, SimInstant last);

/// What the leader `old` does between the end of the incident and `until`: "follows node/2 after
/// 21 s". Empty if the incident has not struck that member, or has no end.
std::string format_return(const Retelling& retelling, const Setting& setting,
                          const Incident& incident, NodeId old, SimInstant until);

}  // namespace flatline::story
