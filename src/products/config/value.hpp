#pragma once
// Reads the value of a key, in any syntax.

#include <cstddef>
#include <optional>
#include <string>

#include "config/finder.hpp"

namespace flatline::config {

struct KeyValue {
  std::optional<Given> given;  ///< Nothing if the key is set to nothing.
  std::size_t word = 0;        ///< Where the value stands.
  bool is_vague = false;       ///< The key has no readable value, but may still set something.
};

/// The value of the key at word `key`. For `same`, see Way::same.
KeyValue value_behind(const Text& text, std::size_t key, const Wanted& setting,
                      const Pairs& same = {});

Given value_at(const Text& text, std::size_t at, const std::string& name);

}  // namespace flatline::config
