#pragma once
// Names a value that the user's axes do not list, and says how to list it.

#include <optional>

#include "conclusion/choice/decision.hpp"
#include "sweep/control.hpp"

namespace flatline::conclusion {

/// What the search has found out about such a value.
struct FoundValue {
  Unlisted named;
  std::int64_t beside = 0;  ///< The cell of a listed setting of its detector.
  double time_s = kAbsent, messages = kAbsent;
  Estimate rate = {};  ///< As MeasuredSetting::rate.
};

/// It takes all that the search has not measured from that listed setting.
MeasuredSetting setting_at(const Decision& decision, const FoundValue& value);

/// Where a record can prove no rate, the longest timeout within the time limit is the safest. This
/// gives it if the grid lacks it, so that the answer is the one that `tune` gives for the record.
std::optional<MeasuredSetting> longest_wait(const Decision& decision);

/// As in Curves.
struct UnlistedValues {
  std::optional<FoundValue> between, safer;
};

/// Runs the search for the detector of the choice, as if its wait were not listed. If no listed
/// setting meets the limits, it may also shorten the interval.
UnlistedValues unlisted_values(const Decision& decision, const Question& question,
                               const sweep::Control& control);

}  // namespace flatline::conclusion
