#pragma once
// Readers for syntaxes in which a setting's name alone does not show what it applies to.

#include <cstddef>
#include <functional>
#include <vector>

#include "config/finder.hpp"
#include "config/hidden_settings.hpp"
#include "config/hits.hpp"

namespace flatline::config {

/// A block for each checked server, with the settings that it inherits from its section and the
/// defaults. The files are read as if they were concatenated.
std::vector<Block> haproxy_blocks(const std::vector<Text>& files, const Way& way,
                                  const std::vector<Wanted>& wanted);

/// A block for each master in sentinel.conf, in SENTINEL SET, or in the output of SENTINEL MASTERS.
/// `named` are all places at which the text names a setting.
std::vector<Block> sentinel_blocks(const HiddenSettings& hidden, const std::vector<Text>& files,
                                   const Text& text, const std::vector<Wanted>& wanted,
                                   const std::vector<Hit>& named);

/// Adds the traits of the values that the block at `scope` implies.
void add_implied(const Text& text, const Way& way, std::size_t scope, Block& block);

/// A Block for each block of the text at the way's `under` paths, unless `is_off` holds for its
/// scope.
std::vector<Block> each_block(const HiddenSettings& hidden, const Text& text, const Way& way,
                              const std::vector<Wanted>& wanted, const std::vector<Hit>& hits,
                              const std::function<bool(std::size_t)>& is_off);

}  // namespace flatline::config
