#pragma once
// Writes the caveats that accompany a recommended setting, and the facts of what was simulated.

#include "report/text/conclusion_words.hpp"

namespace flatline::report {

inline constexpr const char* kGrayCaution =
    "In a gray failure a service dies while its heartbeats go on, so this setting misses it: check "
    "the service itself as well.";

/// Adds the faults that the rates leave out, and other limits of the figures. A note that changes
/// what the figures mean is a caution, and any other is a detail.
void add_notes(const Conclusion& conclusion, ConclusionWords& words);

std::vector<std::string> facts_of(const Conclusion& conclusion);

/// Which nodes some settings never trust, and which settings let two nodes hold a lease. Each is
/// empty if there are none.
std::string never_trusted_sentence(const Conclusion& c);
std::string two_holders_sentence(const Conclusion& c);

}  // namespace flatline::report
