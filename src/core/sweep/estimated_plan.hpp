#pragma once
// Adapts a sweep's plan to "down_to", which estimates rare false alarms and so allows shorter runs.

#include <optional>
#include <string>

#include "flatline/sweep/plan.hpp"

namespace flatline::sweep {

/// The duration to use if the plan says "down_to", and runs far longer than detection times need.
std::optional<Duration> shorter_duration(const Plan& plan);

/// Whether its scenario says "down_to": "none", which a stored scenario no longer shows.
bool declines_estimate(const Plan& plan);

/// A first test, which needs no forecast.
bool may_estimate_by_itself(const Plan& plan);

/// The plan with this "down_to", and with shorter_duration(). Its rows are those of a sweep with
/// --down-to. Plan::resolved and the digest stay as they were, so it is not for a results folder.
/// Nothing if a world cannot be estimated.
std::optional<Plan> with_estimate(Plan plan, const std::string& down_to, bool may_shorten = true);

}  // namespace flatline::sweep
