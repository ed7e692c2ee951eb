#pragma once
// What a conclusion does not know, in words: its faults are guesses, and its grid has gaps.

#include <string>
#include <vector>

#include "report/text/conclusion_words.hpp"

namespace flatline::report {

std::vector<Remark> format_doubts(const Conclusion& conclusion);

/// "1.2 times as long", "twice as frequent"
std::string times_as(const Margin& margin);

}  // namespace flatline::report
