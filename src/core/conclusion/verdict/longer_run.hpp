#pragma once
// How much longer a run must be to decide a target.

#include <cstdint>
#include <optional>

#include "conclusion/verdict/question.hpp"
#include "conclusion/verdict/verdict.hpp"
#include "results/rows.hpp"

namespace flatline::conclusion {

/// What would decide an open verdict.
struct WayToDecide {
  enum class Kind : std::uint8_t {
    settle_doubt,   ///< About the record behind the scenario.
    longer_record,  ///< No simulation narrows what that record leaves open.
    whole_period,   ///< Of the faults, which is `duration`.
    more_crashes,   ///< A longer run, because a team had too few.
    longer_run,
    longer_trace
  };
  Kind kind = Kind::longer_run;
  std::optional<double> times = {};  ///< As long. Empty if it is far longer.
  // The value that gives such a run, if one does.
  std::optional<Duration> duration = {};
  std::optional<double> replications = {};
};

WayToDecide way_to_decide(const Judgement& open, const Question& question);

/// About how many times as long one would have to simulate until every target is met or missed; 1
/// if each is.
double times_to_decide(const results::Rows& rows, const Question& question);

/// How many times as long a run has to be until the detection time of a target has an upper bound.
/// `scenario` is null for a trace.
double times_to_bound(const scenario::Scenario* scenario, const scenario::Target& target);

}  // namespace flatline::conclusion
