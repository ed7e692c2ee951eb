// The headline of a run with several settings. A run compares no grid, so it recommends nothing.
#pragma once

#include <optional>
#include <string>

#include "report/terms.hpp"

namespace flatline::report {

/// Names the settings that meet the targets, or without targets the range of detection times.
/// Empty if no setting meets the targets: a sweep says that in the same words.
std::optional<std::string> run_headline(const Conclusion& conclusion);

}  // namespace flatline::report
