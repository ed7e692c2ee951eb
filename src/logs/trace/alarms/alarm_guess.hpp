#pragma once
// What the log of an unknown program says when a node is given up, and when it is back.

#include <optional>
#include <span>
#include <string_view>

#include "flatline/trace/alarm_words.hpp"

namespace flatline::trace {

/// Whether a text says that something is down: "is considered dead", "not responding".
bool says_down(std::string_view text);

/// The two sentences that differ in a word such as "dead" and "alive" and name the same nodes in
/// turns, as patterns. Nothing if there are no such two, or if the lines rather tell of heartbeats.
std::optional<LogWords> guessed_words(std::span<const std::string_view> lines);

}  // namespace flatline::trace
