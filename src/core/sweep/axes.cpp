// Answers questions about a plan: what its axes set, and which world and values a cell has.
#include "sweep/axes.hpp"

#include <algorithm>
#include <utility>

#include "rare/scripted.hpp"
#include "scenario/connected.hpp"
#include "scenario/gray_failures.hpp"
#include "scenario/lost_majority.hpp"
#include "scenario/node_sample.hpp"
#include "sweep/planner.hpp"
#include "world/fault_list.hpp"
#include "world/link_rules.hpp"

namespace flatline::sweep {

namespace {}  // namespace

std::string PlacedAxis::name_in_cell() const {
  const auto into = scenario::pointer_into_way(axis.name);
  return into ? into->pointer : axis.name;
}

std::string PlacedAxis::key() const {
  return leaf_of(places.front());
}

bool PlacedAxis::sets(std::size_t detector, std::string_view name) const {
  return std::ranges::any_of(places, [&](const std::string& place) {
    return detector_of(place) == detector && leaf_of(place) == name;
  });
}

bool PlacedAxis::sets_in_pull(const std::string& name) const {
  return std::ranges::contains(places, "/watch/pull/" + name);
}

// A holder counts from its last granted request, or in client-go from the next one. Its successor
// serves no sooner than the ttl and the promotion after that grant.
bool has_two_holders(const scenario::Scenario& scenario) {
  const auto* lease = std::get_if<protocol::LeaseSettings>(&scenario.watch);
  if (lease == nullptr || lease->holders.size() < 2) return false;
  const bool is_plain = lease->product == protocol::LeaseSettings::Product::plain;
  return lease->holding() + (is_plain ? Duration{} : lease->pace()) > lease->ttl + lease->promotion;
}

Duration time_to_elect(const scenario::Scenario& scenario) {
  constexpr std::int64_t kRounds = 10;  // Votes may split several times.
  if (!scenario.team || !scenario.team->has_leader()) return {};
  Duration round = scenario.push.interval, promotion{};
  if (const auto* raft = std::get_if<protocol::RaftSettings>(&scenario.watch))
    round = raft->election_timeout_max.value_or(raft->election_timeout);
  if (const auto* lease = std::get_if<protocol::LeaseSettings>(&scenario.watch))
    promotion = lease->promotion;
  return std::min(std::min(round, kLongestTime / kRounds) * kRounds + promotion, kLongestTime / 4);
}

void PlanSummary::add(const scenario::Scenario& world, std::size_t first_cell) {
  if (has_two_holders(world)) two_holders.insert(static_cast<std::int64_t>(first_cell));
  if (!scenario::lost_majority(world).empty())
    lost_majority.insert(static_cast<std::int64_t>(first_cell));
  const world::Model& model = world.world;
  const auto* pull = std::get_if<protocol::PullSettings>(&world.watch);
  const bool is_all_tcp = scenario::is_connected({world.push.to, world.push.from}, model);
  has_one_offs = has_one_offs || rare::has_one_offs(world);
  has_roles = has_roles || world.team || world.push.gossips;
  has_tcp = has_tcp || world::has_tcp(model);
  has_udp = has_udp || !is_all_tcp;
  for (const auto& fault : list_of(model.faults))
    strikes_leader = strikes_leader || fault.names_leader();
  loses_or_cuts = loses_or_cuts || world::loses_or_cuts(model);
  if (scenario::has_gray_failures(world))
    (scenario::misses_gray_failures(world) ? misses_gray_failures : detects_gray_failures) = true;
  has_only_pings = has_only_pings && pull != nullptr && pull->fall == 1;
  has_only_connections =
      has_only_connections && pull != nullptr && is_all_tcp && !pull->asks.connects_anew();
  const scenario::NodeSample* sample = world.node_sample.get();
  std::uint64_t size = 0;
  for (const world::NodeGroup& group : sample != nullptr ? sample->groups : model.cluster.groups())
    size += group.count;
  nodes.insert(size);
  samples.emplace(world.push.from.size(),
                  sample != nullptr ? sample->watched : world.push.from.size());
}

bool has_searched_axis(const std::vector<std::string>& chosen) {
  return std::ranges::any_of(chosen, [](const auto& part) { return part.starts_with("/sweep/"); });
}

const std::vector<PlacedAxis>& axes_of(const Plan& plan) {
  static const std::vector<PlacedAxis> kNone;
  return plan.planner ? plan.planner->axes() : kNone;
}

const PlanSummary& summary_of(const Plan& plan) {
  static const PlanSummary kNone;
  return plan.planner ? plan.planner->summary() : kNone;
}

const WorldOutline& outline_of_cell(const Plan& plan, std::size_t cell) {
  return *std::partition_point(
      plan.worlds.begin(), plan.worlds.end(),
      [&](const WorldOutline& one) { return one.first_cell + one.cells <= cell; });
}

std::vector<Assignment> assignments_of(const Plan& plan, std::size_t cell) {
  if (!plan.planner) return {};
  return plan.planner->assignments(outline_of_cell(plan, cell), cell);
}

World world_of_cell(const Plan& plan, std::size_t cell) {
  return world_of_cells(plan, {cell});
}

World world_of_cells(const Plan& plan, const std::vector<std::size_t>& cells) {
  World world = plan.how(plan, outline_of_cell(plan, cells.front()));
  const std::vector<Cell> all = std::exchange(world.cells, {});
  for (const std::size_t cell : cells) world.cells.push_back(all[cell - world.first_cell]);
  take_values_of(world.cells.front(), plan, world);
  return world;
}

void take_values_of(const Cell& cell, const Plan& plan, World& world) {
  if (cell.values.empty() || cell.values == world.values) return;
  scenario::Scenario own = plan.planner->scenario_with(world.values = cell.values);
  own.down_to = world.scenario.down_to;
  own.duration = world.scenario.duration;
  world.scenario = std::move(own);
}

Plan without_shared_counts(Plan plan) {
  const auto counts = [](const PlacedAxis& axis) {
    return axis.sets_in_pull("fall") || axis.sets_in_pull("rise");
  };
  if (std::ranges::none_of(axes_of(plan), counts)) return plan;
  Plan apart = plan.planner->plan_without_shared_counts();
  for (WorldOutline& world : apart.worlds)
    world.estimate_ns = outline_of_cell(plan, world.first_cell).estimate_ns;
  plan.worlds = std::move(apart.worlds);
  plan.how = std::move(apart.how);
  plan.planner = std::move(apart.planner);
  return plan;
}

std::vector<sim::JudgedSetting> settings_in(const std::vector<Cell>& cells) {
  std::vector<sim::JudgedSetting> settings;
  settings.reserve(cells.size());
  for (const Cell& cell : cells) settings.push_back(cell.judged);
  return settings;
}

std::string where_of(const Plan& plan) {
  return plan.planner ? plan.planner->where_text() : "";
}

Written written_of(const Plan& plan) {
  return plan.planner->written();
}

std::optional<protocol::PullSettings> only_pull(const Plan& plan) {
  for (const PlacedAxis& axis : axes_of(plan)) {
    const std::string& place = axis.places.front();
    if (axis.axis.values.size() > 1 && (place == "/watch" || place == "/watch/pull"))
      return std::nullopt;
  }
  const World first = plan.world(0);
  const auto* pull = std::get_if<protocol::PullSettings>(&first.scenario.watch);
  return pull == nullptr ? std::nullopt : std::optional(*pull);
}

bool is_counter_idle(const Plan& plan) {
  for (const PlacedAxis& axis : axes_of(plan)) {
    if (axis.sets_in_pull("timeout") || axis.sets_in_pull("fall") || axis.sets_in_pull("rise"))
      return false;
  }
  const std::optional<protocol::PullSettings> pull = only_pull(plan);
  const protocol::PullSettings usual;
  return pull && pull->fall == usual.fall && pull->rise == usual.rise &&
         std::ranges::any_of(
             plan.judges, [](const scenario::DetectorEntry& judge) { return !judge.by_protocol; });
}

}  // namespace flatline::sweep
