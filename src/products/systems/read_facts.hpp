#pragma once
// The "parameters" of a product's file.

#include <cstddef>

#include "systems/product.hpp"
#include "systems/reader.hpp"

namespace flatline::systems {

/// Reads the parameters into `out`. REQUIRES: its releases have been read.
void read_facts(Reader& reader, const Spot& whole, Product& out);

/// Reads a value of `fact`, a multiple of another parameter, or a formula. It may refer only to the
/// first `known` parameters.
Quantity read_quantity(Reader& reader, const Spot& spot, std::size_t known, const Fact& fact,
                       const Product& product);

}  // namespace flatline::systems
