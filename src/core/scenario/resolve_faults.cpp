// Faults, back to JSON.

#include "scenario/resolve.hpp"
#include "scenario/shapes_faults.hpp"
#include "world/fault_list.hpp"

namespace flatline::scenario {
namespace {

/// The names that a stream carries: "worker/0,worker/1". They must stay as written, or the stream
/// would change.
Node written_node(std::string_view names) {
  std::vector<Node> list;
  while (true) {
    const auto comma = names.find(',');
    list.push_back(text_node(names.substr(0, comma)));
    if (comma == std::string_view::npos) break;
    names.remove_prefix(comma + 1);
  }
  return list.size() == 1 ? list.front() : list_node(std::move(list));
}

/// What stands between "kind/" and "#n".
std::string_view inside_stream(std::string_view stream) {
  const auto slash = stream.find('/');
  return stream.substr(slash + 1, stream.rfind('#') - slash - 1);
}

Node struck_node(const world::FaultTarget& target) {
  return one(target.places.empty() ? "nodes" : "places",
             written_node(inside_stream(target.stream)));
}

/// The two sides that a stream's name carries, with this mark between them.
Node sides_node(std::string_view stream, char mark, std::string_view first,
                std::string_view second) {
  const std::string_view sides = inside_stream(stream);
  const auto at = sides.find(mark);
  Node node = one(first, written_node(sides.substr(0, at)));
  return add(node, second, written_node(sides.substr(at + 1)));
}

/// A fault without a length has none that is written.
void add_strikes(Node& node, const world::Strikes& strikes, bool has_length = true) {
  const world::Variation& variation = strikes.variation;
  if (strikes.at) {
    add(node, "at", duration_node(*strikes.at));
    if (strikes.repeat.every.ns > 0) add(node, "every", duration_node(strikes.repeat.every));
    if (strikes.repeat.every.ns > 0 && strikes.repeat.times > 0)
      add(node, "times", count_node(strikes.repeat.times));
  } else if (variation.between) {
    add(node, "time_between", law_node(*variation.between));
  } else {
    add(node, "mean_time_between", duration_node(strikes.mean_time_between));
    if (variation.diurnal) add(node, "diurnal", node_of({}, {}, *variation.diurnal));
    if (variation.bursty) add(node, "bursty", node_of({}, {}, *variation.bursty));
  }
  if (has_length) add(node, "length", law_node(strikes.length));
}

class FaultWriter {
 public:
  explicit FaultWriter(const world::Cluster& cluster) : cluster_(cluster) {}

  void add_crashes(const world::Faults& faults) {
    for (const auto& crash : faults.scheduled_crashes) {
      Node node =
          one("node", text_node(crash.leader == Side::a ? "leader" : cluster_.name(crash.node)));
      add_strikes(node, {crash.at, crash.repeat, {}, {}, {}}, false);
      if (crash.recover_after) add(node, "recover_after", duration_node(*crash.recover_after));
      if (crash.slow_start.ns > 0) add(node, "slow_start", duration_node(crash.slow_start));
      if (crash.closes) add(node, "notice", node_of({}, kNotice, true));
      put("crash", std::move(node));
    }
    for (const auto& crashes : faults.random_crashes) {
      Node node = struck_node(crashes.target);
      add_strikes(node, {{}, {}, crashes.mean_time_between, crashes.variation, {}}, false);
      add(node, "down", law_node(crashes.down));
      if (crashes.slow_start) add(node, "slow_start", law_node(*crashes.slow_start));
      if (crashes.closes) add(node, "notice", node_of({}, kNotice, true));
      if (crashes.is_timing_only) add(node, "timing_only", boolean_node(true));
      put("crash", std::move(node));
    }
  }

  void add_stalls(const world::Faults& faults) {
    for (const auto& stall : faults.scheduled_stalls) {
      Node node = stall.whole_host ? one("places", text_node(place_of(stall.nodes)))
                                   : one("nodes", victims(stall.nodes, stall.leader == Side::a));
      add_strikes(node, {stall.at, stall.repeat, {}, {}, world::lengths_of(stall)});
      put("stall", add(node, "on_wake", node_of({}, kOnWake, stall.on_wake)));
    }
    for (const auto& stalls : faults.random_stalls) {
      Node node = struck_node(stalls.target);
      add_strikes(node, {{}, {}, stalls.mean_time_between, stalls.variation, stalls.length});
      put("stall", add(node, "on_wake", node_of({}, kOnWake, stalls.on_wake)));
    }
  }

  void add_partitions(const world::Faults& faults) {
    for (const auto& cut : faults.scheduled_partitions) {
      const auto side = [&](Side which, const std::vector<NodeId>& nodes) {
        return cut.sides.others == which ? text_node("others")
                                         : victims(nodes, cut.sides.leader == which);
      };
      Node node = one("a", side(Side::a, cut.sides.a));
      add(node, "b", side(Side::b, cut.sides.b));
      add_strikes(node, {cut.at, cut.repeat, {}, {}, world::lengths_of(cut)});
      put("partition", add(node, "direction", node_of({}, kDirection, cut.sides.direction)));
    }
    for (const auto& cuts : faults.random_partitions) {
      Node node = sides_node(cuts.stream, '|', "a", "b");
      add_strikes(node, {{}, {}, cuts.mean_time_between, cuts.variation, cuts.length});
      if (cuts.each) add(node, "each", boolean_node(true));
      put("partition", add(node, "direction", node_of({}, kDirection, cuts.sides.direction)));
    }
  }

  void add_others(const world::Faults& faults) {
    const auto add_ways = [&](const auto& shape, const auto& kind) {
      for (const auto& fault : kind) {
        Node node = sides_node(fault.stream, '>', "from", "to");
        add(node, "both_ways", boolean_node(fault.sides.direction == world::Direction::both));
        put_rest(shape, fault, std::move(node));
      }
    };
    const auto add_struck = [&](const auto& shape, const auto& kind) {
      for (const auto& fault : kind) put_rest(shape, fault, struck_node(fault.target));
    };
    static_assert(std::tuple_size_v<decltype(kFaults)> == 8, "write each kind, in list_of's order");
    add_ways(kHoldUp, faults.hold_ups);
    add_ways(kRouteChange, faults.route_changes);
    add_struck(kOverload, faults.overloads);
    add_struck(kGrayFailure, faults.gray_failures);
    for (const auto& step : faults.clock_steps) {
      Node node = struck_node(step.target);
      add_strikes(node, step.strikes, false);
      const bool is_back = step.by.ns < 0;
      add(node, is_back ? "back" : "forward", duration_node(is_back ? -step.by : step.by));
      put("clock_step", std::move(node));
    }
  }

  Node take() { return std::move(list_); }

 private:
  using Side = world::Side;

  [[nodiscard]] Node victims(const std::vector<NodeId>& nodes, bool names_leader) const {
    if (!names_leader) return nodes_node(cluster_, nodes);
    if (nodes.size() == 1) return text_node("leader");
    Node list = nodes_node(cluster_, {nodes.begin(), nodes.end() - 1});
    if (list.kind != Kind::list) list = list_node({list});
    return add(list, "", text_node("leader"));
  }

  void put(std::string_view kind, Node node) { add(list_, "", one(kind, std::move(node))); }

  /// When it strikes, and the rows of its own.
  void put_rest(const auto& shape, const auto& fault, Node node) {
    add_strikes(node, fault.strikes);
    write_rows({}, shape, fault, node);
    put(shape.heading.name, std::move(node));
  }

  /// A place of these nodes. A stall of a whole host strikes one.
  [[nodiscard]] std::string_view place_of(const std::vector<NodeId>& nodes) const {
    for (const auto& place : cluster_.places()) {
      if (place.nodes == nodes) return place.name;
    }
    return {};
  }

  const world::Cluster& cluster_;
  Node list_ = list_node();
};

}  // namespace

Node faults_node(const world::Model& world) {
  FaultWriter writer(world.cluster);
  writer.add_crashes(world.faults);
  writer.add_stalls(world.faults);
  writer.add_partitions(world.faults);
  writer.add_others(world.faults);
  return writer.take();
}

}  // namespace flatline::scenario
