#pragma once
// Which products some files configure, and which of the files belong together.

#include <optional>
#include <string>
#include <vector>

#include "check/sources.hpp"
#include "config/finder.hpp"
#include "systems/layers.hpp"
#include "systems/system.hpp"

namespace flatline::study {

/// Files that are read as one configuration of a product.
struct Reading {
  systems::System system;  ///< The product whose settings were found.
  config::Way way;
  config::Found found;
  /// `texts`: the files of this configuration. `own`: the product's files in the same group,
  /// without those of other members. `beside`: all files of the group.
  systems::SharedTexts texts = {}, own = {}, beside = {};
  std::vector<std::string> places = {};  ///< One for each of `beside`.

  /// The path that identifies a file across versions; empty if the file is not in `beside`.
  [[nodiscard]] std::string place_of(const std::string& file) const;
};

struct DetectedProduct {
  systems::System product;
  std::vector<Reading> readings;  ///< At least one.
};

struct Survey {
  std::vector<DetectedProduct> products;  ///< The product with the surest match comes first.
  WalkedFiles walked;
  std::vector<std::string> unclaimed;  ///< Files that were named and configure nothing.
  std::vector<std::string> off;        ///< A note for each block of settings that is switched off.
  std::vector<std::string> with_off;   ///< The places of the files that have such a block.
};

/// Whether the product's settings and log lines stand in the files of other products.
bool stands_beside(const systems::System& product);

/// Finds the products in the files; with `product`, only that one. `set` may choose a profile,
/// which decides where the settings stand. Throws Failure.
Survey survey_of(const std::vector<ConfigFile>& files,
                 const std::optional<systems::System>& product, const std::vector<std::string>& set,
                 const Exclusion& exclusion = {});

/// The product with its defaults, in a file that shows nothing of it.
Reading defaults_in(const systems::System& product, const std::string& file,
                    const std::string& place);

}  // namespace flatline::study
