#pragma once
// Quoting for commands that people paste into a shell.

#include <string>

namespace flatline {

/// The argument, in single quotes if a shell needs them.
std::string for_shell(const std::string& argument);

}  // namespace flatline
