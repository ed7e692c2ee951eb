// Groups the watched nodes by their links and faults, and simulates the choice for each group.
#include "conclusion/node_groups.hpp"

#include <algorithm>
#include <cmath>
#include <map>
#include <utility>

#include "conclusion/lot_judge.hpp"
#include "conclusion/rerun.hpp"
#include "flatline/rare/node_kinds.hpp"
#include "flatline/rare/one_offs.hpp"
#include "scenario/node_sample.hpp"
#include "sweep/never_trusted.hpp"
#include "world/link_rules.hpp"

namespace flatline::study {
namespace {

// A name for each group of the file that has some of these nodes: "eu", or "us/2 with 4 others".
std::vector<std::string> names_of_group(const scenario::Scenario& scenario,
                                        const std::vector<NodeId>& nodes) {
  const world::Cluster& cluster = scenario.world.cluster;
  std::map<std::string, std::vector<NodeId>> parts;
  for (const NodeId node : nodes) {
    const std::string name = cluster.name(node);
    parts[name.substr(0, name.find('/'))].push_back(node);
  }
  std::vector<std::string> names;
  for (const auto& [group, part] : parts) {
    const double in_fleet = count_in_fleet(scenario, part);
    const auto others = static_cast<std::uint64_t>(std::llround(in_fleet)) - 1;
    names.push_back(part.size() == cluster.find(group).size()
                        ? group
                        : cluster.name(part.front()) +
                              (others > 0 ? " with " + report::plural(others, "other") : ""));
  }
  return names;
}

bool has_more_alarms(const report::GroupRate& a, const report::GroupRate& b) {
  return std::pair(std::fmax(a.monthly.mean, 0), std::fmax(a.monthly.hi, 0)) >
         std::pair(std::fmax(b.monthly.mean, 0), std::fmax(b.monthly.hi, 0));
}

}  // namespace

std::vector<std::vector<NodeId>> unlike_groups(const scenario::Scenario& scenario) {
  std::vector<std::vector<NodeId>> groups = rare::kinds_of_watched(rare::steady_part(scenario));
  if (groups.size() < 2) groups.clear();
  return groups;
}

std::vector<std::string> never_trusted_names(const sweep::World& world, const std::string& state) {
  const std::vector<sim::JudgedRow> rows = sweep::judged_rows(world);
  const auto state_of = [](const sim::JudgedRow& row) { return name_of(row.state); };
  return names_of_group(
      world.scenario, sweep::never_trusted_in(world)[row_in_state(rows, state, state_of).tallied]);
}

bool are_pairs_independent(const scenario::Scenario& scenario) {
  return !scenario.team && !scenario.push.gossips && !world::has_shared_queue(scenario.world);
}

std::string obstacle_to_groups(const scenario::Scenario& scenario) {
  constexpr std::size_t kMostGroups = 12;  // Each group needs simulations of its own.
  const std::size_t groups = unlike_groups(scenario).size();
  if (groups > 0 && world::has_shared_queue(scenario.world))
    return "the nodes differ, and fill one queue";
  if (groups > kMostGroups)
    return "more than " + std::to_string(kMostGroups) + " groups of nodes differ";
  return "";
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
    if (!obstacle_to_groups(whole.scenario).empty()) return {};
    for (const std::vector<NodeId>& group : unlike_groups(whole.scenario)) {
      sweep::World world = whole;
      watch_only(world.scenario, group);
      prepare_rerun(world, judging);
      if (constexpr double kMostNs = 3e9; count_ns(world) > kMostNs) return {};
      const std::optional<RerunResult> found =
          rerun(world, {{state}}, effort, of_node, Times::always);
      if (!found) return {};
      const std::vector<report::Row>& rows = found->cells.front();
      report::GroupRate own{names_of_group(whole.scenario, group),
                            row_in_state(rows, state).of(report::Measure::alarms_of_node)};
      if (!own.monthly.has_mean() && !own.monthly.has_hi()) return {};
      if (!of_node.targets.empty()) {
        const TargetJudged worst = LotJudge(rows, of_node).worst({0, rows.size()});
        own.standing = worst.standing;
        own.is_too_slow = !of_node.targets[worst.target].is_rate();
      }
      auto known = std::ranges::find(out, own.names, &report::GroupRate::names);
      if (known == out.end()) known = out.insert(known, own);
      if (has_more_alarms(own, *known)) known->monthly = own.monthly;
      if (own.standing > known->standing) known->is_too_slow = own.is_too_slow;
      known->standing = std::max(known->standing, own.standing);
    }
  }
  std::stable_sort(out.begin(), out.end(), has_more_alarms);
  return out;
}

}  // namespace flatline::study
