#pragma once
// The rule by which a setting is chosen: `--prefer`, and the key `prefer` of a scenario.

#include <cstdint>
#include <string_view>

namespace flatline {

/// Of the settings that meet all targets, which one is taken.
enum class Preference : std::uint8_t {
  fast,   ///< A crash is noticed soonest.
  quiet,  ///< Fewest false alarms.
  cheap,  ///< Fewest heartbeats.
  safe    ///< The smallest change to the current setting, with room for error.
};

/// "fast", "quiet", "cheap" or "safe".
constexpr std::string_view name_of(Preference prefer) {
  if (prefer == Preference::safe) return "safe";
  return prefer == Preference::fast ? "fast" : prefer == Preference::quiet ? "quiet" : "cheap";
}

}  // namespace flatline
