#pragma once
// Resolves "like" and "variants" in a product's file, which list only differences from another.

#include <string>

#include "flatline/scenario/document.hpp"
#include "scenario/node.hpp"
#include "systems/reader.hpp"

namespace flatline::systems {

struct Description {
  scenario::Node root;
  /// The file that holds the product's scenario.
  scenario::Document with_scenario;
};

/// Copies `own` over `base`. Objects are merged down to `depth` levels, and replaced below. null
/// removes a key.
void overlay(scenario::Node& base, const scenario::Node& own, int depth);

/// Merges the file with the built-in product that "like" names. The file's keys replace that
/// product's keys. Within "parameters", only the named keys of each parameter are replaced. null
/// removes a key or a parameter.
Description described_by(const scenario::Document& file, Reader& reader);

/// Changes the keys that this entry of "variants" names, in the same way. REQUIRES: it exists.
void take_variant(const std::string& name, scenario::Node& root);

}  // namespace flatline::systems
