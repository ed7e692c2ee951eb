#pragma once
// Guesses the lines in which an unknown program declares a node dead or alive.

#include <optional>
#include <span>
#include <string_view>

#include "trace/alarms/alarm_words.hpp"

namespace flatline::trace {

/// Whether a text says that something is down: "is considered dead", "not responding".
bool says_down(std::string_view text);

/// Finds two patterns that differ in a word such as "dead" and "alive", and that alternate for the
/// same nodes, or without a name. In a log of nothing but alarms, one pattern will do. Nothing if
/// there is none, if the times of the lines do not bear it out, or if most lines report heartbeats.
std::optional<LogWords> guessed_words(std::span<const std::string_view> lines);

}  // namespace flatline::trace
