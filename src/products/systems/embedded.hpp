#pragma once
// The files of scenarios/systems, scenarios/troubles and scenarios/layers inside the program.

#include <span>
#include <string_view>

namespace flatline::systems {

struct EmbeddedFile {
  std::string_view name;  ///< "kubernetes.json"
  std::string_view text;
};

/// In order of their names.
std::span<const EmbeddedFile> embedded_systems();
std::span<const EmbeddedFile> embedded_troubles();
std::span<const EmbeddedFile> embedded_layers();

}  // namespace flatline::systems
