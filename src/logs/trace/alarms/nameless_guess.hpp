#pragma once
// Guesses the lines of a log that watches one thing, such as a link, and does not name it.

#include <optional>
#include <span>
#include <string_view>

#include "trace/alarms/alarm_words.hpp"

namespace flatline::trace {

/// Finds words such as "Down" and "Up" that take turns. Nothing if the log repeats that all is
/// well, as a probe does, or if its lines name several things. REQUIRES: the oldest line comes
/// first.
std::optional<LogWords> nameless_words(std::span<const std::string_view> lines);

}  // namespace flatline::trace
