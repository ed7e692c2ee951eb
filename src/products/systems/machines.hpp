#pragma once
// The pauses of a product's nodes: those assumed for its machines, or those that the user sets.

#include "scenario/node.hpp"
#include "systems/product.hpp"
#include "systems/reader.hpp"

namespace flatline::systems {

/// scenarios/troubles/machines.json
const scenario::Node& machines_file();

/// Reads the key "machines" of a product's file.
void read_machines(Reader& reader, const Spot& whole, Product& out);

/// Adds the parameters machines, pause_every, pause_length and pause_nodes. In a product without
/// "machines", the last three change the scenario's first stall that has a median length. A
/// parameter that the product's file defines itself is not replaced.
void add_pause_facts(Product& product);

}  // namespace flatline::systems
