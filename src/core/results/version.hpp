#pragma once
// Which flatline this is.

#include <string>

namespace flatline::results {

/// The commit that it was built from, with "+changes" if the sources differed from it; or
/// "unknown".
std::string commit();

/// A BibTeX entry for this version and commit.
std::string citation();

}  // namespace flatline::results
