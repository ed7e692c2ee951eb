#pragma once
// What one detector says at given instants of a trace.

#include <string>

#include "flatline/sim/run.hpp"
#include "recordings/replay.hpp"
#include "report/answer.hpp"

namespace flatline::study {

struct Query {
  sim::JudgedSetting judged;
  Duration interval{};  ///< The sender's; 0: not known.
  std::string times;    ///< File of the instants asked about.
};

/// The one setting that was asked for. Throws Failure(kUsage) if it cannot be queried.
Query query_of(const Judged& judged, const std::string& times);

/// One row per instant, in the order of their file. Throws Failure.
report::Answer answer_queries(const Query& query, TraceInput input);

}  // namespace flatline::study
