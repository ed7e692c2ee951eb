#pragma once
// Names a value that a sweep does not list, and says how to list it.

#include <string>

#include "conclusion/judging.hpp"
#include "report/choice/conclusion.hpp"
#include "sweep/axes.hpp"

namespace flatline::study {

/// As --set takes it.
std::string text_for(const sweep::ParameterColumn& column, double value);

/// The setting of a line with another value of its dial. It has no figures yet.
report::Unlisted unlisted_at(const report::Grid& grid, const sweep::Plan& plan,
                             const report::DialLine& line, double value);

/// Where a record can prove no rate, the longest timeout within the time limit is the safest. Adds
/// it if the grid lacks it, so that the answer is the one that `tune` gives for the record.
void add_longest_wait(report::Conclusion& conclusion, const sweep::Plan& plan,
                      const Judging& judging);

}  // namespace flatline::study
