#pragma once
// Removes crashes from recorded heartbeats, and tells the user what was skipped, repaired or
// assumed in reading logs of heartbeats or pauses. All commands share these sentences.

#include <string>
#include <vector>

#include "recordings/observed.hpp"

namespace flatline::study {

/// The median of a sender's first gaps, which silences hardly change; 0 if it has no gap.
Duration usual_gap_of(const TraceInput& sender);
/// The mean time from one number to the next, without the breaks in which the numbers stood still.
/// REQUIRES: scan.has_seq.
Duration numbered_interval_of(const TraceInput& sender, const TraceScan& scan);
/// A longer silence is taken for a crash: an hour, and at least ten intervals.
Duration longest_absence(Duration interval);

/// The sender's heartbeats with an ordinary gap in the place of each crash.
TraceInput without_crashes(const TraceInput& sender);

/// Sentences for the answer itself: a guessed line, and the silences, times, lines and files that
/// do not count. Empty for alarms.
std::vector<std::string> sentences_on_reading(const Observed& observed, trace::Kind used);

/// Remarks on what the reader has repaired or passed over.
std::vector<std::string> remarks_on_reading(const trace::TraceFacts& facts);
std::vector<std::string> remarks_on_reading(const trace::PauseLog& log);
/// Adds those of all files that `remarks` lacks, each behind the path of its file.
void add_remarks_on_reading(const Observed& observed, std::vector<std::string>& remarks);

}  // namespace flatline::study
