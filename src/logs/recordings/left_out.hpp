#pragma once
// Tells the user what was skipped, repaired or assumed in reading logs of heartbeats or pauses. All
// commands share these sentences.

#include <string>
#include <vector>

#include "recordings/crashes.hpp"
#include "recordings/observed.hpp"

namespace flatline::study {

/// The mean time from one number to the next, without the breaks in which the numbers stood still.
/// REQUIRES: scan.has_seq.
Duration numbered_interval_of(const TraceInput& sender, const TraceScan& scan);

/// Sentences for the answer itself: a guessed line, and the silences, times, lines and files that
/// do not count. Crashes have their own sentence, which comes earlier. Empty for alarms.
std::vector<std::string> sentences_on_reading(const Observed& observed, trace::Kind used);

/// Remarks on what the reader has repaired or passed over.
std::vector<std::string> remarks_on_reading(const trace::TraceFacts& facts);
std::vector<std::string> remarks_on_reading(const trace::PauseLog& log);
/// Adds those of all files that `remarks` lacks, each behind the path of its file.
void add_remarks_on_reading(const Observed& observed, std::vector<std::string>& remarks);

}  // namespace flatline::study
