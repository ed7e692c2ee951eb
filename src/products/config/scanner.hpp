#pragma once
// Splits a configuration into words and blocks.

#include <cstdint>
#include <string_view>
#include <vector>

#include "base/words.hpp"
#include "config/text.hpp"

namespace flatline::config {

struct Scanned {
  std::vector<Word> words;
  std::vector<Scope> scopes;
  int too_deep_at = 0;      ///< The line at which the nesting became too deep, or 0.
  bool is_cut_off = false;  ///< The text ends inside braces or brackets.
};

/// What the caller knows about the syntax of a text.
enum class Form : std::uint8_t {
  any,
  yaml,    ///< A template for YAML: indentation outranks brackets.
  string,  ///< A string of one line.
};

Scanned scan(std::string_view content, Form form);

}  // namespace flatline::config
