#pragma once
// Tests whether a configured value applies to the connection whose timeouts are checked. flatline
// knows neither its host nor its path, so these functions mostly find reasons for doubt.

#include <optional>
#include <string>
#include <vector>

#include "config/hits.hpp"

namespace flatline::config {

/// For a way with the condition "several": makes a setting unknown if the file gives it different
/// values, or gives it only in some of the way's sections.
void doubt_several_values(const Text& text, const Way& way, std::vector<Hit>& hits);

/// A key, in any of the files, whose value leaves the settings without effect.
std::optional<Given> cause_of_disuse(const std::vector<Text>& files, const Disuse& disuse);

/// The blocks of a proxy that pass connections on.
struct Routes {
  std::string key;          ///< Each of them has this key.
  Paths marks;              ///< Text that shows the route of the connection, the surest first.
  Paths signs;              ///< Mentions that show a proxy whose routes are not written out.
  bool needs_mark = false;  ///< Most connections pass no proxy, so its default says nothing.
};

struct RoutedValues {
  std::vector<Given> all;  ///< One with `is_assumed` is a place where the default may hold.
  bool is_marked = false;  ///< A mark has shown the route.
};

/// The values of a setting that may apply to the connection. None if the files show no proxy.
RoutedValues values_on_routes(const std::vector<Text>& files, const Way& way, const Wanted& setting,
                              const Routes& routes);

}  // namespace flatline::config
