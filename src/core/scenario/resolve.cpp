#include "scenario/resolve.hpp"

#include <algorithm>

#include "scenario/shapes_scenario.hpp"
#include "scenario/target_period.hpp"
#include "scenario/watch.hpp"

namespace flatline::scenario {

using random::Family;

namespace {

Node family_node(const Distribution& law) {
  if (law.family == Family::empirical) return text_node(law.file);
  if (law.family == Family::uniform)
    return list_node({duration_node(law.value), duration_node(law.second)});
  Node node = list_node();
  for (const Distribution::Component& component : law.mixture) {
    Node entry = object_of({}, kShape<Distribution::Component>, component);
    add(node, "", add(entry, "of", law_node(component.of)));
  }
  const auto write = [&](const auto& known) {
    if (known.family == law.family) node = object_of({}, known.shape, law);
  };
  std::apply([&](const auto&... known) { (write(known), ...); }, kLaws);
  return node;
}

}  // namespace

Node law_node(const Distribution& law) {
  if (law.family == Family::constant) return duration_node(law.value + law.plus);
  Node node = one(random::name_of(law.family), family_node(law));
  if (law.plus.ns != 0) add(node, "plus", duration_node(law.plus));
  return node;
}

Node nodes_node(const world::Cluster& cluster, const std::vector<NodeId>& nodes) {
  std::vector<Node> names;
  for (std::size_t i = 0; i < nodes.size();) {
    std::string name = cluster.name(nodes[i]);
    const std::string group = name.substr(0, name.find('/'));
    const bool is_first = name == group + "/0";
    const auto members = is_first ? cluster.find(group) : std::vector<NodeId>{};
    const bool whole =
        is_first && nodes.size() - i >= members.size() &&
        std::equal(members.begin(), members.end(), nodes.begin() + static_cast<std::ptrdiff_t>(i));
    names.push_back(text_node(whole ? group : name));
    i += whole ? members.size() : 1;
  }
  return names.size() == 1 ? names.front() : list_node(std::move(names));
}

Node bursts_node(const world::GilbertElliott& bursts) {
  return bursts.laws ? one("alternating", object_of({}, kAlternating, bursts))
                     : one("gilbert_elliott", object_of({}, kGilbertElliott, bursts));
}

Node node_of(const Writer&, const KeyInfo&, const world::Loss& value) {
  return value.bursts ? bursts_node(*value.bursts) : number_node(value.probability);
}

Node node_of(const Writer&, const KeyInfo&, const std::vector<Target>& targets) {
  Node node = list_node();
  for (const Target& target : targets) add(node, "", text_node(text_as_typed(target)));
  return node;
}

namespace {

/// "rack/0", "rack/1" ... are written as they were shared out, others as lists.
Node places_node(const world::Cluster& cluster) {
  Node node = object_node();
  const auto& places = cluster.places();
  for (std::size_t i = 0; i < places.size();) {
    const std::string name = places[i].name.substr(0, places[i].name.find('/'));
    if (name == places[i].name) {
      add(node, name, nodes_node(cluster, places[i++].nodes));
      continue;
    }
    const auto size = static_cast<std::int64_t>(places[i].nodes.size());
    std::vector<NodeId> all;
    for (; i < places.size() && places[i].name.starts_with(name + "/"); ++i) {
      all.insert(all.end(), places[i].nodes.begin(), places[i].nodes.end());
    }
    Node shares = object_node();
    add(shares, "of", nodes_node(cluster, all));
    add(node, name, add(shares, "size", count_node(size)));
  }
  return node;
}

/// The file of round trips, or the round trips themselves.
Node round_trips_node(const ZoneSource& source, const world::Zones& zones) {
  if (!source.round_trips.empty()) return text_node(source.round_trips);
  Node rows = list_node();
  for (std::size_t from = 0; from < zones.count; ++from) {
    Node row = list_node();
    for (std::size_t to = 0; to < zones.count; ++to) {
      const Duration way = zones.one_way[from * zones.count + to];
      add(row, "", way == world::Zones::kNotMeasured ? Node() : duration_node(way * 2));
    }
    add(rows, "", std::move(row));
  }
  return rows;
}

Node zones_node(const ZoneSource& source, const world::Zones& zones) {
  Node node = object_of({}, kShape<ZoneSource>, source);
  node.members.insert(node.members.begin(), {"round_trips", 0, round_trips_node(source, zones)});
  const bool is_named = !source.names.empty();
  Node names = list_node();
  for (const std::string& name : is_named ? source.names : source.of) {
    add(names, "", text_node(name));
  }
  add(node, is_named ? "names" : "of", std::move(names));
  if (zones.jitter) add(node, "jitter", law_node(*zones.jitter));
  return node;
}

Node value_node(const detect::Value& value) {
  return std::visit([](const auto& any) { return node_of({}, {}, any); }, value);
}

Node detectors_node(const Scenario& scenario) {
  Node list = list_node();
  std::vector<DetectorEntry> named = scenario.detectors;
  named.insert(named.end(), scenario.idle_detectors.begin(), scenario.idle_detectors.end());
  for (const DetectorEntry& entry : named) {
    if (entry.by_protocol) continue;
    Node parameters = object_node();
    for (std::size_t i = 0; i < entry.setting.size(); ++i) {
      if (entry.setting[i])
        add(parameters, entry.info->parameters[i].name, value_node(*entry.setting[i]));
    }
    Node node = one(entry.info->name, std::move(parameters));
    write_rows({}, kShape<DetectorEntry>, entry, node);
    add(list, "", std::move(node));
  }
  return list;
}

Node sweep_node(const Sweep& sweep) {
  Node node = object_node();
  for (const Axis& axis : sweep.axes) {
    Node values = list_node();
    for (const std::string& value : axis.values) add(values, "", setting_node(value));
    add(node, axis.name, std::move(values));
  }
  if (!sweep.where.empty()) add(node, "where", text_node(sweep.where));
  return node;
}

bool names_file(std::string_view key) {
  return key == "empirical" || key == "round_trips";
}

using Rename = std::function<std::string(const std::string&)>;

void rename_files(Node& node, const Rename& name) {
  for (Member& member : node.members) {
    if (names_file(member.name) && member.value.kind == Kind::text) {
      member.value.text = name(member.value.text);
    } else {
      rename_files(member.value, name);
    }
  }
}

/// The settings of an object by their names, nodes left out.
void tell_settings(const Node& node, std::string_view shape, std::string& out) {
  for (const Member& member : node.members) {
    const Node& value = member.value;
    const Key* key = find_key(shape, member.name);
    if (key == nullptr || key->takes == Takes::nodes || value.kind == Kind::list) continue;
    if (value.kind == Kind::object) {
      tell_settings(value, key->shape, out);
    } else {
      out += " " + member.name + "=" + setting_of(value);
    }
  }
}

}  // namespace

std::string brief(const std::string& value) {
  const auto node = parse_node(value, "");
  if (!node || node.value().kind != Kind::object || node.value().members.size() != 1) return value;
  const Member& only = node.value().members.front();
  std::string out = only.name;
  tell_settings(only.value, only.name, out);
  return out;
}

std::string resolved_json(const Scenario& scenario) {
  const world::Model& world = scenario.world;
  const Writer writer{&world.cluster};
  Node root = object_of(writer, kScenario, scenario);
  // The digest of a plan covers this text with an empty name.
  if (scenario.name.empty()) root.members.insert(root.members.begin(), {"name", 0, text_node("")});
  Node nodes = object_node();
  for (const auto& group : world.cluster.groups()) {
    add(nodes, group.name, one("count", count_node(group.count)));
  }
  add(root, "nodes", std::move(nodes));
  add(root, "places", places_node(world.cluster));
  if (scenario.zones) add(root, "zones", zones_node(*scenario.zones, *world.zones));
  add(root, "clocks", node_of(writer, {}, world.clocks));
  add(root, "link", object_of(writer, kLink, world.default_link));
  add(root, "links", node_of(writer, {}, world.links));
  const bool is_push = std::holds_alternative<protocol::PushSettings>(scenario.watch);
  add(root, "watch", protocol_node(writer, is_push ? scenario.push : scenario.watch));
  add(root, "faults", faults_node(world));
  if (world.reconnect) add(root, "reconnect", node_of(writer, {}, *world.reconnect));
  if (Node detectors = detectors_node(scenario); !detectors.members.empty())
    add(root, "detectors", std::move(detectors));
  add(root, "sweep", sweep_node(scenario.sweep));
  if (scenario.node_sample) restore_fleet(root, *scenario.node_sample, world.cluster);
  return pretty(root);
}

std::string resolved_without_texts(Scenario scenario) {
  for (std::string* text : {&scenario.name, &scenario.why, &scenario.expect}) text->clear();
  scenario.targets.clear();
  scenario.headroom.reset();
  scenario.prefer.reset();
  scenario.costs.reset();
  scenario.has_current.reset();
  if (scenario.evidence) scenario.evidence->recording.clear();
  if (scenario.evidence) scenario.evidence->longest_silence.reset();
  return resolved_json(scenario);
}

std::string with_files_named(const std::string& resolved, const Rename& name) {
  Node root = parse_node(resolved, "").value();
  rename_files(root, name);
  // The values of an axis over such a key are names too.
  for (Member& axis : root.find("sweep")->members) {
    if (!names_file(std::string_view(axis.name).substr(axis.name.find_last_of("./") + 1))) continue;
    for (Member& value : axis.value.members) value.value.text = name(value.value.text);
  }
  return pretty(root);
}

std::string with_ways_listed(const std::string& resolved) {
  Node root = parse_node(resolved, "").value();
  std::vector<Member>& axes = root.find("sweep")->members;
  const auto ways = std::find_if(axes.begin(), axes.end(),
                                 [](const Member& axis) { return axis.name == "watch"; });
  *root.find("watch") = std::move(ways->value);
  axes.erase(ways);
  return pretty(root);
}

}  // namespace flatline::scenario
