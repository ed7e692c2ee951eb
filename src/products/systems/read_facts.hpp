#pragma once
// The "parameters" of a product's file.

#include <cstddef>

#include "systems/product.hpp"
#include "systems/reader.hpp"

namespace flatline::systems {

/// Reads them into `out`, whose releases are known.
void read_facts(Reader& reader, const Spot& whole, Product& out);

/// A value of `fact`, a multiple of another parameter, or a formula. `known`: only the first so
/// many parameters may be named.
Quantity read_quantity(Reader& reader, const Spot& spot, std::size_t known, const Fact& fact,
                       const Product& product);

}  // namespace flatline::systems
