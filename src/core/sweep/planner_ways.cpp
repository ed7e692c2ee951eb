// Plans the entries of a list in "watch".
#include <utility>
#include <variant>

#include "base/words.hpp"
#include "scenario/resolve.hpp"
#include "sweep/planner.hpp"

namespace flatline::sweep {

using scenario::Scenario;

namespace {

std::vector<NodeId> watched_nodes(const Scenario& world) {
  if (const auto* lease = std::get_if<protocol::LeaseSettings>(&world.watch)) return lease->holders;
  if (world.team && !world.team->watched.empty()) return world.team->watched;
  std::vector<NodeId> out;
  for (std::size_t i = 0; i < world.push.from.size(); ++i) {
    if (!world.push.monitors_of(i).empty()) out.push_back(world.push.from[i]);
  }
  return out;
}

}  // namespace

void Planner::add_entry(const Scenario& world, std::size_t first_cell) {
  results::WatchEntries& entries = summary_.entries;
  const std::vector<NodeId> nodes = watched_nodes(world);
  const scenario::Node written = scenario::nodes_node(world.world.cluster, nodes);
  std::vector<std::string> names;
  names.reserve(written.members.size());
  for (const scenario::Member& one : written.members) names.push_back(one.value.text);
  if (names.size() > 3) names = {names[0], names[1], "others"};
  results::WatchEntry entry{static_cast<std::int64_t>(first_cell),
                            "group " + (names.empty() ? written.text : joined(names, " and ")),
                            {},
                            world.detectors.size() == 1};
  for (const NodeId node : nodes) entry.nodes.insert(world.world.cluster.name(node));
  const std::size_t before = watched_by_entries_.size();
  watched_by_entries_.insert_range(entry.nodes);
  entries.is_system = (entries.all.size() == 1 || entries.is_system) &&
                      watched_by_entries_.size() == before + entry.nodes.size();
  entries.all.push_back(std::move(entry));
}

Result<World> Planner::read_for_planning(const Choice& choice) const {
  if (!ways_) return read(choice);
  Result<World> world = read(choice, ways_->for_way(way_of(choice)));
  if (world) return world;
  return read(choice);  // Its problems speak of the cluster as the file has it.
}

}  // namespace flatline::sweep
