#pragma once
// The files inside the program. cmake/FlatlineBuiltIn.cmake puts them there.

#include <span>
#include <string_view>

namespace flatline {

struct BuiltInFile {
  std::string_view name;  ///< "scenarios/monitoring.json"
  std::string_view bytes;
};

/// In order of their names.
std::span<const BuiltInFile> built_in_table();

}  // namespace flatline
