#pragma once
// The scoreboard over all senders, and what each candidate can promise by now.

#include <cstdint>
#include <optional>
#include <vector>

#include "watch/scoreboard.hpp"

namespace flatline::study {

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
