#pragma once
// The digests of the files that an unfinished run has written. They are stored in the run's
// progress note (begun.hpp).

#include <set>
#include <string>
#include <variant>

#include "flatline/base/result.hpp"

namespace flatline::results {

std::set<std::string> digests_noted(const std::string& folder);

/// Does nothing in a folder without a note.
Result<std::monostate> note_digest(const std::string& folder, const std::string& sha256);

}  // namespace flatline::results
