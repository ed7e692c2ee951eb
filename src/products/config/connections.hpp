#pragma once
// The connections of a client in code: those that set nothing, and those whose value is replaced.

#include <vector>

#include "config/calls.hpp"
#include "config/hits.hpp"

namespace flatline::config {

/// Adds a hit for each call of a function among the way's names that lacks the setting. Its value
/// is empty, or unknown. Then drops the values that a later line replaces, and makes those unknown
/// that it may replace. `hits` are in the order of the file, and stay so.
void follow_connections(const Text& text, const Way& way, CallIndex& calls, std::vector<Hit>& hits);

}  // namespace flatline::config
