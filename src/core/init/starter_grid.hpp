#pragma once
// The grid around a setting, as `flatline init` writes it.

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "flatline/scenario/document.hpp"
#include "init/starter_parts.hpp"

namespace flatline::init {

/// The intervals in a usual timeout.
inline constexpr std::int64_t kUsualMisses = 3;

/// The factor by which example delays and faults are shortened. A short interval suggests a fast
/// network and calm machines, unless the timeout is long.
std::int64_t calmer_of(Duration interval, Duration timeout, bool is_ping);

struct PushGrid {
  Times intervals, timeouts;
  std::string where;
  Duration within;
};
/// The timeouts reach the time limit. Without one, it chooses a limit that some setting can meet.
PushGrid push_grid(Duration interval, Duration timeout, bool is_tcp, std::optional<Duration> limit);

struct PingGrid {
  Times intervals, waits;
  Duration within;
  double pings = 0;  ///< How many a run of about a second can have.
};
/// The same for pings. Over UDP it leaves room for five failures in a row.
PingGrid ping_grid(Duration interval, Duration wait, bool is_tcp, std::optional<Duration> limit);

}  // namespace flatline::init
