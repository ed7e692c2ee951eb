#pragma once
// The estimate, with the reason for each row that it cannot vouch for.

#include <optional>
#include <string>
#include <vector>

#include "flatline/rare/estimate.hpp"

namespace flatline::rare {

struct VouchedRate {
  Rate rate;
  /// Why the estimate may have missed false alarms, as a clause. Empty if it vouches for the rate.
  std::string doubt;
};

/// The same as estimate(), which leaves a rate with a doubt empty.
std::optional<std::vector<VouchedRate>> estimate_with_doubts(
    const scenario::Scenario& scenario, const std::vector<scenario::JudgedSetting>& settings,
    double down_to, const GoOn& go_on);

}  // namespace flatline::rare
