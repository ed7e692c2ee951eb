#include "rare/plain_runs.hpp"

#include <algorithm>
#include <array>
#include <cmath>
#include <optional>

#include "base/budgets.hpp"
#include "base/time_units.hpp"
#include "flatline/sim/run.hpp"
#include "rare/model_queries.hpp"
#include "rare/steered_run.hpp"
#include "rare/subset.hpp"
#include "world/link_rules.hpp"

namespace flatline::rare {
namespace {

constexpr std::int64_t kMemoriesOfRun = 8;
constexpr std::uint32_t kFewestPlainRuns = 16;

enum class PlainCount : std::uint8_t { goes_on, is_known, is_too_rare };

// The goals are those of episodes: a smooth curve while that is cheap, and then the promised width.
PlainCount state_of(double effective_count, double least_monthly, double work_ns) {
  constexpr double kSmoothCount = 400, kPromisedCount = 60;
  // A rare fault that no run has met must not matter, so the rate is 100 times the usual limit.
  constexpr double kFrequent = 100;
  if (effective_count >= (work_ns < budget::kSmoothPlainRunsNs ? kSmoothCount : kPromisedCount))
    return least_monthly >= kFrequent ? PlainCount::is_known : PlainCount::is_too_rare;
  return (effective_count + 3) * budget::kMostPlainRunsNs < kPromisedCount * work_ns
             ? PlainCount::is_too_rare
             : PlainCount::goes_on;
}

// Every run begins at time 0. So it stands for any other time only if nothing keeps a timetable.
bool is_timeless(const world::Model& model) {
  const auto keeps_time = [](const auto& fault) {
    return fault.at || fault.variation->between || fault.variation->diurnal ||
           fault.variation->bursty;
  };
  const auto has_past = [](const world::LinkRule& rule) {
    return rule.stretches || (rule.loss && rule.loss->bursts && rule.loss->bursts->laws);
  };
  return model.clocks.empty() && std::ranges::none_of(list_of(model.faults), keeps_time) &&
         !world::any_link_rule(model, has_past);
}

}  // namespace

bool suits_plain_runs(const scenario::Scenario& steady, std::size_t classes, const Group& group) {
  constexpr double kSlotsInEpisode = 4;
  const Episodes& episodes = group.episodes;
  return episodes.is_remembered && episodes.warm_up.ns == 0 &&
         episodes.length().seconds() >= kSlotsInEpisode * episodes.slot.seconds() &&
         episodes.past < kLongestTime / (2 * kMemoriesOfRun) && steady.push.most_monitors() == 1 &&
         !steady.push.asks && classes == 1 && is_timeless(steady.world);
}

std::map<std::size_t, RateEstimator> count_in_plain_runs(
    const scenario::Scenario& steady, std::size_t sender,
    const std::vector<scenario::JudgedSetting>& settings, std::vector<std::size_t> wanted,
    Duration memory, const Task& task) {
  constexpr double kOfRunNs = 1e5, kOfBeatNs = 50;
  scenario::Scenario plain = steady;
  plain.duration = memory * kMemoriesOfRun;
  plain.replications = qos::BatchPlan::kBatches;  // Each run then has one batch.
  plain.seed = random::rehash(plain.seed + static_cast<std::uint64_t>(plain.duration.ns));
  const sim::PreparedWorld world(plain, memory, 0, false);
  const double months = plain.duration.seconds() / units::kSecondsPerMonth;
  const double of_run =
      kOfRunNs + kOfBeatNs * (plain.duration + memory).seconds() / plain.push.interval.seconds();
  std::map<std::size_t, RateEstimator> found;
  for (std::uint32_t runs = 0; !wanted.empty();) {
    if (!task.go_on(0)) return {};
    const Subset own(steady, settings, wanted);
    std::vector<std::optional<qos::Tally>> tallies(std::max(kFewestPlainRuns, runs / 4));
    const auto run = [&](std::size_t i) {
      const sim::Block block{runs + static_cast<std::uint32_t>(i), sender, sender + 1};
      tallies[i] = sim::run_steered(world, own.settings, block, nullptr);
    };
    if (task.for_each) task.for_each(tallies.size(), run);
    for (std::size_t i = 0; !task.for_each && i < tallies.size(); ++i) run(i);
    runs += static_cast<std::uint32_t>(tallies.size());
    *task.work += of_run * static_cast<double>(tallies.size());
    std::map<std::size_t, std::pair<double, double>> least;  // by setting: its count, and its rate
    for (const Subset::Row& row : own.rows) {
      RateEstimator& rate = found.try_emplace(row.among_all, 1).first->second;
      for (const std::optional<qos::Tally>& tally : tallies) {
        std::array<double, qos::kCauses> monthly{};
        for (std::size_t c = 0; c < qos::kCauses; ++c)
          monthly[c] = static_cast<double>(tally.value().rows[row.own].causes[c]) / months;
        rate.add(0, monthly, 1);
      }
      auto& [count, monthly] = least.try_emplace(row.setting, HUGE_VAL, HUGE_VAL).first->second;
      count = std::min(count, rate.effective_count());
      monthly = std::min(monthly, rate.rate().monthly.lo.value_or(0));
    }
    for (const Subset::Row& row : own.rows) {
      const auto& [count, monthly] = least.at(row.setting);
      const PlainCount state = state_of(count, monthly, of_run * runs);
      if (state != PlainCount::goes_on) std::erase(wanted, row.setting);
      if (state == PlainCount::is_too_rare) found.erase(row.among_all);
    }
  }
  return found;
}

}  // namespace flatline::rare
