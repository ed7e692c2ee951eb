#pragma once
// What a product's file says about good values: "shipped", "turns" and "stand_in".

#include "systems/product.hpp"
#include "systems/reader.hpp"

namespace flatline::systems {

/// Reads them into `out`, whose parameters and dial are known.
void read_advice(Reader& reader, const Spot& whole, Product& out);

}  // namespace flatline::systems
