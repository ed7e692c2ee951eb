#pragma once
// Writes the caveats that accompany a recommended setting, and the facts of what was simulated.

#include "report/text/conclusion_words.hpp"

namespace flatline::report {

/// Notes on the faults that the rates leave out, and on other limits of the figures.
std::vector<Remark> cautions_of(const Conclusion& conclusion);

/// A note that the rate per node is an average. Empty unless the watched nodes differ.
std::string average_note(const Conclusion& conclusion);

std::vector<std::string> facts_of(const Conclusion& conclusion);

/// On heartbeats that arrive exactly on a deadline. Its text is empty if they do not matter.
Remark deadline_tie_remark(const Conclusion& conclusion);

/// Which nodes some settings never trust, and which settings let two nodes hold a lease. Each is
/// empty if there are none.
std::string never_trusted_sentence(const Conclusion& c);
std::string two_holders_sentence(const Conclusion& c);

}  // namespace flatline::report
