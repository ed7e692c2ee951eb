#pragma once
// Names a value that a sweep does not list, and says how to list it.

#include <string>

#include "conclusion/choice/decision.hpp"
#include "sweep/axes.hpp"
#include "sweep/control.hpp"

namespace flatline::conclusion {

/// As --set takes it.
std::string text_for(const sweep::ParameterColumn& column, double value);

/// What a search has found out about such a value.
struct FoundValue {
  Unlisted named;
  std::int64_t beside = 0;  ///< The cell of a listed setting on its line.
  double time_s = kAbsent;
  Estimate rate = {};  ///< As MeasuredSetting::rate.
};

/// The setting of a line with another value of its parameter. It has no figures yet.
FoundValue unlisted_at(const Grid& grid, const sweep::Plan& plan, const MeasuredLine& line,
                       double value);

/// It takes all that the search has not measured from its listed neighbour.
MeasuredSetting setting_at(const Decision& decision, const FoundValue& value);

/// Where a record can prove no rate, the longest timeout within the time limit is the safest. This
/// gives it if the grid lacks it, so that the answer is the one that `tune` gives for the record.
std::optional<MeasuredSetting> longest_wait(const Decision& decision);

/// As in Curves.
struct UnlistedValues {
  std::optional<FoundValue> between, safer;
};

/// REQUIRES: the decision can be rerun, and the question has targets.
UnlistedValues unlisted_values(const Decision& decision, const MeasuredLines& lines,
                               const Question& question, const sweep::Control& control);

}  // namespace flatline::conclusion
