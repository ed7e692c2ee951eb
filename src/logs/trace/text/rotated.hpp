#pragma once
// Logs that were rotated: several files of one program.

#include <string>
#include <vector>

namespace flatline::trace {

/// The path without the suffixes of rotation: "system.log" for "system.log.2.gz", "gc.log" for
/// "gc.log.2026-11-04". Files with the same result belong to one log.
std::string without_rotation(const std::string& path);

/// The indices of the paths, grouped by log. The groups are in the order of their first path.
std::vector<std::vector<std::size_t>> rotated_together(const std::vector<std::string>& paths);

}  // namespace flatline::trace
