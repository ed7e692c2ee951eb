#pragma once
// Splits a configuration into words and blocks.

#include <cstddef>
#include <string_view>
#include <vector>

#include "flatline/base/words.hpp"
#include "flatline/config/text.hpp"

namespace flatline::config {

/// Whether the text begins with a directive of Helm that inserts a whole block.
bool inserts_block(std::string_view text);

struct Scanned {
  std::vector<Word> words;
  std::vector<Scope> scopes;
  int too_deep_at = 0;  ///< The line at which it gave up; 0: it did not.
};

Scanned scan(std::string_view content);

}  // namespace flatline::config
