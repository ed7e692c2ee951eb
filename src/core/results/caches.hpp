#pragma once
// Hidden files of a results folder that only save time. Their digests stand in the list of
// flatline's files, so a damaged one is not read. Each begins with a digest of its plan.

#include <filesystem>
#include <string>
#include <tuple>

#include "results/own_files.hpp"
#include "results/store.hpp"

namespace flatline::results {

/// Empty if the file is missing or damaged.
inline std::string read_cache(const std::string& folder, const std::string& name) {
  const std::string path = folder + "/" + name;
  Result<std::string> bytes = origin_of(path) == Origin::own ? read_file(path) : Problem{};
  return bytes ? std::move(bytes).value() : "";
}

/// A folder that cannot be written only loses time, so that is no error.
inline void write_cache(const std::string& folder, const std::string& name, std::string bytes) {
  std::error_code error;
  if (!check_replaceable(folder + "/" + name)) std::filesystem::remove(folder + "/" + name, error);
  std::ignore = OwnFiles(folder, "cache").add({{name, std::move(bytes)}});
}

}  // namespace flatline::results
