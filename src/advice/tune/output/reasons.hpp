#pragma once
// The sentences that explain a choice: what is wrong with a setting, and what held the search.

#include <optional>
#include <string>
#include <vector>

#include "report/html/page_of_charts.hpp"
#include "tune/advice.hpp"

namespace flatline::study {

/// Adds what is wrong with the chosen setting and with today's. REQUIRES: advice.chosen.
void add_defects(const TuneRequest& request, Advice& advice);

/// Whether the alarms of a log follow each other about as fast as today's setting can raise them.
bool is_logged_cycle(const Advice& advice);

/// The sign that a count has another cause than pauses, and the likely causes. REQUIRES:
/// advice.unexplained.
std::vector<std::string> why_no_wait_helps(const Advice& advice);

/// The causes of false alarms that are no pauses. A network makes no cycle of them.
std::string other_causes_text(const Advice& advice, bool is_cycle);

/// Names the product's settings that change the wait but were not searched; empty if there is none.
/// REQUIRES: advice.chosen.
std::string other_settings_sentence(const Advice& advice);

/// Why the ladder has no quicker step than the chosen one; empty if that is plain. REQUIRES:
/// advice.chosen.
std::string why_no_quicker(const Advice& advice);

/// Compares the choice with well-known pauses, unless the answer itself has done so.
void add_survival(const Advice& advice, report::ChartPage& page);

/// For a search in which a shorter interval spared no false alarms.
std::string why_not_more_often(const TuneRequest& request);

/// The upper bound of a sum whose count saw nothing, if that is over 3 times the sum; else empty.
std::string unseen_bound(const Advice& advice, double monthly, double unseen);

/// An assumed rate of this candidate, with that bound: "0.008 to 2 a day".
std::string assumed_phrase(const Advice& advice, const Candidate& one, double monthly);

/// What a setting with Defect::no_trust does: "never trusts some healthy nodes, ...".
std::string no_trust_text(const Advice& advice);

}  // namespace flatline::study
