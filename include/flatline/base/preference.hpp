#pragma once
// The rule by which a setting is chosen: `--prefer`, and the key `prefer` of a scenario.

#include <cstdint>
#include <string_view>

namespace flatline {

/// Of the settings that meet all targets, which one is taken.
enum class Preference : std::uint8_t {
  fast,   ///< A crash is noticed soonest.
  quiet,  ///< Fewest false alarms.
  cheap   ///< Fewest heartbeats.
};

/// "fast", "quiet" or "cheap".
constexpr std::string_view name_of(Preference prefer) {
  return prefer == Preference::fast ? "fast" : prefer == Preference::quiet ? "quiet" : "cheap";
}

}  // namespace flatline
