#pragma once
// "config" and "metrics" of a product's file: where its settings stand, and what it exports.

#include "systems/product.hpp"
#include "systems/reader.hpp"

namespace flatline::systems {

/// Reads both keys into `out`. REQUIRES: its parameters have been read.
void read_ways_and_metrics(Reader& reader, const Spot& whole, Product& out);

}  // namespace flatline::systems
