#pragma once
// Finds the connections in a client's code that set no value, or whose value is replaced later.

#include <vector>

#include "config/calls.hpp"
#include "config/hits.hpp"

namespace flatline::config {

/// Adds a hit for each call that connects without the setting. Such a hit has an empty or unknown
/// value. Then drops each value that a later line surely replaces, and marks a value as unknown if
/// a later line may replace it. `hits` are in file order before and after.
void follow_connections(const Text& text, const Way& way, CallIndex& calls, std::vector<Hit>& hits);

}  // namespace flatline::config
