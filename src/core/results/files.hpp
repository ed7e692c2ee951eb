#pragma once
// What the store needs of the file system beyond reading and writing whole files.

#include <optional>
#include <string>
#include <string_view>
#include <variant>

#include "flatline/base/result.hpp"

namespace flatline::results {

/// How the names of all files begin that a finished folder does not have.
inline constexpr std::string_view kWorking = ".flatline-";
/// Of temporary files; the rest is the process and a number.
inline constexpr std::string_view kTemporary = ".flatline-tmp-";

/// A problem with the path and what the system says about `error` (an errno).
Problem system_problem(const std::string& path, const std::string& what, int error);

/// The folder that a file lies in; "." for a bare name.
std::string folder_of(const std::string& path);

/// The open descriptor that a path such as /dev/stdout or /dev/fd/3 stands for.
std::optional<int> descriptor_named(std::string_view path);

/// Empty if the file cannot be read.
std::string sha256_of_file(const std::string& path);

/// Renames a file to the first free one of PATH.~1~, PATH.~2~, ..., and gives that path.
/// An empty file with its permissions takes its place.
Result<std::string> set_aside(const std::string& path);

/// write_file, unless the file has these bytes already.
Result<std::monostate> keep_text(const std::string& path, std::string_view bytes);

/// Makes the names in a folder survive a power cut. 0, or the errno.
int sync_folder(const std::string& folder);

}  // namespace flatline::results
