#pragma once
// The KEY=VALUE that give a setting with `flatline run --set`.

#include <optional>
#include <string>
#include <vector>

#include "conclusion/choice/decision.hpp"
#include "sweep/plan.hpp"

namespace flatline::conclusion {

/// The KEY=VALUE arguments that select a cell. Empty if the names of a product are unknown.
std::optional<std::vector<std::string>> set_arguments_of(const sweep::Plan& plan, std::size_t cell,
                                                         const results::Manifest& manifest);

/// The same from the columns of a point. Empty if a column only abbreviates its value.
std::optional<std::vector<std::string>> set_in_columns(const Grid& grid,
                                                       const MeasuredSetting& point);

/// The same for any setting of a decision, by the best way that there is.
std::optional<std::vector<std::string>> set_arguments_of(const Decision& decision,
                                                         const MeasuredSetting& setting);

}  // namespace flatline::conclusion
