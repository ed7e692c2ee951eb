#pragma once
// What a reader must know beside a conclusion, and what was run.

#include "conclusion_words.hpp"

namespace flatline::report {

/// What the rates leave out, and what the figures do not say.
std::vector<Remark> cautions_of(const Conclusion& conclusion);

/// That the rate of one node is an average, if watched nodes differ. Otherwise empty.
std::string average_note(const Conclusion& conclusion);

std::vector<std::string> facts_of(const Conclusion& conclusion);

/// The text with a capital letter at its beginning.
std::string capitalised(std::string text);

}  // namespace flatline::report
