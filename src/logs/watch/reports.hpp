#pragma once
// Formats the alarms that `watch` counts for each setting as text, JSON and Prometheus metrics.

#include <cstdint>
#include <optional>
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

struct WatchSummary {
  struct Row {
    std::int64_t alarms = 0;
    std::optional<double> wait_s;        ///< The mean wait after a heartbeat.
    std::optional<double> most_monthly;  ///< For a sender: the upper end of the 95 % interval.
    bool is_fast_enough = true;
    bool can_promise = false;
    double still_s = 0;  ///< The quiet time that a promise still needs; 0 if unknown.
  };

  std::vector<Row> rows;
  std::int64_t arrived = 0;
  double judged_s = 0;   ///< Of all senders together.
  double longest_s = 0;  ///< The same of the sender that was judged longest.
  std::size_t cold = 0;  ///< Senders whose detectors are still warming up.
  const Scoreboard::Sender* most_silent = nullptr;
  std::vector<const Scoreboard::Sender*> silent_now;  ///< Silent far longer than usual.
  bool has_limit = false;                             ///< A target limits false alarms.
  std::optional<std::size_t> best;  ///< The fastest row that can promise the targets.
};

WatchSummary summary_of(const Scoreboard& board);

}  // namespace flatline::study
