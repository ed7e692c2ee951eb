#pragma once
// Makes simulated health checks follow a swept timeout or interval of health_check. Where each
// check opens a connection, that detector is the monitor's own counter of failures. Its times then
// change the checks too, so each setting (cell) needs its own simulation (world).

#include <algorithm>
#include <string>
#include <variant>
#include <vector>

#include "sweep/axes.hpp"

namespace flatline::sweep {

inline bool sets_counter(const std::vector<PlacedAxis>& axes, const std::string& key) {
  return std::ranges::any_of(axes, [&](const PlacedAxis& axis) {
    return axis.of_detectors && std::ranges::any_of(axis.places, [&](const std::string& place) {
             return place.ends_with("/health_check/" + key);
           });
  });
}

inline bool has_checks_by_cell(const scenario::Scenario& scenario,
                               const std::vector<PlacedAxis>& axes) {
  return scenario.push.asks && scenario.push.asks->connects_anew() &&
         (sets_counter(axes, "timeout") || sets_counter(axes, "interval"));
}

/// REQUIRES: has_checks_by_cell(), and the world has one cell.
inline void follow_counter(World& world, const std::vector<PlacedAxis>& axes) {
  const Cell& cell = world.cells.front();
  if (cell.judged.info->name != "health_check") return;
  const auto value_of = [&](const detect::Setting& setting, const char* name) {
    const auto& all = cell.judged.info->parameters;
    const auto at = std::ranges::find(all, name, &detect::ParameterInfo::name);
    return setting[static_cast<std::size_t>(at - all.begin())];
  };
  auto& pull = std::get<protocol::PullSettings>(world.scenario.watch);
  protocol::Asking& asks = pull.asks;
  const auto timeout = value_of(cell.judged.setting, "timeout");
  const auto interval = value_of(cell.judged.setting, "interval");
  if (timeout && sets_counter(axes, "timeout")) {
    // After a reply, the counter's timeout may hold the waits of several checks.
    const auto usual = value_of(world.scenario.detectors[cell.detector].setting, "timeout");
    const std::int64_t waits = usual ? std::get<Duration>(*usual).ns / asks.timeout.ns : 1;
    asks.timeout =
        std::max(nanoseconds(1), std::get<Duration>(*timeout) / std::max<std::int64_t>(1, waits));
  }
  if (interval && sets_counter(axes, "interval")) {
    if (asks.after_reply) {
      asks.interval_after_failure = std::get<Duration>(*interval);
    } else {
      world.scenario.push.interval = pull.interval = std::get<Duration>(*interval);
    }
  }
  world.scenario.push.asks = asks;
}

}  // namespace flatline::sweep
