// Reads the nodes of a fault, and the words "leader" and "others" among them.
#include "scenario/read_victims.hpp"

#include <algorithm>
#include <set>

namespace flatline::scenario {
namespace {

// A group or a place of that name wins.
bool is_role(const Context& context, const Node& name, const char* role) {
  return name.kind == Kind::text && name.text == role && context.nodes().cluster.find(role).empty();
}

}  // namespace

NamedVictims read_victims(Fields& fault, std::string_view key, const Scenario& scenario) {
  Context& context = fault.context();
  const Spot spot = fault.get(key);
  NamedVictims out;
  if (!spot) return out;
  Node rest = *spot.node;
  const auto is_leader = [&](const Member& one) { return is_role(context, one.value, "leader"); };
  out.names_leader = rest.kind == Kind::list ? std::erase_if(rest.members, is_leader) > 0
                                             : is_role(context, rest, "leader");
  if (!out.names_leader || !rest.members.empty())
    out.nodes = context.nodes().at(context, {&rest, spot.pointer}).value_or(out.nodes);
  if (!out.names_leader) return out;
  const bool has_leader = scenario.team && scenario.team->has_leader();
  if (!has_leader && context.problems().empty()) {
    context.refuse(spot, "this way to watch has no leader",
                   "the name of a node; only raft, vrrp and lease know \"leader\"");
  } else if (!fault.has("at")) {
    context.refuse(spot, "only a fault at a set time can name the leader",
                   "\"at\", or a random fault of all members");
  }
  out.nodes.push_back(context.problems().empty() ? scenario.team->members.front() : NodeId{});
  return out;
}

world::PartitionSides read_sides(Fields& partition, const Scenario& scenario) {
  using world::Side;
  Context& context = partition.context();
  const world::Cluster& cluster = context.nodes().cluster;
  world::PartitionSides sides;
  std::set<NodeId> named;
  for (const auto& [key, side, nodes] :
       {std::tuple("a", Side::a, &sides.a), std::tuple("b", Side::b, &sides.b)}) {
    const Spot spot = partition.get(key);
    if (spot && sides.others == Side::none && is_role(context, *spot.node, "others")) {
      sides.others = side;
      continue;
    }
    const NamedVictims own = read_victims(partition, key, scenario);
    const auto end = own.nodes.end() - (own.names_leader ? 1 : 0);
    const auto common = std::find_if(own.nodes.begin(), end,
                                     [&](NodeId node) { return !named.insert(node).second; });
    if (common != end || (own.names_leader && sides.leader != Side::none)) {
      context.refuse(spot,
                     (common != end ? cluster.name(*common) : "the leader") + " is on both sides",
                     R"(sides without a common node, or "others" as one side)");
    }
    if (own.names_leader) sides.leader = side;
    *nodes = own.nodes;
  }
  if (sides.others == Side::none) return sides;
  std::vector<NodeId>& others = sides.others == Side::a ? sides.a : sides.b;
  // With `each`, the others of a node include the rest of its side, if these watch each other.
  const bool is_each = partition.value<bool>("each").value_or(false) && sides.others == Side::b;
  const auto is_named = [&](NodeId node) { return named.contains(node); };
  const bool includes_own =
      is_each && named.size() > 1 &&
      (named.size() == cluster.size() || std::ranges::any_of(scenario.push.to, is_named));
  for (std::uint32_t node = 0; node < cluster.size(); ++node) {
    if (includes_own || !is_named({node})) others.push_back({node});
  }
  if (others.empty() && context.problems().empty())
    context.refuse(partition.get(sides.others == Side::a ? "a" : "b"), "there are no other nodes",
                   "fewer nodes on the other side");
  return sides;
}

}  // namespace flatline::scenario
