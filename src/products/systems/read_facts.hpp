#pragma once
// The readers for the parts of a product's file: parameters, advice, configurations and metrics.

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

/// Reads the keys that guide `tune`. REQUIRES: the parameters and the dial have been read.
void read_advice(Reader& reader, const Spot& whole, Product& out);

/// Reads "config" and "metrics" into `out`. REQUIRES: its parameters have been read.
void read_ways_and_metrics(Reader& reader, const Spot& whole, Product& out);

}  // namespace flatline::systems
