#pragma once
// A trace turned into a scenario, with what does not fit said.

#include <cstdint>
#include <string>

#include "fit/trace_fit.hpp"
#include "recordings/trace_scan.hpp"
#include "report/answer.hpp"

namespace flatline::study {

/// Fewer heartbeats are refused for a fit.
inline constexpr std::int64_t kFewestBeats = 100;

struct FitRequest {
  TraceInput input;
  std::vector<std::string> rotated;  ///< Further files of the same log of pauses.
  fit::TraceFitOptions options;
  Duration interval{};    ///< The sender's; 0: not given.
  Duration resolution{};  ///< Of a log of histograms; 0: not given.
  std::int64_t fewest_beats = kFewestBeats;  ///< Less if other senders add their heartbeats.
  /// The scenario is for people: it has round values, and is held against a replay of the trace.
  bool checks_itself = false;
};

struct Fitted {
  std::string name;      ///< Of the trace, as part of a path: "gc-log".
  std::string identity;  ///< Equal for equal traces, options and versions; `answer.json` has it.
  std::string scenario;  ///< JSON with comments; study::load_text takes it with `answer.files`.
  report::Answer answer;         ///< `files`: the recorded durations that the scenario draws from.
  std::vector<Duration> pauses;  ///< Of a log of pauses: how long each of them was.
  report::ChartPage screen = {};  ///< What a terminal shows of the answer's page.
};

/// Requests for parts of one log of pauses, which was rotated, as one. Throws Failure.
std::vector<FitRequest> one_for_each_host(const std::vector<FitRequest>& requests);

/// Fits heartbeats, a log of pauses or a matrix of round trips, whichever the file holds. Writes
/// nothing. Throws Failure.
Fitted fit_file(const FitRequest& request);

}  // namespace flatline::study
