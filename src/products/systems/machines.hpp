#pragma once
// The stops of a product's nodes: those of its machines, or the user's own.

#include "flatline/scenario/node.hpp"
#include "systems/product.hpp"
#include "systems/reader.hpp"

namespace flatline::systems {

/// scenarios/troubles/machines.json
const scenario::Node& machines_file();

/// Reads the key "machines" of a product's file.
void read_machines(Reader& reader, const Spot& whole, Product& out);

/// Adds machines, pause_every, pause_length and pause_nodes. Without "machines", the last three
/// change the first stops of the scenario that have a median. A file that has a parameter of such a
/// name keeps its own.
void add_pause_facts(Product& product);

}  // namespace flatline::systems
