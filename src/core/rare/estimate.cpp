#include "flatline/rare/estimate.hpp"

#include <algorithm>

#include "flatline/random/kept_laws.hpp"
#include "flatline/rare/one_offs.hpp"
#include "flatline/sim/run.hpp"
#include "rare/doubts.hpp"
#include "rare/group_estimate.hpp"
#include "rare/subset.hpp"
#include "rare/unforced.hpp"
#include "rare/vouched.hpp"

namespace flatline::rare {

using scenario::JudgedSetting;
using scenario::Scenario;

bool is_tight(const qos::Estimate& monthly, double down_to) {
  return monthly.hi && (*monthly.hi < down_to || *monthly.hi <= 2 * monthly.lo.value_or(0));
}

std::optional<std::vector<VouchedRate>> estimate_with_doubts(
    const Scenario& scenario, const std::vector<JudgedSetting>& settings, double down_to,
    const GoOn& go_on) {
  constexpr double kMayBeMissed = 0.2;  // a share of the estimate
  const random::KeptLaws kept;
  const Scenario steady = steady_part(scenario);
  const std::vector<sim::JudgedRow> rows =
      sim::rows_of(settings, sim::has_several_monitors(steady.push));
  const std::vector<SenderClass> classes = classes_of(steady);
  std::vector<VouchedRate> rates(rows.size(), {{}, doubt_about_world(steady, classes.size())});
  if (classes.empty() || rates.empty() || !rates.front().doubt.empty()) return rates;
  const std::vector<Duration> patience = patience_of(steady, classes, settings);
  const std::vector<Group> groups = groups_of(steady, settings, patience, kLowest * down_to);
  for (const Group& group : groups) {
    const Subset own(steady, settings, group.settings);
    GroupEstimate found(steady, classes, group, own.settings, down_to);
    const auto of_all = [&](double done) {
      return go_on((static_cast<double>(&group - groups.data()) + done) /
                   static_cast<double>(groups.size()));
    };
    if (!found.run(of_all)) return std::nullopt;
    for (const Subset::Row& row : own.rows) rates[row.among_all] = found.rate(row.own);
  }
  add_unforced(steady, classes, settings, down_to, rates);
  for (const sim::JudgedRow& row : rows) {
    auto& [rate, doubt] = rates[row.tallied];
    const double tolerated =
        std::max(kLowest * down_to, kMayBeMissed * rate.monthly.mean.value_or(0));
    if (doubt.empty()) doubt = doubt_about_setting(steady, patience[row.setting], tolerated);
    const bool needs_joint_failures = row.state == State::majority || row.state == State::all ||
                                      rate.shares[index_of(qos::Cause::combination)] > kMayBeMissed;
    if (doubt.empty() && rate.monthly.mean && needs_joint_failures)
      doubt = doubt_about_joint_failures(steady);
  }
  return rates;
}

std::optional<std::vector<Rate>> estimate(const Scenario& scenario,
                                          const std::vector<JudgedSetting>& settings,
                                          double down_to, const GoOn& go_on) {
  const auto found = estimate_with_doubts(scenario, settings, down_to, go_on);
  if (!found) return std::nullopt;
  std::vector<Rate> rates;
  rates.reserve(found->size());
  for (const auto& [rate, doubt] : *found) rates.push_back(doubt.empty() ? rate : Rate{});
  return rates;
}

double expected_ns(const Scenario& scenario, std::size_t settings) {
  constexpr double kOfGroup = 2e8, kOfSetting = 1e6, kMostGroups = 6;
  const auto count = static_cast<double>(settings);
  return (kOfGroup * std::min(count, kMostGroups) + kOfSetting * count) *
         static_cast<double>(scenario.push.most_monitors());
}

}  // namespace flatline::rare
