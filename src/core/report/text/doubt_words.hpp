#pragma once
// Phrases two caveats of a recommendation: fault rates are guesses, and some values were not tried.

#include <string>
#include <vector>

#include "report/text/conclusion_words.hpp"

namespace flatline::report {

std::vector<Remark> format_doubts(const Conclusion& conclusion);

/// "1.2 times as long", "twice as frequent"
std::string times_as(const Margin& margin);

}  // namespace flatline::report
