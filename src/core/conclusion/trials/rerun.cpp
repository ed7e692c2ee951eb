#include "conclusion/trials/rerun.hpp"

#include <algorithm>
#include <cmath>
#include <utility>

#include "base/months.hpp"
#include "conclusion/verdict/judge.hpp"
#include "rare/estimate.hpp"
#include "rare/one_offs.hpp"
#include "rare/scripted.hpp"
#include "rare/senders.hpp"
#include "scenario/node_sample.hpp"
#include "scenario/target_words.hpp"
#include "sim/uncertainty/knowledge.hpp"
#include "sweep/axes.hpp"
#include "world/fault_list.hpp"
#include "world/link_rules.hpp"

namespace flatline::conclusion {
namespace {

// Twice the planned work shows a rate that is clearly below its limit.
constexpr double kPlansForClearRates = 2;

// Where rates are estimated, the ordinary run only has to give the detection time.
void shorten_run(sweep::World& world) {
  scenario::Scenario& scenario = world.scenario;
  if (!scenario.down_to || rare::last_set_time(scenario).ns > 0) return;
  constexpr std::int64_t kFewestIntervals = 1000;
  const auto heartbeats = static_cast<double>(sim::heartbeats_of(scenario, scenario.duration));
  const double part = std::min(1.0, budget::kRerunTimingHeartbeats / heartbeats);
  const Duration enough{std::llround(part * static_cast<double>(scenario.duration.ns))};
  scenario.duration =
      std::min(scenario.duration, std::max(enough, scenario.push.interval * kFewestIntervals));
}

// A limit on the 99.9th percentile or on the maximum needs the whole run.
bool needs_tail(const Question& question) {
  return std::ranges::any_of(question.targets, [](const auto& target) {
    return target.measure == "detection_time_p999_s" || target.measure == "detection_time_max_s";
  });
}

bool fails_a_limit(const std::vector<results::Row>& rows, const Question& question, bool on_rate) {
  for (std::size_t t = 0; t < question.targets.size(); ++t) {
    if (question.targets[t].is_rate() == on_rate &&
        judge(rows, question, t).verdict != Verdict::met)
      return true;
  }
  return false;
}

}  // namespace

bool are_pairs_independent(const scenario::Scenario& scenario) {
  return !scenario.team && !scenario.push.gossips && !world::has_shared_queue(scenario.world);
}

bool is_memoryless_in(const sweep::World& world) {
  if (world.scenario.team) return false;
  const qos::Knowledge knowledge = sim::knowledge_of(world.scenario, settings_in(world.cells));
  if (std::ranges::any_of(knowledge.windows_s, [](double window) { return window > 0; }))
    return false;
  return std::ranges::none_of(list_of(world.scenario.world.faults), [&](const auto& fault) {
    return fault.kind != world::FaultKind::crash && fault.kind != world::FaultKind::gray_failure &&
           fault.strikes_any(world.scenario.push.to);
  });
}

void prepare_rerun(sweep::World& world, const Question& question) {
  world.scenario = rare::without_one_offs(std::move(world.scenario));
  const bool needs_no_time = !question.targets.empty() &&
                             std::ranges::all_of(question.targets, &scenario::Target::is_rate);
  // A team gets its detection times from crash experiments.
  if (needs_no_time || (!needs_tail(question) && (world.scenario.team || is_memoryless_in(world))))
    shorten_run(world);
}

sweep::World with_few_nodes(sweep::World world, const Question& question) {
  scenario::Scenario& own = world.scenario;
  if (!own.down_to || !are_pairs_independent(own) || needs_tail(question) ||
      rare::last_set_time(own).ns > 0 || rare::has_one_offs(own))
    return world;
  const auto pairs = static_cast<double>(own.push.from.size() * own.push.most_monitors());
  const double share =
      std::min(budget::kRerunOfAllNodesPairs / pairs,
               budget::kRerunOfAllNodesHeartbeats / planned_heartbeats(sweep::plan_of({world})));
  if (share < 0.5) rare::sample_senders(own, share);
  return world;
}

std::vector<sweep::WantedRate> wanted_for(const Question& question,
                                          const scenario::Scenario& scenario, double share) {
  std::vector<sweep::WantedRate> wanted;
  for (const scenario::Target& target : question.targets) {
    if (!target.is_rate()) continue;
    const double limit = target.most * monthly_per(target, watched_in_all(scenario)) * share;
    wanted.push_back({target.state, rare::Precision::side_unseen, limit, false});
  }
  return wanted;
}

bool knows_times(const std::vector<sweep::SettingRows>& settings, const Question& question,
                 bool side_only) {
  constexpr double kPrecise = 0.97, kFar = 1.1;
  for (const sweep::SettingRows& rows : settings) {
    for (std::size_t t = 0; t < question.targets.size(); ++t) {
      if (question.targets[t].is_rate()) continue;
      const auto [mean, lo, hi] = judge(rows, question, t).measured;
      const double limit = question.targets[t].most;
      if (!lo || !hi) return false;
      if (*lo < kPrecise * *hi && *lo <= kFar * limit && !(side_only && *hi < limit)) return false;
    }
  }
  return true;
}

sweep::Evaluated rerun(const sweep::World& whole, const Question& question, const Rerun& how,
                       sweep::Budget& budget, const sweep::Control& control) {
  const sweep::World world = with_few_nodes(whole, question);
  if (budget.is_spent() || count_ns(world) > budget::kRerunCountNs)
    return std::unexpected(sweep::Skipped::too_costly);
  const bool estimates = world.scenario.down_to && !how.rates.empty();
  if (estimates && !rare::obstacle_in(world.scenario).empty())
    return std::unexpected(sweep::Skipped::impossible);
  sweep::Want want{.times = question.limits_time(),
                   .one_offs = false,
                   .rates = estimates,
                   .groups = question.targets.empty() || !for_each_node(question).targets.empty(),
                   .states = how.rates,
                   .is_one_of_many = true,
                   .give_up_ns = how.give_up_ns,
                   .times_last = how.times != WhenTimed::first};
  want.knows_times = [&](const auto& settings) { return knows_times(settings, question, true); };
  if (estimates && !how.decides_close_rates)
    want.most_ns = kPlansForClearRates * estimate_ns(world, rare::Precision::side);
  if (how.times != WhenTimed::always) {
    want.is_settled = [&, on_rate = want.times_last](const auto& settings) {
      return std::ranges::all_of(
          settings, [&](const auto& rows) { return fails_a_limit(rows, question, on_rate); });
    };
  }
  return evaluate(world, std::move(want), budget, control.silent());
}

}  // namespace flatline::conclusion
