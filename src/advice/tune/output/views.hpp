#pragma once
// The views of an advice: sentences, the page, and data for scripts.

#include <string>
#include <vector>

#include "flatline/tune/advice_words.hpp"

namespace flatline::study {

/// What an answer of `tune` says above and below its table.
struct Sentences {
  std::vector<std::string> lead;  ///< The first is the answer.
  std::vector<std::string> closing;
  /// The sentences that may leave the screen, the least important first.
  std::vector<std::string> spare;
};

Sentences sentences_of(const Advice& advice);

/// "Set a to 1 and b to 2", "Keep a at 1, the default". REQUIRES: advice.chosen.
std::string order_of(const Advice& advice);

/// "longest silence was 99 s", "longest pause was 12 s"
std::string longest_text(const Advice& advice, Duration longest);

/// What false alarms and undetected crashes cost, with two digits: "45 s", "26 min", "1.7 h".
std::string lost_time_text(double seconds);

/// How long one node would have to be watched to prove the limit; nothing if the record is enough.
std::optional<double> wanted_record_s(const Advice& advice);

/// Whether the value lies outside what makers ship, and rests only on an assumption.
bool is_unshipped(const Advice& advice, const Candidate& one);

/// Whether the dial stands clearly above all that makers ship.
bool is_far_out(const systems::System& system);

/// Whether the answer has lines to paste. It has none if a target is probably missed, or if only an
/// assumption or an estimate supports a value outside what makers ship.
bool offers_paste(const Advice& advice);

/// The comment above those lines. REQUIRES: advice.chosen.
std::vector<std::string> comment_on(const Advice& advice);

/// The candidates up to this rank, in the columns that scripts get for this kind of question.
results::Table rows_of(const Advice& advice, int rank);

/// The JSON of a verdict. It is empty for other forms, where scripts get the rows.
std::string json_of(const Advice& advice, const std::vector<std::string>& sentences);

}  // namespace flatline::study
