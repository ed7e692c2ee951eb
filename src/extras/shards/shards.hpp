#pragma once
// Work that several processes share, or that was interrupted: how far it is, and what is left.

#include <string>

#include "report/answer.hpp"

namespace flatline::study {

/// How far the run in a results folder is, and how it goes on. It was begun so long ago; 0 if that
/// is not known. Throws Failure(kInputOutput) if there is none.
report::Answer status(const std::string& folder, double seconds_so_far);

/// What to say of a folder whose finished results are not all there, or were changed.
std::string damaged(const std::string& folder);

/// The shards that are neither done nor at work, as job arrays take them: "4,8,15-17". Empty if
/// there are none.
std::string missing_shards(const std::string& folder);

/// Numbers in that form. REQUIRES: ascending.
std::string index_list(const std::vector<std::size_t>& numbers);

}  // namespace flatline::study
