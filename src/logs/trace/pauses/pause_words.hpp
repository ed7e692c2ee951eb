#pragma once
// The lines in which programs log their own pauses.

#include <cstdint>
#include <optional>
#include <string_view>

#include "trace/time/decimal.hpp"

namespace flatline::trace {

/// How the lines of one kind relate to the pauses.
enum class PauseTold : std::uint8_t {
  once,     ///< One line for each pause.
  again,    ///< Several lines may tell of one pause.
  roughly,  ///< The length includes other things. An exact line on the same pause is better.
  stall     ///< One thread waits, and the line is repeated while it waits.
};

/// One kind of line.
struct PauseWords {
  std::string_view form;  ///< Kinds of the same form count together.
  /// The text of the line. It begins with words. {*} stands for anything, {length} for the length,
  /// and {plus} and {minus} for times that correct the length.
  std::string_view pattern;
  std::string_view among;  ///< Which pauses the program logs.
  PauseTold told = PauseTold::once;
  Unit bare = kMilliseconds;  ///< The unit of a number that has none.
  std::string_view unless{};  ///< A line with this text tells of no pause.
};

struct PauseSaid {
  const PauseWords* words = nullptr;
  std::size_t at = 0;  ///< Where the words begin in the line.
  std::int64_t length_ns = 0;
};

/// The pause that a line tells of. A line that tells of none is read in one pass.
std::optional<PauseSaid> pause_said_in(std::string_view line);

}  // namespace flatline::trace
