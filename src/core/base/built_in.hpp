#pragma once
// The files inside the program. cmake/FlatlineEmbed.cmake puts them there.

#include <span>
#include <string_view>

#include "flatline/base/check.hpp"

namespace flatline {

struct BuiltInFile {
  std::string_view name;  ///< "scenarios/monitoring.json"
  std::string_view bytes;
};

/// The shipped scenarios and the licences, in order of their names.
std::span<const BuiltInFile> built_in_table();

/// REQUIRES: one of the files has this name.
inline std::string_view built_in_bytes(std::span<const BuiltInFile> files, std::string_view name) {
  auto file = files.begin();
  while (file != files.end() && file->name != name) ++file;
  FLATLINE_CHECK(file != files.end(), "the build has embedded the file");
  return file->bytes;
}

}  // namespace flatline
