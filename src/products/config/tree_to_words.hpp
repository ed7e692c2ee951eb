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
  int too_large_at = 0;  ///< The line at which aliases exceeded the size limit, or 0.
};

/// Expands aliases and merges. The last of two equal keys wins. A string that holds a configuration
/// is read as one. `content` is the source of the tree.
TreeWords tree_to_words(const Tree& tree, std::string_view content);

}  // namespace flatline::config
