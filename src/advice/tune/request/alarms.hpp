#pragma once
// Recommends a timeout from a cluster's log of alarms, and counts the alarms that would be left.

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "flatline/scenario/target.hpp"
#include "product_study/load.hpp"
#include "recordings/alarm_log.hpp"
#include "recordings/observed.hpp"
#include "tune/tune.hpp"

namespace flatline::study {

struct AlarmTuneRequest {
  /// How to read the log. Without a product, the log itself must show which product wrote it.
  AlarmInput input;
  std::vector<std::string> now;  ///< NAME=VALUE: the settings behind the alarms; empty: defaults.
  loading::Overrides overrides;  ///< --set and --axis: of the product.
  std::vector<scenario::Target> targets;
  std::optional<Duration> time = {};  ///< How long it was watched, if the log does not show it.
  std::optional<std::int64_t> nodes = {};  ///< The number of nodes, if the log does not show it.
};

/// Builds the request for tune() from files that are already read. Throws Failure. REQUIRES: the
/// files hold alarms.
TuneRequest request_on_alarms(const AlarmTuneRequest& request,
                              std::shared_ptr<const Observed> observed);

}  // namespace flatline::study
