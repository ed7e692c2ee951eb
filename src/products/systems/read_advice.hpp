#pragma once
// What a product's file says about good values: "shipped", "turns" and "stand_in".

#include "systems/product.hpp"
#include "systems/reader.hpp"

namespace flatline::systems {

/// Reads these keys into `out`. REQUIRES: its parameters and its dial have been read.
void read_advice(Reader& reader, const Spot& whole, Product& out);

}  // namespace flatline::systems
