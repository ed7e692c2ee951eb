#pragma once
// What to do with a word that is no command, but a product, a file or a folder.

#include <string>

#include "cli/core/command.hpp"

namespace flatline::cli {

/// Says what `name` is, and lists commands that take it. `options` followed it on the command line.
std::string proposals_for(const std::string& name, const Arguments& options);

}  // namespace flatline::cli
