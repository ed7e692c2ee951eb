#pragma once
// A product's file that says only how it differs from another product: "like".

#include <optional>
#include <string>

#include "flatline/scenario/document.hpp"
#include "flatline/scenario/node.hpp"
#include "systems/reader.hpp"

namespace flatline::systems {

/// The whole description of a product.
struct Description {
  scenario::Node root;
  /// The file that holds its scenario.
  scenario::Document with_scenario;
};

/// The file, completed by the shipped product that it is like. Its own keys replace those of that
/// product; in "parameters" only the keys that it names do, and null removes a key or a parameter.
Description described_by(const scenario::Document& file, Reader& reader);

}  // namespace flatline::systems
