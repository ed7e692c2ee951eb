// Groups the watched nodes by their links and faults, and simulates the choice for each group.
#include "conclusion/trials/node_groups.hpp"

#include <algorithm>
#include <cmath>
#include <utility>

#include "conclusion/trials/rerun.hpp"
#include "conclusion/verdict/judge.hpp"
#include "scenario/node_sample.hpp"
#include "sweep/never_trusted.hpp"

namespace flatline::conclusion {
namespace {

bool has_more_alarms(const GroupRate& a, const GroupRate& b) {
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

std::vector<GroupRate> group_rates(const std::vector<sweep::World>& worlds,
                                   const Question& question, const std::string& state,
                                   const std::string& judged, const sweep::Control& control) {
  const Question of_node = for_each_node(question);
  std::vector<GroupRate> out;
  for (const sweep::World& whole : worlds) {
    if (!sweep::obstacle_to_groups(whole.scenario).empty()) return {};
    for (const std::vector<NodeId>& group : unlike_groups(whole.scenario)) {
      sweep::World world = whole;
      watch_only(world.scenario, group);
      prepare_rerun(world, question);
      if (count_ns(with_few_nodes(world, question)) > budget::kGroupOfChoiceNs) return {};
      GroupRate own{sweep::names_of_group(whole.scenario, group), {}};
      Rerun how{.times = WhenTimed::always};
      if (sweep::name_of_group(own.names) != judged)
        how.rates = {{.state = state, .precision = rare::Precision::rough, .reads_others = false}};
      sweep::Budget unlimited;
      const sweep::Evaluated found = rerun(world, of_node, how, unlimited, control);
      if (!found) return {};
      const sweep::SettingRows& rows = found->front();
      own.monthly = row_in_state(rows, state).of(results::Measure::alarms_of_node);
      if (!how.rates.empty() && !own.monthly.has_mean() && !own.monthly.has_hi()) return {};
      for (std::size_t t = 0; t < of_node.targets.size(); ++t)
        own.is_too_slow |=
            !of_node.targets[t].is_rate() && judge(rows, of_node, t).verdict == Verdict::missed;
      auto known = std::ranges::find(out, own.names, &GroupRate::names);
      if (known == out.end()) known = out.insert(known, own);
      if (has_more_alarms(own, *known)) known->monthly = own.monthly;
      known->is_too_slow |= own.is_too_slow;
    }
  }
  std::stable_sort(out.begin(), out.end(), has_more_alarms);
  return out;
}

}  // namespace flatline::conclusion
