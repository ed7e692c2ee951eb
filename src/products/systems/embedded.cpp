// Lists the data files on products, faults and layers that are built into the program.

#include "systems/embedded.hpp"

#include <vector>

#include "base/built_in.hpp"

namespace flatline::systems {
namespace {

std::vector<EmbeddedFile> built_in_below(std::string_view folder) {
  std::vector<EmbeddedFile> files;
  for (const BuiltInFile& file : built_in_table()) {
    if (file.name.starts_with(folder))
      files.push_back({file.name.substr(folder.size()), file.bytes});
  }
  return files;
}

}  // namespace

std::span<const EmbeddedFile> embedded_systems() {
  static const std::vector<EmbeddedFile> kFiles = built_in_below("scenarios/systems/");
  return kFiles;
}

std::span<const EmbeddedFile> embedded_troubles() {
  static const std::vector<EmbeddedFile> kFiles = built_in_below("scenarios/troubles/");
  return kFiles;
}

std::span<const EmbeddedFile> embedded_layers() {
  static const std::vector<EmbeddedFile> kFiles = built_in_below("scenarios/layers/");
  return kFiles;
}

}  // namespace flatline::systems
