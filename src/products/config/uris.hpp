#pragma once
// Parameters of URIs. The marks of a URI cut it into several words.

#include <cstddef>
#include <optional>
#include <string>
#include <vector>

#include "flatline/config/text.hpp"

namespace flatline::config {

struct Parameter {
  std::size_t word = 0;               ///< Its key. A word follows.
  std::optional<std::size_t> scheme;  ///< The word of the last scheme before it in its row.
};

/// Where "?name" is set, in the order of the file.
std::vector<Parameter> parameters_named(const Text& text, const std::string& key);

}  // namespace flatline::config
