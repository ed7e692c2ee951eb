#pragma once
// The detection time as most papers count it: the node crashes right after it has sent a heartbeat
// that arrives.

#include <cstdint>
#include <optional>
#include <vector>

#include "sim/replay/replay.hpp"

namespace flatline::sim {

/// The mean time from the sending of a heartbeat to the deadline that it sets, for each setting.
class LastHeartbeatTimes {
 public:
  /// A mean is taken from about this many heartbeats of each sender.
  static constexpr std::int64_t kSample = 20'000;

  explicit LastHeartbeatTimes(const std::vector<JudgedSetting>& settings)
      : settings_(&settings), sums_s_(settings.size()), counts_(settings.size()) {}

  /// Adds a sender with about `arrivals` heartbeats. Only those that arrive from `zero` on count.
  Result<std::monostate> add(Duration interval, LocalInstant zero, std::int64_t arrivals,
                             const Arrivals& next);
  /// Adds `beats` intervals of the first pair of a world without its crashes. REQUIRES: its nodes
  /// push heartbeats.
  void add(scenario::Scenario scenario, Duration warm_up, std::int64_t beats);

  /// Nothing if the setting gave no deadline.
  [[nodiscard]] std::optional<double> mean_s(std::size_t setting) const;

 private:
  const std::vector<JudgedSetting>* settings_;
  std::vector<double> sums_s_, counts_;
};

}  // namespace flatline::sim
