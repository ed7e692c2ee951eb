#pragma once
// Traces as the input of `tune`: each is fitted, and hosts of one network are taken together.

#include <optional>
#include <string>
#include <vector>

#include "product_study/load.hpp"
#include "recordings/fit.hpp"
#include "tune/tune.hpp"

namespace flatline::study {

struct Recorded {
  std::vector<sweep::Plan> plans;  ///< One for each trace, of one node.
  Origin origin;
  std::optional<systems::System> system;  ///< As --set has it.
  std::optional<std::size_t> cluster;     ///< --set nodes=60: of the cluster that is asked about.
  std::vector<detect::Value> dial_values = {};  ///< What --axis gives for the product's dial.
};

/// What the traces tell, judged by detectors of these names; or by a product, which then brings its
/// own detector and heartbeats to the recorded network. `overrides` are those of the command line.
/// Throws Failure. REQUIRES: the detectors exist.
Recorded recorded(const std::vector<FitRequest>& traces, const std::vector<std::string>& detectors,
                  const loading::Overrides& overrides,
                  const std::optional<systems::System>& system = std::nullopt);

}  // namespace flatline::study
