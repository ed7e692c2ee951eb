#pragma once
// What is known of a setting without any simulation.

#include <cstddef>
#include <optional>

#include "tune/advice.hpp"

namespace flatline::study {

/// The shortest dial that the product's vendors allow on the request's network; nothing if they
/// have no such rule. REQUIRES: request.system.
std::optional<double> wait_for_round_trips_s(const TuneRequest& request);

bool is_shorter(const systems::System& system, const std::optional<double>& wait_s);

/// Whether `check` would not pass a file with these settings, whatever the targets are.
bool fails_check(const systems::System& system);

/// Whether the watched nodes only answer pings, for which they need no timer.
bool only_answers(const TuneRequest& request);

/// Nothing unless the first detector is a fixed timeout on heartbeats that are pushed.
std::optional<LostHeartbeats> lost_heartbeats_in(const scenario::Scenario& scenario);

/// Whether the counted false alarms are too few to justify a change when no limit is given: fewer
/// than three, or fewer than one a month on all nodes.
bool are_few(double alarms, double node_months, std::size_t nodes);

}  // namespace flatline::study
