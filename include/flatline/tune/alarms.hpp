#pragma once
// Recommends a timeout from a cluster's log of alarms, and counts the alarms that would be left.

#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <vector>

#include "flatline/recordings/alarm_log.hpp"
#include "flatline/recordings/observed.hpp"
#include "flatline/scenario/target.hpp"
#include "flatline/study/answer.hpp"
#include "flatline/study/load.hpp"
#include "flatline/sweep/execute.hpp"
#include "flatline/sweep/plan.hpp"
#include "flatline/tune/tune.hpp"

namespace flatline::study {

struct AlarmTuneRequest {
  std::vector<std::string> files;
  /// How to read the log. Without a product, the log itself must show which product wrote it.
  AlarmInput input;
  std::string now;      ///< NAME=VALUE: the setting behind the alarms; empty: its default.
  Overrides overrides;  ///< --set and --axis: of the product.
  std::vector<scenario::Target> targets;
  std::function<sweep::ExecuteOptions(const sweep::Plan&)> execute;
  std::function<void(const std::string&)> on_look;  ///< Before each round of simulations.
  /// Is called before anything is simulated, with the product and its number of watched nodes. May
  /// be empty.
  std::function<void(const systems::System&, std::size_t)> on_product = {};
  std::optional<Duration> time = {};  ///< How long it was watched, if the log does not show it.
  std::optional<std::int64_t> nodes = {};  ///< The number of nodes, if the log does not show it.
  std::vector<std::string> more_now = {};  ///< Further settings behind the alarms.
};

/// Counts the alarms that a longer timeout would have spared: those that ended within the extra
/// time. Simulates what a log cannot tell: how much later a crash is detected, and the rarer faults
/// in the product's file. Throws Failure.
Answer tune_alarms(const AlarmTuneRequest& request);
/// Builds the request for tune() from files that are already read. Throws Failure. REQUIRES: the
/// files hold alarms.
TuneRequest request_on_alarms(const AlarmTuneRequest& request,
                              std::shared_ptr<const Observed> observed);

}  // namespace flatline::study
