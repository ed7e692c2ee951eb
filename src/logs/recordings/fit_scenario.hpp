#pragma once
// A fitted trace as a scenario file, with a remark on where each number comes from.

#include <string>
#include <vector>

#include "fit/trace_fit.hpp"
#include "recordings/fit.hpp"

namespace flatline::study {

struct FittedScenario {
  std::string text;             ///< JSON with comments, as flatline run takes it.
  std::vector<report::SideFile> files;  ///< Recorded durations that it draws from.
};

/// The way to one of several targets, fitted by itself.
struct FittedLink {
  std::string target;
  fit::TraceFit fit;
};

/// With `links`, each target is a sender with its own link and faults, and `fit` is that of all.
/// Without recorded delays (a log of pauses) the first family stands in for them.
/// `source`: what it was fitted from, one line. `doubt`: as Evidence::doubt.
FittedScenario scenario_of(const FitRequest& request, const fit::TraceFit& fit,
                           const std::string& source, const std::vector<FittedLink>& links = {},
                           Duration longest_silence = {}, const std::string& doubt = {});

/// The last lines of a scenario: a timeout, and the axes of intervals and timeouts around it.
std::string settings_text(Duration interval, Duration longest_silence = {});

/// Whether the recording measures the network alone, without the pauses of the user's process.
bool is_of_pings(const TraceInput& input);

/// "33.3 min of heartbeats say nothing of silences that come less than once in 9 min."
std::string limits_text(const std::string& things, double record_s, const std::string& events);

/// Text and durations as a scenario writes them.
std::string quoted(const std::string& text);
std::string quoted(Duration d);
/// A law as a scenario writes it.
std::string law_text(const random::Distribution& law);
/// Durations as a file that a scenario draws from, thinned evenly by rank if there are very many.
std::string recorded_file(const std::string& column, const std::vector<std::int64_t>& values);
/// "median 2 ms (1.9 to 2.1 ms), sigma ...": with 95 % intervals.
std::string parameters_text(const std::vector<fit::Parameter>& parameters);
/// A value of the parameter as people say it: "1.23 ms", "1 in 800" of losses; "-" if it has none.
std::string readable_value(const fit::Parameter& parameter, double value);
/// "1.23 ms (1.2 to 1.25 ms)": a parameter with its interval.
std::string with_interval(const fit::Parameter& parameter);

}  // namespace flatline::study
