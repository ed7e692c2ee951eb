#pragma once
// The value behind a key, however the syntax sets it apart.

#include <cstddef>
#include <optional>
#include <string>

#include "flatline/config/finder.hpp"

namespace flatline::config {

/// What stands behind a key.
struct KeyValue {
  std::optional<Given> given;  ///< Nothing if the key is set to nothing.
  std::size_t word = 0;        ///< Where the value stands.
  bool is_vague = false;       ///< The name stands where it may set something, without a value.
};

/// What the word at `key` is set to. `same` is as in a Way.
KeyValue value_behind(const Text& text, std::size_t key, const Wanted& setting,
                      const Pairs& same = {});

/// The value that begins with the word at `at`.
Given value_at(const Text& text, std::size_t at, const std::string& name);

}  // namespace flatline::config
