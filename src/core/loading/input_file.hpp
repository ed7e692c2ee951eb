#pragma once
// What a user names as input: a file, a pipe or stdin, and what the command line changes in it.

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "flatline/scenario/target.hpp"

namespace flatline::loading {

/// The path at which an input can be read again and again: its own, or, for a pipe and for "-"
/// (stdin), that of a copy which is gone when the program ends. Throws Failure(kInputOutput) if it
/// cannot be had. `what` ("a trace") is what it should be.
std::string readable_path(const std::string& path, const std::string& what);
/// The same, but a pipe that gives more than `most_bytes` is refused (kInvalid).
std::string readable_path(const std::string& path, const std::string& what, std::size_t most_bytes);

/// Whether it is a file without any text: a log that has just been rotated.
bool is_empty_file(const std::string& path);

/// Whether the file is a scenario, or meant to be one: its beginning tells, so that one with an
/// error in it is known too.
bool is_scenario(const std::string& path);

/// SHA-256 of a file's bytes, in hex.
std::string file_sha256(const std::string& path);

/// A name as part of a path: lower-case letters, digits and single dashes.
std::string slug(const std::string& name);

/// What --set also takes where a scenario has a "delay": twice that.
inline constexpr std::string_view kRoundTrip = "round_trip";

/// What a --set has to change: the scenario, or a crash of a product on a quiet network, which
/// faults and durations do not.
enum class Where : std::uint8_t { scenario, quiet_network };

struct Overrides {
  std::vector<std::string> set;              ///< KEY=VALUE
  std::vector<std::string> axes;             ///< NAME=values
  std::string seed;                          ///< Empty: as the file says.
  Where where = Where::scenario;             ///< Who sets what changes nothing there is refused.
  bool is_searched = false;  ///< tune tries the values of the axes, each with all that it changes.

  std::optional<std::string> down_to = {};  ///< Empty: as the file says.
  /// A search may choose the waits, so the scenario need not have them.
  bool may_lack_waits = false;
};

/// Throws Failure(kUsage) if two --axis have one name: the second would undo the first.
void require_different_axes(const std::vector<std::string>& axes);

/// Splits KEY=VALUE; throws Failure(kUsage) naming `option`.
std::pair<std::string, std::string> key_value(const std::string& text, const std::string& option);

}  // namespace flatline::loading
