// Names the editions of results. Stored digests contain these names, so "0.1.0" must never change.
#include "results/edition.hpp"

namespace flatline::results {

std::string name_of_edition(std::uint64_t edition) {
  return edition == 1 ? "0.1.0" : "edition " + std::to_string(edition);
}

std::string folder_of_edition(std::uint64_t edition) {
  return "earlier-" + std::to_string(edition);
}

}  // namespace flatline::results
