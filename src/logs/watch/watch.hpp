#pragma once
// Follows a growing log of heartbeats, and reports the alarms that each setting would have raised.

#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <vector>

#include "flatline/scenario/target.hpp"
#include "recordings/replay.hpp"
#include "trace/heartbeats/arrivals.hpp"

namespace flatline::study {

enum class WatchOutput : std::uint8_t {
  screen,  ///< A table that takes the place of the last one.
  lines,   ///< A line for each minute of the log, and the table at the end.
  json,    ///< An object on one line for each minute of the log, and one at the end.
};

struct WatchRequest {
  std::string path;  ///< "-": stdin.
  trace::ArrivalOptions columns;
  ReplayRequest candidates;  ///< Without a detector: fixed timeouts.
  std::vector<scenario::Target> targets;
  std::optional<Duration> off_after;    ///< If all are silent for longer, the log was off.
  std::optional<Duration> crash_after;  ///< A longer silence of a sender is a crash.
  std::string metrics;                  ///< The address for Prometheus; empty: no server.
  WatchOutput output = WatchOutput::lines;
  std::function<void(const std::string&)> print;   ///< Takes the output, piece by piece.
  std::function<void(const std::string&)> remark;  ///< Takes what the user should know at once.
  std::function<void()> on_open;  ///< Is called when the log is open, before any read.
  std::function<bool()> is_stopped;
  std::function<std::size_t()> width;  ///< Of the terminal, which may change. Without it: 80.
};

/// Follows the log until a pipe ends or it is stopped. Throws Failure.
void watch(const WatchRequest& request);

}  // namespace flatline::study
