#pragma once
// summary.md: the answer as a note for a pull request or a review. It fits one printed page.

#include <string>
#include <vector>

#include "report/terms.hpp"

namespace flatline::report {

inline constexpr const char* kSummaryFile = "summary.md";

/// `simulated` has the sentences on nodes, links and faults. `chart` is a file beside the note, and
/// may be empty.
std::string review_note(const Conclusion& conclusion, const std::vector<std::string>& simulated,
                        const std::string& chart);

/// The lines that give this answer again. Empty if they are not known.
std::string commands_of(const Conclusion& conclusion);

/// The figures of the setting that is to be replaced, with the interval that the table lacks. Empty
/// if there is none.
std::string current_sentence(const Conclusion& conclusion);

}  // namespace flatline::report
