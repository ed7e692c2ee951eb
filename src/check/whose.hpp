#pragma once
// Which product a configuration is for, and in which of its ways it is written.

#include <optional>
#include <string>
#include <vector>

#include "flatline/config/finder.hpp"
#include "flatline/systems/system.hpp"

namespace flatline::study {

struct Reading {
  systems::System system;  ///< Whose settings were found.
  config::Way way;
  config::Found found;
};

/// The first way in which the files have a setting of the product, else the first in which they are
/// its files at all. `guesses`: only ways by which a product may be told.
std::optional<Reading> reading_of(const std::vector<config::Text>& texts,
                                  const systems::System& product, bool guesses = false);

/// The products whose settings the files surely have.
std::vector<std::string> products_in(const std::vector<config::Text>& texts);

/// The one product that the files configure. Throws Failure if there is none, or several.
systems::System product_of(const std::vector<config::Text>& texts, std::vector<std::string>& notes);

/// Throws Failure(kInvalid), naming the settings that were looked for.
[[noreturn]] void refuse_as_foreign(const std::vector<config::Text>& texts,
                                    const systems::System& product);

}  // namespace flatline::study
