#pragma once
// The protocols as the manual of scenario files has them.

#include <string>
#include <vector>

#include "scenario/manual.hpp"

namespace flatline::study {

/// A section for each protocol, in the order of the manual.
std::vector<scenario::ManualSection> protocol_manual();

/// What it is called in a scenario: "lease", although its section is "watch.lease".
std::string protocol_name(const scenario::ManualSection& section);

}  // namespace flatline::study
