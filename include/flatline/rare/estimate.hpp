#pragma once
// False alarms that are too rare to be counted. Short episodes of one watched node are steered into
// trouble, and each false alarm is weighed by how likely its episode was (importance sampling).
// docs/reference/MODEL.md describes the method and its limits.

#include <array>
#include <functional>
#include <optional>
#include <string>
#include <vector>

#include "flatline/qos/cause.hpp"
#include "flatline/qos/intervals.hpp"
#include "flatline/scenario/scenario.hpp"

namespace flatline::rare {

/// The false alarms of one row.
struct Rate {
  /// In 30 days, of one pair, or of one node in the states first, majority and all. Far below the
  /// wanted rate there is only an upper bound. Everything is empty if nothing could be found out.
  qos::Estimate monthly;
  std::array<double, qos::kCauses> shares{};  ///< By cause. They add up to 1 if there is a mean.
};

/// Why the false alarms of a scenario cannot be estimated, as a clause; empty if they can.
std::string obstacle_in(const scenario::Scenario& scenario);

/// Whether an interval keeps the promise for `down_to` false alarms a month: its upper end is at
/// most twice its lower end, or lies below that rate.
bool is_tight(const qos::Estimate& monthly, double down_to);

/// Is told which share of the work is done, and answers whether to go on.
using GoOn = std::function<bool(double done)>;

/// The rates of these settings, by the number of their rows in a tally. Crashes and faults that do
/// not recur are left out. The work has a limit, at which an interval may not be tight yet. Gives
/// nothing if `go_on` ends it. REQUIRES: the scenario has no obstacle_in() it.
std::optional<std::vector<Rate>> estimate(const scenario::Scenario& scenario,
                                          const std::vector<scenario::JudgedSetting>& settings,
                                          double down_to, const GoOn& go_on);

/// About how many nanoseconds of one core estimate() takes.
double expected_ns(const scenario::Scenario& scenario, std::size_t settings);

}  // namespace flatline::rare
