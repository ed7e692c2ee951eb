#pragma once
// Words the change that the rule `safe` recommends, and its reason.

#include <string>

#include "conclusion/conclusion.hpp"
#include "report/terms.hpp"
#include "report/text/conclusion_words.hpp"

namespace flatline::report {

/// "a timeout of 8 s", "suspicion_mult 6"
std::string knob_phrase(const Grid& grid, std::size_t parameter, const GridValue& value);

/// "a timeout of 8 s, in place of 3 s. Keep the heartbeat at 1 s". Empty unless the choice changes
/// the current setting of its own detector.
std::string change_words(const Conclusion& conclusion);

/// Why the rule has taken the choice, or what may replace a current setting that it keeps.
void add_reason(const Conclusion& conclusion, Sentences& out);

/// Why no setting that the search has tried meets both limits. Empty if that is not the answer.
std::string conflict_sentence(const Conclusion& conclusion);

}  // namespace flatline::report
