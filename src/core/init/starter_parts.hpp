// What all scenarios of `flatline init` are made of: round times, axes, and the frame of the text.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "base/budgets.hpp"
#include "flatline/scenario/target.hpp"
#include "init/starter.hpp"

namespace flatline::init {

using Times = std::vector<Duration>;
/// The places in a text, and what goes there. A value may hold the places that follow it.
using Blanks = std::vector<std::pair<std::string_view, std::string>>;

inline constexpr Duration kShortestInterval = milliseconds(1), kLongestInterval = hours(1);
/// Heartbeats at least this far apart get the usual delays and faults.
inline constexpr Duration kUsualBeat = milliseconds(300);
/// TCP waits at least 200 ms before it sends again, however fast the network is. This time outlasts
/// five losses in a row.
inline constexpr Duration kSeveralResends = seconds(5);

/// Throws Failure(kUsage) for values that make no sense.
void require_sense(const Starter& starter);

/// Both give a time that people choose.
Duration round_near(Duration time);
Duration round_above(Duration time);
/// Both give a time with two digits of seconds, minutes or hours.
Duration just_below(Duration time);
Duration just_above(Duration time);

/// The shortest limit on a detection time.
std::optional<Duration> time_limit_of(const std::vector<scenario::Target>& targets);

/// Phi waits ln 10 intervals for each unit of its threshold. It gets the range of the timeouts.
std::string thresholds_beside(const Times& timeouts, Duration shortest_interval);

/// The values of an axis: `kept`, and the round times from `least` to `most`. While there are too
/// many, the value whose neighbours are closest together is dropped.
Times axis_between(Duration least, Duration most, const Times& kept, std::size_t most_values = 10);

/// The length of a run with so many heartbeats. The default takes about a second.
Duration run_length(const Times& intervals, std::int64_t nodes, Duration longest_timeout,
                    double heartbeats = budget::kChosenRunHeartbeats);

std::string json_time(Duration time);
std::string axis_lines(const std::string& name, const Times& times, const char* end = "],");
/// How long a crashed node stays down, so that every setting notices it.
std::string time_down(Duration longest_timeout);

/// The factor by which the example delays and faults are shortened, if `interval` is below `usual`.
std::int64_t calmer_at(Duration interval, Duration usual);
/// A sentence on that factor; empty if it is 1.
std::string remark_on_calm(std::int64_t calmer);

/// The whole scenario. The frame around `body` has the blank "<duration>".
std::string starter_text(std::string_view body, std::int64_t calmer, Blanks blanks);

}  // namespace flatline::init
