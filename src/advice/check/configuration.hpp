#pragma once
// Turns the settings that were found in the files into configured products.

#include <cstddef>
#include <string>
#include <vector>

#include "check/product_detection.hpp"

namespace flatline::study {

/// One block of a configuration.
struct Setup {
  config::Block block;     ///< Its settings, without those that --set replaces.
  systems::System system;  ///< The product with these settings, --set and defaults.
  /// Settings that matter but have no known value. `system` has its defaults for them.
  std::vector<config::Given> unknown;
  /// The kinds of failure, if the product needs different times to notice them; otherwise empty.
  std::vector<systems::Case> cases = {};
  /// This setup with its only unknown setting at each end of the range; may be empty.
  std::vector<Setup> extremes = {};
  std::size_t reading = 0;     ///< An index into Configuration::readings.
  std::string place = {};      ///< Identifies its file across versions.
  bool is_connection = false;  ///< A client and a server may each give a part of its settings.
};

struct Configuration {
  /// The product that the user names. A setup may be judged as an older variant of it.
  systems::System product;
  std::vector<Reading> readings;
  std::vector<Setup> setups;
  std::vector<std::string> besides;  ///< The --set options that are no settings of the product.
  std::vector<std::string> notes;
};

/// Throws Failure if the files give a value that the product refuses. With `goes_on`, such a value
/// makes its block unknown instead.
Configuration configuration_of(const DetectedProduct& detected, const std::vector<std::string>& set,
                               bool goes_on);

/// "tcpSocket (pod.yaml:9) only connects."
std::string unread_text(const config::UnreadKey& key);

/// The remarks that concern only this block.
std::vector<std::string> remarks_on(const Setup& setup);

}  // namespace flatline::study
