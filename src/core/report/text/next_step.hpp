// Suggests what to try next, such as a longer run, if no setting is proved to meet the targets.
#pragma once

#include <string>

#include "flatline/report/conclusion.hpp"

namespace flatline::report {

/// Whether the quietest setting is wanted, but several may tie because none had a false alarm.
bool is_quietest_unknown(const Conclusion& conclusion);

/// " (about 40 s on one core)" if a proposed estimate or search takes long; else empty.
/// `times`: its work over that of the grid with an estimate.
std::string format_cost(const Conclusion& conclusion, double times = 1);

/// Sentences that name a longer run, an estimate, or settings that meet one target. May be empty.
/// REQUIRES: the conclusion has a choice.
std::string next_step(const Conclusion& conclusion);

/// A round rate for --down-to that is at most this one per second, or else the lowest that it
/// takes.
std::string format_depth(double most);

/// Whether a sweep has only counted, and seen too little to tell which setting is quiet enough.
bool is_too_short(const Conclusion& c);

/// Whether the choice of a fitted scenario has fewer false alarms than its record can show.
bool is_beyond_record(const Conclusion& c);

/// Names the settings that beat a proved choice in time or in messages, but are only undecided.
std::string undecided_rivals(const Conclusion& conclusion);

}  // namespace flatline::report
