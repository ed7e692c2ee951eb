#pragma once
// Suggests what to write in place of an unknown or misspelt key in a scenario file.

#include <string>
#include <string_view>
#include <vector>

#include "scenario/node.hpp"

namespace flatline::scenario {

/// An example of an object of that shape, with its key; empty if the manual has none.
std::string example_of(std::string_view shape);

/// The name among `known` that `word` misspells or is another word for; empty if there is none.
std::string name_meant(std::string_view word, const std::vector<std::string>& known);

/// What to write instead of `member`, an unknown key of `object`. `shape` names the shape of
/// `object`. Empty if there is no suggestion.
std::string instead_of_key(std::string_view shape, const Node& object, const Member& member);

}  // namespace flatline::scenario
