#pragma once
// Words a choice by costs: the time that is lost, to what, and the room for error.

#include <string>

#include "report/text/conclusion_words.hpp"

namespace flatline::report {

/// "5.4 %", "< 0.0031 %", "all". Empty if it is not known.
std::string share_said(double share, bool is_bound = false);

/// The name of a setting, in the units of the short table.
std::string name_beside_choice(const Conclusion& conclusion, const MeasuredSetting& point);

/// Whether the answer counts the restarts of the cluster, and no false alarms of nodes.
bool counts_restarts(const Conclusion& conclusion);

/// "needless restarts", or what else the costs count. REQUIRES: there are costs.
std::string costly_alarms_word(const Conclusion& conclusion);

/// How many a setting has in a month: "8.5", "< 0.3". REQUIRES: there are costs per cluster.
std::string restarts_cell(const Conclusion& conclusion, const MeasuredSetting& point);

/// "a false alarm stops the cluster for 15 min, and a crash stops it 40 times a day"
std::string costs_said(const conclusion::Weighing& weighing);

/// Empty without costs, if they have chosen, or if no setting meets the limits.
std::string why_costs_cannot_choose(const Conclusion& conclusion);

/// Fills the places `answer` and `room`, and adds cautions. REQUIRES: costs have chosen.
void add_lost_time(const Conclusion& conclusion, bool names_current, ConclusionWords& out);

}  // namespace flatline::report
