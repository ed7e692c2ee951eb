#pragma once
// The edition says which releases give the same numbers in a results folder. The version of the
// program cannot say that, because most releases change no number.

#include <cstdint>
#include <string>

namespace flatline::results {

/// Raise this by one when the same scenario and seed give other tables than before: other numbers,
/// rows or columns. Every other release leaves it alone, so that unfinished folders can be resumed.
inline constexpr std::uint64_t kEdition = 20;

/// How the digest of a plan names an edition. Folders of the first one name flatline 0.1.0.
std::string name_of_edition(std::uint64_t edition);

/// The subfolder of a results folder that holds the rows of an older edition.
std::string folder_of_edition(std::uint64_t edition);

}  // namespace flatline::results
