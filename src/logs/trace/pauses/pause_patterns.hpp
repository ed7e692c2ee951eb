#pragma once
// The lines in which programs log their own pauses.

#include <cstdint>
#include <optional>
#include <string_view>

#include "trace/time/decimal.hpp"

namespace flatline::trace {

/// How the lines of one kind relate to the pauses.
enum class PauseReporting : std::uint8_t {
  once,         ///< One line for each pause.
  repeated,     ///< Several lines may report one pause.
  approximate,  ///< The length includes other things. An exact line on the same pause is better.
  stall,        ///< One thread waits, and the line is repeated while it waits.
  start,        ///< No pause: the process starts.
  stop          ///< No pause: the process stops.
};

/// One entry of embedded/pause_lines.txt, whose head explains the fields.
struct PausePattern {
  std::string_view form;  ///< The heading. Entries with the same heading count together.
  /// The text to find, with placeholders.
  std::string_view pattern;
  std::string_view logged;  ///< Which pauses the program logs.
  PauseReporting reporting = PauseReporting::once;
  Duration default_unit = milliseconds(1);  ///< The unit of a number that has none.
  std::string_view unless{};                ///< A line with this text reports no pause.

  [[nodiscard]] bool is_pause() const { return reporting < PauseReporting::start; }
};

struct PauseMatch {
  const PausePattern* entry = nullptr;
  std::size_t at = 0;  ///< Where the match begins in the line.
  std::int64_t length_ns = 0;
};

/// The pause, start or stop that a line reports. A line without one costs a single pass.
std::optional<PauseMatch> match_pause_line(std::string_view line);

}  // namespace flatline::trace
