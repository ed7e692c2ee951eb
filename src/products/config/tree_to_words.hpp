#pragma once
// Turns a tree of YAML or JSON into the words and blocks that the scanner makes of other syntaxes.

#include <string_view>
#include <vector>

#include "config/scanner.hpp"
#include "config/tree.hpp"

namespace flatline::config {

struct TreeWords {
  Scanned scanned;
  std::vector<Embedded> embedded;
  int too_large_at = 0;  ///< The line at which aliases had repeated too much; 0: they did not.
};

/// Aliases and merges are written out, and of two equal keys the last one stays. A text that holds
/// a configuration is read as one. `content` is what the tree was parsed from.
TreeWords tree_to_words(const Tree& tree, std::string_view content);

}  // namespace flatline::config
