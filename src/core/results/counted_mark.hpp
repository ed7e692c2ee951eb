#pragma once
// How the column "estimated" marks a row whose rate is imprecise, or only counted.

#include <string_view>

namespace flatline::results {

/// The cell begins with this if the rate is less precise than "down_to" asks for.
inline constexpr std::string_view kShortOfGoal = "short of ";
/// The reason follows, as a clause.
inline constexpr std::string_view kCountedBecause = "; counted, because ";

}  // namespace flatline::results
