// What a conclusion says about faults that happen only once.
#pragma once

#include <string>
#include <vector>

#include "report/text/conclusion_words.hpp"

namespace flatline::report {

/// "the partition at 10 min". Empty if nothing without a rate trips the setting.
std::string format_trips(const Grid& grid, const MeasuredSetting& point);

/// Whether the choice outlasts such faults, and else which setting does. Empty if there are none.
std::string outlasting_sentences(const Conclusion& conclusion);

/// Adds what the rates leave out, and what the detection times do not.
void add_one_off_notes(const Conclusion& conclusion, ConclusionWords& out);

}  // namespace flatline::report
