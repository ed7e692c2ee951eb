#pragma once
// Counts frequent false alarms in runs without forcing. If a detector has a long memory, filling it
// is nearly all of an episode, and a plain run finds such false alarms far sooner.

#include <cstddef>
#include <map>
#include <vector>

#include "rare/groups.hpp"
#include "rare/rate_estimator.hpp"
#include "rare/vouched.hpp"

namespace flatline::rare {

/// Whether plain runs may pay for this group. They serve one kind of sender with one monitor.
bool suits_plain_runs(const scenario::Scenario& steady, std::size_t classes, const Group& group);

/// By row of `settings`: the rates of those `wanted` settings that plain runs tell as precisely as
/// episodes would. A setting has all of its rows here, or none. Adds its work to `*task.work`.
std::map<std::size_t, RateEstimator> count_in_plain_runs(
    const scenario::Scenario& steady, std::size_t sender,
    const std::vector<scenario::JudgedSetting>& settings, std::vector<std::size_t> wanted,
    Duration memory, const Task& task);

}  // namespace flatline::rare
