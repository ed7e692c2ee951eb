#pragma once
// Applies the rule of own_files.hpp to a results folder. The manifest lists the digests of its
// files. Until a manifest exists, the progress note of the run lists them.

#include <string>
#include <string_view>
#include <variant>

#include "flatline/base/result.hpp"

namespace flatline::results {

/// Fails with a refusal if scenario.json or a table was changed. Call it before the work starts.
Result<std::monostate> check_run_files(const std::string& folder);

/// Whether flatline wrote this file of the folder, and nobody changed it.
bool is_own_run_file(const std::string& folder, std::string_view name);

/// Prepares for a file with this digest. A file of that name that is not known as flatline's is set
/// aside, because a refusal at the end of a run would waste the run.
Result<std::monostate> make_room(const std::string& folder, std::string_view name,
                                 const std::string& sha256);

/// make_room and write_file, unless the file has these bytes already.
Result<std::monostate> write_run_file(const std::string& folder, std::string_view name,
                                      std::string_view bytes);

/// The same for a copy of the file `from`.
Result<std::monostate> copy_run_file(const std::string& folder, const std::string& name,
                                     const std::string& from);

}  // namespace flatline::results
