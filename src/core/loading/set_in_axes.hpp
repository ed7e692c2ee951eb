#pragma once
// Applies --set KEY=VALUE to a scenario's swept parameters (axes), including a list of protocols.

#include <optional>
#include <string>
#include <vector>

#include "flatline/scenario/document.hpp"

namespace flatline::loading {

/// An axis may replace whole objects, such as a way to watch. This writes the KEY=VALUE of `set`
/// into each of its values that has the key. Empty if none has it.
std::optional<scenario::Document> with_setting_in_axis(const scenario::Document& document,
                                                       const std::string& axis,
                                                       const std::string& set);

/// `narrowed` has fewer protocols in its list than `before`. This takes the axes of the missing
/// protocols out of its sweep, and the comparisons that name them.
scenario::Document without_idle_axes(const scenario::Document& before, scenario::Document narrowed,
                                     const std::string& source);

/// A copy in which each axis that a KEY=VALUE of `set` names has only the document's own value.
scenario::Document with_axes_pinned(scenario::Document document,
                                    const std::vector<std::string>& set);

}  // namespace flatline::loading
