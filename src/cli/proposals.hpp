#pragma once
// Suggests commands when the user types a product, a file or a folder in place of a command.

#include <string>

#include "cli/core/command.hpp"

namespace flatline::cli {

/// Says what `name` is, and lists commands that take it. `options` followed it on the command line.
std::string proposals_for(const std::string& name, const Arguments& options);

}  // namespace flatline::cli
