#pragma once
// "These are the alarms that I had: which of them would be left, and what do I set?"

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
  /// The product that raised the alarms; nothing: the one whose log it is.
  AlarmInput input;
  std::string now;      ///< NAME=VALUE: the setting behind the alarms; empty: its default.
  Overrides overrides;  ///< --set and --axis: of the product.
  std::vector<scenario::Target> targets;
  std::function<sweep::ExecuteOptions(const sweep::Plan&)> execute;
  std::function<void(const std::string&)> on_look;  ///< Before each round of simulations.
  /// Before anything is simulated: the product, and how many of its nodes are watched. May be
  /// empty.
  std::function<void(const systems::System&, std::size_t)> on_product = {};
  std::optional<Duration> time = {};  ///< How long it was watched, if the log does not show it.
  std::optional<std::int64_t> nodes = {};  ///< The same for how many nodes.
  std::vector<std::string> more_now = {};  ///< Further settings behind the alarms.
};

/// Counts which alarms a longer timeout would have spared: those that ended within what it is
/// longer. Simulates what no log can tell: how much later a crash is noticed, and what rarer
/// trouble the product's file knows. Throws Failure.
Answer tune_alarms(const AlarmTuneRequest& request);
/// The same question as tune() takes it, of files that are read already. Throws Failure.
/// REQUIRES: they hold alarms.
TuneRequest request_on_alarms(const AlarmTuneRequest& request,
                              std::shared_ptr<const Observed> observed);

}  // namespace flatline::study
