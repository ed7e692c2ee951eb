#pragma once
// A range as the length of a product's fault: pause_length=10s..60s. The setting keeps the longer
// end as its amount. The range itself is one of the places that the system writes into its
// scenario.

#include <string>
#include <vector>

#include "systems/product.hpp"

namespace flatline::systems {

/// The range that `world` holds for this setting; null if it holds none.
const Place* range_of(const Fact& fact, const std::vector<Place>& world);

/// The amount of a setting. A range goes into `world`, and any value removes an earlier range.
Result<double> take_amount(const Fact& fact, const std::string& value, std::vector<Place>& world);

}  // namespace flatline::systems
