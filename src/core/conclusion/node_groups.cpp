// Groups the watched nodes by their links and faults, and simulates the choice for each group.
#include "conclusion/node_groups.hpp"

#include <algorithm>
#include <cmath>
#include <utility>

#include "conclusion/lot_judge.hpp"
#include "conclusion/rerun.hpp"
#include "scenario/node_sample.hpp"
#include "sweep/never_trusted.hpp"
#include "world/link_rules.hpp"

namespace flatline::study {
namespace {

bool has_more_alarms(const report::GroupRate& a, const report::GroupRate& b) {
  return std::pair(std::fmax(a.monthly.mean, 0), std::fmax(a.monthly.hi, 0)) >
         std::pair(std::fmax(b.monthly.mean, 0), std::fmax(b.monthly.hi, 0));
}

}  // namespace

std::vector<std::string> never_trusted_names(const sweep::World& world, const std::string& state) {
  const std::vector<sim::JudgedRow> rows = sweep::judged_rows(world);
  const auto state_of = [](const sim::JudgedRow& row) { return name_of(row.state); };
  return sweep::names_of_group(
      world.scenario, sweep::never_trusted_in(world)[row_in_state(rows, state, state_of).tallied]);
}

bool are_pairs_independent(const scenario::Scenario& scenario) {
  return !scenario.team && !scenario.push.gossips && !world::has_shared_queue(scenario.world);
}

Judging for_each_node(Judging judging) {
  std::erase_if(judging.targets, [](const scenario::Target& one) { return one.of_cluster(); });
  return judging;
}

std::vector<report::GroupRate> group_rates(const std::vector<sweep::World>& worlds,
                                           const Judging& judging, const std::string& state,
                                           const Effort& effort) {
  const Judging of_node = for_each_node(judging);
  std::vector<report::GroupRate> out;
  for (const sweep::World& whole : worlds) {
    if (!sweep::obstacle_to_groups(whole.scenario).empty()) return {};
    for (const std::vector<NodeId>& group : unlike_groups(whole.scenario)) {
      sweep::World world = whole;
      watch_only(world.scenario, group);
      prepare_rerun(world, judging);
      if (constexpr double kMostNs = 3e9; count_ns(world) > kMostNs) return {};
      const std::optional<RerunResult> found =
          rerun(world, {{state}}, effort, of_node, WhenTimed::always);
      if (!found) return {};
      const std::vector<report::Row>& rows = found->cells.front();
      report::GroupRate own{sweep::names_of_group(whole.scenario, group),
                            row_in_state(rows, state).of(report::Measure::alarms_of_node)};
      if (!own.monthly.has_mean() && !own.monthly.has_hi()) return {};
      for (std::size_t t = 0; t < of_node.targets.size(); ++t)
        own.is_too_slow |=
            !of_node.targets[t].is_rate() &&
            LotJudge(rows, of_node).judge({0, rows.size()}, t).standing == Standing::missed;
      auto known = std::ranges::find(out, own.names, &report::GroupRate::names);
      if (known == out.end()) known = out.insert(known, own);
      if (has_more_alarms(own, *known)) known->monthly = own.monthly;
      known->is_too_slow |= own.is_too_slow;
    }
  }
  std::stable_sort(out.begin(), out.end(), has_more_alarms);
  return out;
}

}  // namespace flatline::study
