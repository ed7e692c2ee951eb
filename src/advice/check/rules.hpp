#pragma once
// Prometheus rules that alert when more false alarms come than were promised.

#include <cstddef>
#include <string>
#include <vector>

#include "flatline/scenario/target.hpp"
#include "systems/system.hpp"

namespace flatline::study {

/// The rules for the targets on false alarms. The rules count the nodes themselves, so `nodes` only
/// affects the description of how soon they fire. Throws Failure(kUsage) if there is no such
/// target, or if no metric of the product is known.
std::string prometheus_rules(const systems::System& system,
                             const std::vector<scenario::Target>& targets, std::size_t nodes);

}  // namespace flatline::study
