#pragma once
// How the column "estimated" marks a row that has the rates of the ordinary run.

#include <string_view>

namespace flatline::results {

/// The reason follows, as a clause.
inline constexpr std::string_view kCountedBecause = "; counted, because ";

}  // namespace flatline::results
