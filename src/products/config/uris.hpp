#pragma once
// Finds the query parameters of URIs. The scanner splits a URI into several words at its
// punctuation.

#include <cstddef>
#include <optional>
#include <string>
#include <vector>

#include "flatline/config/text.hpp"

namespace flatline::config {

struct Parameter {
  std::size_t word = 0;               ///< The word of the key. Another word always follows.
  std::optional<std::size_t> scheme;  ///< The last scheme before the key in the same row.
};

/// The places that set `key`, such as "?name", in file order.
std::vector<Parameter> parameters_named(const Text& text, const std::string& key);

}  // namespace flatline::config
