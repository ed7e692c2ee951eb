#pragma once
// Renders the recommendation of `tune` as sentences, as a web page, and as data for scripts.

#include <algorithm>
#include <string>
#include <vector>

#include "tune/output/advice_words.hpp"

namespace flatline::study {

/// What an answer of `tune` says above and below its table.
struct Sentences {
  std::vector<std::string> lead;  ///< The first is the answer.
  std::vector<std::string> closing;
  /// The sentences that may leave the screen, the least important first.
  std::vector<std::string> spare;
};

Sentences sentences_of(const Advice& advice);

/// The first limit on false alarms, or null.
inline const scenario::Target* first_rate_limit(const Advice& advice) {
  const auto limit = std::ranges::find_if(advice.targets, &scenario::Target::is_rate);
  return limit == advice.targets.end() ? nullptr : &*limit;
}

/// Follows a rate: "; your limit is once a month". Empty without a limit on false alarms.
std::string limit_clause(const Advice& advice);

/// Whether rates are worded as `sweep` words them. Assumed rates, and rates that a recording
/// bounds, stay in the period of the user's limit.
inline bool has_rates_of_sweep(const Advice& advice) {
  return advice.basis == Basis::scenario && (!advice.evidence || !advice.sweep_headline.empty());
}

inline bool has_alarm_log(const Advice& advice) {
  return advice.record && advice.record->kind() == trace::Kind::alarms;
}

/// A count that pauses do not explain says nothing about the rate of any other setting.
inline bool is_rate_unknown(const Advice& advice, const Candidate& one) {
  return (advice.unexplained || one.defect == Defect::no_trust) && !one.monthly.mean;
}

/// Where no sweep has chosen: "Set a to 1", "Keep a at 1, the default". REQUIRES: advice.chosen.
std::string order_of(const Advice& advice);

/// "longest silence was 99 s", "longest pause was 12 s"
std::string longest_text(const Advice& advice, Duration longest);

/// The time that the recording or the user's count covers; 0 without either.
double recorded_node_months(const Advice& advice);

/// How long one node would have to be watched to prove the limit; nothing if the record is enough.
std::optional<double> wanted_record_s(const Advice& advice);

/// Whether the value lies outside what vendors ship, and rests only on an assumption.
bool is_unshipped(const Advice& advice, const Candidate& one);

/// Whether the dial stands clearly above all that vendors ship.
bool is_far_out(const systems::System& system);

/// Whether the answer has lines to paste. It has none if a target is probably missed, or if only an
/// assumption or an estimate supports a value outside what vendors ship.
bool offers_paste(const Advice& advice);

/// The comment above those lines. REQUIRES: advice.chosen.
std::vector<std::string> comment_on(const Advice& advice);

/// The candidates up to this rank, in the columns that scripts get for this kind of question.
results::Table rows_of(const Advice& advice, int rank);

/// The JSON of a verdict. It is empty for other forms, where scripts get the rows.
std::string json_of(const Advice& advice, const std::vector<std::string>& sentences);

}  // namespace flatline::study
