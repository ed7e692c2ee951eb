#pragma once
// The scoreboard for people, for scripts and for Prometheus.

#include <string>
#include <vector>

#include "watch/scoreboard.hpp"

namespace flatline::study {

/// What a report needs beside the scoreboard.
struct WatchContext {
  std::int64_t since_1970 = 0;      ///< To be added to the log's times.
  std::int64_t lines_left_out = 0;  ///< Skipped lines that may have been heartbeats.
  std::vector<std::string> notes;
};

// Each report ends with a newline. REQUIRES: a heartbeat has come.
std::string watch_table(const Scoreboard& board, const WatchContext& context, std::size_t width);
std::string watch_line(const Scoreboard& board, const WatchContext& context);
std::string watch_json(const Scoreboard& board, const WatchContext& context);

/// `board` is null before the first heartbeat.
std::string watch_metrics(const Scoreboard* board);

/// A time of the log: in UTC if the log has dates, else how long after its beginning.
std::string time_in_log(const Scoreboard& board, const WatchContext& context, LocalInstant at);
/// A sentence on how often and how long the log was off.
std::string off_text(const Scoreboard& board);
/// "timeout=5s"; with the detector's name where there are several.
std::string name_of(const WatchedCandidates& candidates, std::size_t row);

}  // namespace flatline::study
