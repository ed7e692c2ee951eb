#pragma once
// Files that include each other are one configuration, so the top of one holds for all blocks.

#include <vector>

#include "config/finder.hpp"

namespace flatline::config {

/// What the top of other files sets for the blocks of `own`. It is unknown if several files may.
std::vector<Given> shared_by_includes(const Text& own, const std::vector<Text>& files,
                                      const Way& way, const std::vector<Wanted>& wanted);

}  // namespace flatline::config
