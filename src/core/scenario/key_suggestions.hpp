#pragma once
// Keys that people guess, and what to write instead.

#include <string>
#include <string_view>

#include "flatline/scenario/node.hpp"

namespace flatline::scenario {

/// An object of that shape as it stands in a file, with its key; empty if the manual has none.
std::string example_of(std::string_view shape);

/// What to write in place of `member`, which is no key of `object`, an object of that shape. Empty
/// if nothing is known of it.
std::string instead_of_key(std::string_view shape, const Node& object, const Member& member);

}  // namespace flatline::scenario
