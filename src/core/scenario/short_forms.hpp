// Expands shorthand in a scenario's JSON, such as "nodes": 5, so that all readers see one form.
#pragma once

#include <string>
#include <string_view>

#include "scenario/node.hpp"

namespace flatline::scenario {

/// Makes a group of `"nodes": 5`, names of "all", and of numbers where there is one group, and a
/// delay of a link's round trip. "pause" becomes "stall", "TCP" becomes "tcp", and a controller
/// without "copy" evicts. What is wrong stays as it is, for the reader to report. `written`
/// is the pointer that was just set, if any: a round trip there replaces the delay beside it.
void expand_short_forms(Node& root, std::string_view written = {});

/// "/faults/0/stall/length" for "/faults/0/pause/length". Other pointers stay as they are.
std::string with_stall(std::string_view pointer);

}  // namespace flatline::scenario
