#pragma once
// Quotes file paths for the shell commands that flatline suggests to the user.

#include <string>

namespace flatline {

/// The path as one printable word of a shell, which no command takes for an option. Control
/// characters need the $'...' of bash and zsh, so scripts for sh take for_shell().
std::string path_for_shell(const std::string& path);

}  // namespace flatline
