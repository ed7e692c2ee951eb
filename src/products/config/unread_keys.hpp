#pragma once
// Finds the keys of a configuration that can change the verdict, but are not simulated.

#include <cstddef>
#include <vector>

#include "config/finder.hpp"

namespace flatline::config {

/// The keys in this block that meet one of the way's `unsimulated` rules, in the order of the file.
/// If the way lists harmless keys, each key that it does not know is among them too. `arm` is the
/// branch of a template in which the block begins.
std::vector<UnreadKey> unread_keys(const Text& text, const Way& way,
                                   const std::vector<Wanted>& wanted, std::size_t scope,
                                   std::size_t arm = 0);

}  // namespace flatline::config
