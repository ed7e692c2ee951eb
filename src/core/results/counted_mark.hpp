#pragma once
// The columns that say how a rate was measured, and the marks in the column "estimated".

#include <string_view>

namespace flatline::results {

/// The cell begins with the second if the rate is less precise than "down_to" asks for.
inline constexpr std::string_view kDownTo = "down to ", kShortOfGoal = "short of ";
/// The reason follows, as a clause.
inline constexpr std::string_view kCountedBecause = "; counted, because ";

/// The rate of the ordinary run, in a table with estimates. Like the last one, it has _lo and _hi.
inline constexpr const char* kCountedRate = "counted_false_alarms_per_node_month";
inline constexpr const char* kWorstGroup = "worst_group";
inline constexpr const char* kWorstGroupRate = "worst_group_false_alarms_per_node_month";

/// The column of each cause of false alarms begins with this.
inline constexpr std::string_view kCausePrefix = "mistakes_by_";

}  // namespace flatline::results
