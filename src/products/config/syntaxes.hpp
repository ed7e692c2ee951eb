#pragma once
// Readers for the syntaxes in which a name alone does not tell where a setting holds.

#include <vector>

#include "config/hidden_settings.hpp"
#include "config/hits.hpp"
#include "flatline/config/finder.hpp"

namespace flatline::config {

/// A block for each server that is checked, with what it takes over from its section and from the
/// defaults. Later files go on where the earlier ones end.
std::vector<Block> haproxy_blocks(const std::vector<Text>& files,
                                  const std::vector<Wanted>& wanted);

/// A block for each master: of sentinel.conf, of SENTINEL SET, or of what SENTINEL MASTERS prints.
/// `named` are all places at which the text names a setting.
std::vector<Block> sentinel_blocks(const HiddenSettings& hidden, const std::vector<Text>& files,
                                   const Text& text, const std::vector<Wanted>& wanted,
                                   const std::vector<Hit>& named);

/// A block for each one `under` the way's paths.
std::vector<Block> each_block(const HiddenSettings& hidden, const Text& text, const Way& way,
                              const std::vector<Hit>& hits);

}  // namespace flatline::config
