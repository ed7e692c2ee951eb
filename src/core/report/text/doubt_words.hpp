#pragma once
// Phrases how much room the choice of a sweep has, and the step that would improve its answer.

#include <string>

#include "conclusion/choice/shortlist.hpp"
#include "report/text/conclusion_words.hpp"

namespace flatline::report {

/// Fills ConclusionWords::room, and adds what the choice rests on. REQUIRES: there is a choice.
void add_room(const Conclusion& conclusion, const Shortlist& rows, ConclusionWords& words);

/// "the record's longest silence of 4.01 s"
std::string longest_silence(const Grid& grid);

/// Why a setting was chosen although the record proves none. REQUIRES: is_beyond_record().
std::string rule_beyond_record(const Conclusion& conclusion);

/// Ends with the options of the step. Without one, it may still say what is missing.
std::string step_sentence(const Conclusion& conclusion);

/// "1.2 times as long", "twice as frequent"
std::string times_as(const Margin& margin);

/// Whether the answer names an unlisted wait that outlasts the longest silence of a record.
bool outlasts_record(const Conclusion& conclusion);

}  // namespace flatline::report
