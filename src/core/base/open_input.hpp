#pragma once
// Opens what a path names: a file on disk, or one that is embedded in the program.

#include <cstddef>
#include <string>
#include <string_view>
#include <vector>

namespace flatline {

/// The prefix of embedded files. The rest of the path is that in the source tree:
/// "built-in:scenarios/monitoring.json". The build for browsers cannot open these files.
inline constexpr std::string_view kBuiltIn = "built-in:";

/// The path of stdin. It works here even if the system has no such file.
inline constexpr const char* kStdinPath = "/dev/stdin";

/// The paths of all built-in files, in ascending order.
std::vector<std::string> built_in_files();

/// From now on `path` names these bytes. This is for a pipe whose data cannot be kept on disk.
void keep_in_memory(const std::string& path, std::string bytes);

/// Whether `path` is built in, or was kept in memory.
bool is_in_memory(const std::string& path);

/// Whether `path` can be read again and again: a regular file, or one in memory.
bool is_plain_file(const std::string& path);

/// A new descriptor to read from, which the caller closes; -1 with errno set if there is none.
int open_input(const std::string& path);

/// The first bytes of a file, at most `count`; none if it cannot be read.
std::string beginning_of_file(const std::string& path, std::size_t count);

}  // namespace flatline
