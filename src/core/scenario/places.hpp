// What a scenario takes at a place.
#pragma once

#include <string_view>

namespace flatline::scenario {

/// Whether the value at this pointer is a whole number.
bool takes_count(std::string_view pointer);

}  // namespace flatline::scenario
