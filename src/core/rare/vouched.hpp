#pragma once
// Estimates the rates of rare false alarms to the precision asked for each row of results. A rate
// is either trusted ("vouched for"), or comes with the reason why it may be too low.

#include <cmath>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "rare/estimate.hpp"

namespace flatline::rare {

/// Why a row has no estimate although it could have one.
inline constexpr const char* kNotNeeded = "no target needs this state";

/// What the episodes of one class of watched nodes say about those nodes.
struct ClassRate {
  NodeId node;       ///< One of them.
  double share = 0;  ///< Of all watched nodes.
  qos::Estimate monthly;
};

struct VouchedRate {
  Rate rate;
  /// Why the estimate may have missed false alarms, as a clause. Empty if it vouches for the rate.
  std::string doubt;
  double lasting_share = 0;             ///< Of the false alarms that split a team for good.
  std::vector<ClassRate> classes = {};  ///< Empty if only their average is known.
};

/// How well a caller has to know a rate.
enum class Precision : std::uint8_t {
  tight,           ///< The interval is as tight as promised.
  tight_if_cheap,  ///< As `tight`, but as `side` where that would take long.
  rough,           ///< One digit is enough.
  of_curve,        ///< A point among many, whose interval spans less than a factor of 3.
  side,            ///< The side of the limit is enough.
  side_at_length,  ///< The same, and a team gets some seconds to tell it.
  side_unseen      ///< As `side`, and nobody sees the figure. So its upper bound may be loose.
};

struct RowGoal {
  bool is_wanted = true;  ///< Otherwise the row gets what the episodes of the others show.
  bool is_main = true;    ///< Of a team's rows, the others get only a part of the budget.
  Precision precision = Precision::tight;
  double limit = 0;     ///< A monthly rate; 0 if the precision needs none.
  bool is_read = true;  ///< Otherwise a row of pairs or nodes gets no rate, which saves work.

  [[nodiscard]] bool needs_only_side() const { return precision >= Precision::side && limit > 0; }
  [[nodiscard]] bool knows_side(const qos::Estimate& monthly) const {
    return (monthly.hi && *monthly.hi < limit) || monthly.lo > limit;
  }
};

/// Calls job(0) to job(count - 1), in any order and on any threads.
using ForEach = std::function<void(std::size_t count, const std::function<void(std::size_t)>& job)>;

struct Task {
  double down_to = 0;
  GoOn go_on;             ///< Called at least once for each batch of runs.
  ForEach for_each = {};  ///< Empty: one thread does all. The result does not depend on it.
  std::vector<RowGoal> goals = {};  ///< By row of a tally, or empty.
  /// Grows by the work that is done, in about nanoseconds. It follows from counts and changes only
  /// between batches of runs, so `go_on` may decide by it. May be null.
  double* work = nullptr;
  double most_work = HUGE_VAL;  ///< After this much, the intervals stay as wide as they are.
};

/// The same as estimate(), which leaves a rate with a doubt empty.
std::optional<std::vector<VouchedRate>> estimate_with_doubts(
    const scenario::Scenario& scenario, const std::vector<scenario::JudgedSetting>& settings,
    const Task& task);

/// About how many nanoseconds one core of 2 GHz takes for that. Unlike expected_ns(), this
/// simulates a little to learn how long the settings wait. `reads_agreement`: whether the states
/// `majority` or `all` are needed.
double planned_ns(const scenario::Scenario& scenario,
                  const std::vector<scenario::JudgedSetting>& settings, double down_to,
                  Precision precision, bool reads_agreement);

}  // namespace flatline::rare
