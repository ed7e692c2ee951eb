#pragma once
// From what was found in the files to the product as they set it.

#include <cstddef>
#include <string>
#include <vector>

#include "check/product_detection.hpp"

namespace flatline::study {

/// One block of a configuration.
struct Setup {
  config::Block block;                 ///< Its settings, without those that --set replaces.
  systems::System system;              ///< With them, with --set and with defaults for all others.
  std::vector<config::Given> unknown;  ///< Those that decide: the product has its default for them.
  /// The kinds of failure that it notices after different times; else empty.
  std::vector<systems::Case> cases = {};
  /// The same with its one unknown setting at each end of its range; or empty.
  std::vector<Setup> extremes = {};
  std::size_t reading = 0;     ///< Among those of its configuration.
  std::string place = {};      ///< What its file is called in another version.
  bool is_connection = false;  ///< A client and a server may each give a part of its settings.
};

struct Configuration {
  systems::System product;  ///< As the user calls it; a setup may be judged as an older kind of it.
  std::vector<Reading> readings;
  std::vector<Setup> setups;
  std::vector<std::string> besides;  ///< What of --set is none of the product's own settings.
  std::vector<std::string> notes;
};

/// Throws Failure if the files give a value that the product refuses.
Configuration configuration_of(const DetectedProduct& detected,
                               const std::vector<std::string>& set);

/// What the reader remarks on this block alone.
std::vector<std::string> remarks_on(const Setup& setup);

}  // namespace flatline::study
