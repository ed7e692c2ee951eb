#pragma once
// Says why an answer has no setting to describe.

#include "report/text/conclusion_words.hpp"

namespace flatline::report {

/// Whether the limits are on a failover, and no setting has one.
bool never_fails_over(const Conclusion& conclusion);

/// Sets the headline, and adds the reason to the answer.
void explain_lack_of_choice(const Conclusion& conclusion, ConclusionWords& out);

}  // namespace flatline::report
