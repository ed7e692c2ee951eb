// The estimate of all nodes mostly tells which group is the worst, and how bad it is. A group that
// it leaves open is counted and estimated alone. No group can have more false alarms than all nodes
// together. That bound spares most large groups their simulation, and is all that is known of a
// group that cannot be simulated alone.
#include "sweep/groups.hpp"

#include <algorithm>
#include <cmath>
#include <functional>
#include <map>
#include <ranges>

#include "base/budgets.hpp"
#include "base/text.hpp"
#include "base/words.hpp"
#include "detect/program.hpp"
#include "rare/node_kinds.hpp"
#include "rare/one_offs.hpp"
#include "rare/scripted.hpp"
#include "rare/senders.hpp"
#include "rare/teams/team_estimate.hpp"
#include "scenario/node_sample.hpp"
#include "sweep/evaluate.hpp"
#include "sweep/work_size.hpp"
#include "world/link_rules.hpp"

namespace flatline::sweep {
namespace {

// Each group needs an estimate of its own. More than these get it only if the work suffices.
constexpr std::size_t kMostGroups = 12;

// What the nodes add to the average of a row of nodes, and to that of a row of pairs.
struct Weight {
  double nodes = 0, pairs = 0;
};

std::vector<Weight> weights_by_node(const scenario::Scenario& scenario) {
  std::vector<Weight> out(scenario.world.cluster.size());
  for (std::size_t s = 0; s < scenario.push.from.size(); ++s) {
    const double own = weight_of(scenario, scenario.push.from[s]);
    const auto monitors = scenario.team ? 1 : scenario.push.monitors_of(s).size();
    out[scenario.push.from[s].value] = {own, own * static_cast<double>(monitors)};
  }
  return out;
}

struct Group {
  std::vector<NodeId> nodes;
  Weight share;
  std::vector<qos::Estimate> known = {};  // By row of a tally, from the estimate of all nodes.
};

std::vector<Group> groups_by_size(const scenario::Scenario& scenario) {
  const std::vector<Weight> weights = weights_by_node(scenario);
  std::vector<Group> groups;
  Weight all;
  for (std::vector<NodeId>& nodes : unlike_groups(scenario)) {
    Weight own;
    for (const NodeId node : nodes)
      own = {own.nodes + weights[node.value].nodes, own.pairs + weights[node.value].pairs};
    all = {all.nodes + own.nodes, all.pairs + own.pairs};
    groups.push_back({std::move(nodes), own});
  }
  for (Group& group : groups)
    group.share = {group.share.nodes / all.nodes, group.share.pairs / all.pairs};
  std::ranges::stable_sort(groups, {}, [](const Group& group) { return group.share.nodes; });
  return groups;
}

// The world in which only these nodes are watched. One machine counts it, also after many have
// shared the whole, so it may be shorter.
World world_of_group(World world, const Group& group, double most_count_ns) {
  watch_only(world.scenario, group.nodes);
  // Most of the count of a mesh would be the warm-up of detectors, and the estimate tells more.
  if (world.scenario.down_to && !rare::is_coupled(world.scenario) &&
      sim::has_several_monitors(world.scenario.push) && world.warm_up > world.scenario.duration)
    rare::sample_senders(world.scenario, 0);
  const double part = std::min(1.0, most_count_ns / count_ns(world));
  Duration& duration = world.scenario.duration;
  if (part < 1) duration.ns = std::llround(part * static_cast<double>(duration.ns));
  return world;
}

// Those that seem worst come first, because their rates spare the others a simulation.
std::vector<Group> groups_in_turn(const World& world, std::size_t tallied,
                                  const std::optional<Estimated>& estimated) {
  std::vector<Group> groups = groups_by_size(world.scenario);
  const auto rows = estimated ? judged_rows(world) : std::vector<sim::JudgedRow>();
  for (Group& group : groups) {
    group.known.resize(tallied);
    for (const sim::JudgedRow& row : rows)
      group.known[row.tallied] = estimated->of_nodes(row.tallied, group.nodes);
  }
  std::ranges::stable_sort(groups, std::greater(), [](const Group& group) {
    return std::ranges::max(group.known, {}, &qos::Estimate::mean).mean;
  });
  return groups;
}

// The false alarms of a group in one state.
struct OwnRate {
  std::string state = {};
  qos::Estimate monthly = {};
  bool is_vague = true;  // It is not measured, or only counted where that is not enough.
};

std::vector<OwnRate> rates_in(const SettingRows& rows, bool is_estimated) {
  std::vector<OwnRate> rates;
  for (const results::Row& row : rows) {
    const qos::Estimate monthly = row.measured(results::Measure::alarms_of_node);
    rates.push_back({.state = row.state,
                     .monthly = monthly,
                     .is_vague = (!is_estimated || row.is_counted) && !monthly.mean});
  }
  return rates;
}

// The group's rate for a row of the whole world. If its nodes have one monitor each, it has no rows
// of nodes. The last state of that monitor then stands for first, majority and all.
OwnRate rate_for(const World& whole, State state, const std::vector<OwnRate>& rates) {
  if (rates.empty()) return {};
  const protocol::PushSettings& push = whole.scenario.push;
  const bool means_first = push.any_monitor.value_or(false) && sim::has_several_monitors(push);
  const auto same = std::ranges::find(rates, name_of(state), &OwnRate::state);
  return same == rates.end() || means_first ? rates.back() : *same;
}

// A row's worst group so far, and the false alarms that the measured groups surely account for.
struct Search {
  WorstGroup worst;
  double accounted = 0;
  // The highest upper end among the groups with a figure, and among the others.
  double known_hi = 0, vague_hi = 0;

  [[nodiscard]] double bound(const qos::Estimate& average, double share) const {
    return (average.hi.value_or(HUGE_VAL) - accounted) / share;
  }
  // Whether a group with this bound and this figure needs a simulation of its own.
  [[nodiscard]] bool needs(double most, const qos::Estimate& known, const rare::RowGoal& goal,
                           double deepest) const {
    constexpr double kNearBound = 1.1, kOfCurve = 4;
    most = std::min(most, known.hi.value_or(HUGE_VAL));
    if (!goal.is_wanted || most <= std::max(kNearBound * worst.monthly.hi.value_or(0), deepest))
      return false;
    const std::optional<double> least = std::max(known.lo, worst.monthly.lo);
    if (goal.needs_only_side()) return !goal.knows_side({{}, least, most});
    if (goal.precision == rare::Precision::of_curve)
      return !known.hi || most > kOfCurve * least.value_or(0);
    return !known.hi || !rare::is_tight({{}, least, most}, deepest);
  }
  void add(const std::string& name, const OwnRate& own, double most, double share) {
    qos::Estimate& rate = worst.monthly;
    if (own.monthly.mean > rate.mean) {
      worst.name = name;
      rate.mean = own.monthly.mean;
    }
    rate.lo = std::max(rate.lo, own.monthly.lo);
    most = std::min(own.monthly.hi.value_or(HUGE_VAL), most);
    double& of_its_kind = own.is_vague ? vague_hi : known_hi;
    of_its_kind = std::max(of_its_kind, most);
    const double hi = std::max({rate.hi.value_or(0), rate.mean.value_or(0), most});
    if (rate.hi) rate.hi = std::isinf(hi) ? std::nullopt : std::optional(hi);
    accounted += share * own.monthly.lo.value_or(0);
  }
  // The rate so far may be just the average, so it cannot stand for a group that may be far worse.
  WorstGroup result(double negligible) && {
    constexpr double kFarWorse = 1.5;
    if (worst.monthly.mean && worst.monthly.hi &&
        vague_hi > std::max(kFarWorse * known_hi, negligible))
      return {"", {{}, worst.monthly.lo, worst.monthly.hi}};
    return std::move(worst);
  }
};

// Whether the work suffices for an estimate of each group.
bool can_estimate_each(const World& world, const std::vector<Group>& groups, double most_ns) {
  if (!world.scenario.down_to || groups.size() <= kMostGroups) return true;
  World one = world;
  watch_only(one.scenario, groups.front().nodes);
  return static_cast<double>(groups.size()) * estimate_ns(one) <= most_ns;
}

// The group's share of what the row's rate is averaged over: pairs, or nodes.
double share_in(const Group& group, const sim::JudgedRow& row) {
  const bool is_of_pairs = row.state == State::suspected || row.state == State::dead;
  return is_of_pairs ? group.share.pairs : group.share.nodes;
}

}  // namespace

std::vector<std::vector<NodeId>> unlike_groups(const scenario::Scenario& scenario) {
  std::vector<std::vector<NodeId>> groups = rare::kinds_of_watched(rare::recurring_part(scenario));
  if (groups.size() < 2) groups.clear();
  return groups;
}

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
    const auto others = static_cast<std::size_t>(std::llround(count_in_fleet(scenario, part))) - 1;
    const std::size_t size = cluster.find(group).size();
    names.push_back(part.size() == size || others + 1 == size
                        ? group
                        : cluster.name(part.front()) +
                              (others > 0 ? " with " + std::to_string(others) +
                                                (others == 1 ? " other" : " others")
                                          : ""));
  }
  return names;
}

std::string name_of_group(const std::vector<std::string>& names) {
  constexpr std::size_t kMostNames = 3;
  return names.size() <= kMostNames
             ? joined(names, " and ")
             : names.front() + " and " + std::to_string(names.size() - 1) + " others";
}

std::string obstacle_to_groups(const scenario::Scenario& scenario) {
  const std::size_t groups = unlike_groups(scenario).size();
  if (groups > 0 && world::has_shared_queue(scenario.world))
    return "the nodes differ, and fill one queue";
  if (groups > kMostGroups)
    return "more than " + std::to_string(kMostGroups) + " groups of nodes differ";
  return "";
}

std::optional<std::vector<WorstGroup>> worst_groups(const World& world,
                                                    const std::vector<qos::Estimate>& averages,
                                                    const std::optional<Estimated>& estimated,
                                                    const std::vector<WantedRate>& wanted,
                                                    double most_ns, Budget& budget,
                                                    const Control& control) {
  const scenario::Scenario& scenario = world.scenario;
  const std::vector<Group> groups = groups_in_turn(world, averages.size(), estimated);
  const auto count = static_cast<double>(groups.size());
  const bool are_many = groups.size() > kMostGroups;
  const bool is_estimated = can_estimate_each(world, groups, most_ns);
  // The others would be missing from a shared queue, and a team runs whole for each group.
  const bool is_team = scenario.team || scenario.push.gossips;
  const bool can_be_alone = !world::has_shared_queue(scenario.world) &&
                            !(are_many && is_team && !(is_estimated && scenario.down_to));
  const double deepest = scenario.down_to ? scenario::parse_down_to(*scenario.down_to).value() : 0;
  const std::vector<sim::JudgedRow> rows = judged_rows(world);
  std::vector<Search> found(averages.size());
  for (std::size_t row = 0; row < found.size(); ++row)
    found[row] = {.worst = {"", averages[row]}, .known_hi = averages[row].hi.value_or(0)};

  World common = world;
  common.cells.clear();
  if (!is_estimated) common.scenario.down_to.reset();
  const bool has_own_links = are_many && !is_team;
  if (has_own_links) common.scenario.world.links.clear();
  for (std::size_t g = 0; g < groups.size(); ++g) {
    std::vector<bool> is_open(world.cells.size());
    for (const sim::JudgedRow& row : rows) {
      const Search& own = found[row.tallied];
      const qos::Estimate& known = groups[g].known[row.tallied];
      if (can_be_alone && !detect::is_program(*world.cells[row.setting].judged.info) &&
          (is_estimated || !known.hi) &&
          own.needs(own.bound(averages[row.tallied], share_in(groups[g], row)), known,
                    estimated ? estimated->goal(row.tallied) : rare::RowGoal{}, deepest))
        is_open[row.setting] = true;
    }
    World alone = common;
    std::vector<std::size_t> settings;  // of the whole world, for each of its own
    for (std::size_t c = 0; c < is_open.size(); ++c) {
      if (!is_open[c]) continue;
      alone.cells.push_back(world.cells[c]);
      settings.push_back(c);
    }
    std::vector<std::vector<OwnRate>> rates(world.cells.size());
    if (!alone.cells.empty()) {
      if (has_own_links) alone.scenario.world.links = links_of(scenario.world, groups[g].nodes);
      alone = world_of_group(std::move(alone), groups[g], budget::kGroupCountsNs / count);
      const Want want{.trust = false,
                      .times = false,
                      .one_offs = false,
                      .groups = false,
                      .states = wanted,
                      .most_ns = most_ns / count,
                      .give_up_ns = budget.left_ns() - count_ns(alone)};
      const Evaluated own =
          evaluate(alone, want, budget, control.part(static_cast<double>(g) / count, 1 / count));
      if (!own) return std::nullopt;
      for (const auto& [setting, states] : std::views::zip(settings, *own))
        rates[setting] = rates_in(states, is_estimated);
    }
    const std::string name = name_of_group(names_of_group(scenario, groups[g].nodes));
    for (const sim::JudgedRow& row : rows) {
      Search& own = found[row.tallied];
      const double share = share_in(groups[g], row);
      const qos::Estimate& known = groups[g].known[row.tallied];
      const OwnRate alone_found = rate_for(world, row.state, rates[row.setting]);
      own.add(name, alone_found.is_vague && known.hi ? OwnRate{"", known, false} : alone_found,
              own.bound(averages[row.tallied], share), share);
    }
  }
  std::vector<WorstGroup> out;
  out.reserve(found.size());
  for (Search& one : found) out.push_back(std::move(one).result(deepest));
  return out;
}

}  // namespace flatline::sweep
