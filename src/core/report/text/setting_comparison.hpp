#pragma once
// Compares two settings in words.

#include <string>

#include "flatline/report/conclusion.hpp"

namespace flatline::report {

/// The advantages and costs of `next` against `best`: "It needs half the messages, but takes 7 s."
std::string gain_and_price(const Conclusion& conclusion, const GridPoint& next,
                           const GridPoint& best);

/// Why the choice won a tie: "within 3 % of the fastest, with fewer messages". Empty without a tie.
std::string format_tie(const Conclusion& conclusion);

}  // namespace flatline::report
