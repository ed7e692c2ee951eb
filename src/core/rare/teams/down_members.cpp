// Finds the share of the time that each member spends in long repairs, and draws those that are
// down in a trial.
#include "rare/teams/down_members.hpp"

#include <algorithm>
#include <cmath>
#include <numeric>
#include <utility>
#include <variant>

#include "base/plain_math.hpp"
#include "rare/episodes.hpp"

namespace flatline::rare {
namespace {

scenario::Scenario with_crashes_of(const TeamWorld& team, scenario::Scenario calm) {
  calm.world.faults.random_crashes = team.scenario.world.faults.random_crashes;
  return calm;
}

// The share of the time in which one stream of the fault has been down for longer than `steady`.
double share_beyond(const TeamFault& fault, Duration steady) {
  constexpr std::int64_t kSteps = 32;
  if (fault.lengths.above(steady).share == 0) return 0;
  double beyond_s = fault.process.length.mean_seconds();
  for (std::int64_t step = 0; step < kSteps; ++step) {
    beyond_s -=
        fault.lengths.above(steady / kSteps / 2 * (2 * step + 1)).share * steady.seconds() / kSteps;
  }
  return beyond_s * fault.per_second / static_cast<double>(fault.streams.size());
}

double exp_or_0(double exponent) {
  constexpr double kLeast = -200;
  return exponent > kLeast ? plain_exp(exponent) : 0;
}

}  // namespace

DownMembers::DownMembers(const TeamWorld& team, scenario::Scenario calm, Duration patience)
    : team_(team), world_(with_crashes_of(team, std::move(calm))) {
  const TeamFaults crashes(team, world_, nullptr, patience, HUGE_VAL);
  // The members have met by then, and their detectors still learn how a smaller team gossips.
  crash_ = SimInstant{} + std::min(team.warm_up, team.pace * 10);
  // memberlist goes on gossiping to the dead for a while, and has more false alarms in that time.
  const auto* const list = std::get_if<protocol::MemberlistSettings>(&team.scenario.watch);
  const Duration wasted = list != nullptr ? list->gossip_to_the_dead_time : Duration{};
  settled_ = std::max(SimInstant{} + team.warm_up, crash_ + crashes.calm() + wasted);
  for (const TeamFault& fault : crashes.all()) {
    const double share = share_beyond(fault, crashes.steady_crash());
    for (std::size_t i = 0; share > 0 && i < fault.streams.size(); ++i) {
      streams_.push_back(fault.streams[i]);
      odds_.push_back(share / (1 - share));
      log_of_none_ += plain_log(1 - share);
    }
  }
  // With more members down, none is left to err, or no majority is left to elect.
  const std::size_t members = team.members.size(),
                    most = team.has_leader() ? (members - 1) / 2 : members - 2;
  // Each further member that is down makes false alarms more frequent. So q(k) is only the fourth
  // root of the share of the time, which is computed as if all odds were equal.
  const double each = std::accumulate(odds_.begin(), odds_.end(), 0.0) /
                      std::max(1.0, static_cast<double>(odds_.size()));
  chances_ = {0};
  for (std::size_t k = 1; k <= std::min(most, odds_.size()); ++k) {
    const double ways = static_cast<double>(odds_.size() + 1 - k) / static_cast<double>(k);
    chances_.push_back(chances_.back() + plain_log(each * ways) / 4);
  }
  const double largest = *std::ranges::max_element(chances_);
  double sum = 0;
  for (double& chance : chances_) sum += chance = exp_or_0(chance - largest);
  for (double& chance : chances_) chance /= sum;
}

double DownMembers::weight_if_whole() const {
  return chances_[0] > 0 ? exp_or_0(log_of_none_) / chances_[0] : 0;
}

DownMembers::Drawn DownMembers::play(std::uint32_t number, TeamScript& script) const {
  // Steps of the golden ratio give even a few runs each number of members in its proportion.
  constexpr std::uint64_t kGolden = 0x9e3779b97f4a7c15;
  double left = static_cast<double>((world_.scenario.seed + number * kGolden) >> 11) * 0x1p-53;
  std::size_t down = 0;
  while (down + 1 < chances_.size() && (left -= chances_[down]) >= 0) ++down;
  SequentialDraws draws(random::StreamFactory(team_.scenario.seed, number).stream("down members"));
  std::vector<double> odds = odds_;
  double log_of_weight = log_of_none_ - plain_log(chances_[down]);
  for (std::size_t k = 1; k <= down; ++k) {
    const double sum = std::accumulate(odds.begin(), odds.end(), 0.0);
    const std::size_t picked = draws.pick(odds, sum);
    script.add_fault(streams_[picked], {crash_, crash_ + world_.scenario.duration});
    odds[picked] = 0;
    log_of_weight += plain_log(sum / static_cast<double>(k));
  }
  return {exp_or_0(log_of_weight), down > 0 ? std::optional(settled_) : std::nullopt};
}

}  // namespace flatline::rare
