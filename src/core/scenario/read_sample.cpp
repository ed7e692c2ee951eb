// "sample_nodes": whether a sample can stand for the watched nodes, and what each of its nodes
// stands for.

#include <algorithm>
#include <memory>
#include <utility>

#include "scenario/node_sample.hpp"
#include "scenario/reader.hpp"
#include "world/link_rules.hpp"

namespace flatline::scenario {
namespace {

std::vector<bool> anonymous_nodes(const Thinning& thinning, const world::Cluster& cluster) {
  std::vector<bool> out(cluster.size());
  for (const ThinnedGroup& group : thinning.groups) {
    if (!group.is_sampled()) continue;
    std::int64_t index = 0;
    for (const NodeId node : cluster.find(group.name))
      out[node.value] = !group.named.contains(index++);
  }
  return out;
}

// The entries of "faults" that crash nodes at a set time.
std::vector<Spot> set_crashes_in(const Spot& root) {
  std::vector<Spot> out;
  const Spot faults = root.find("faults");
  for (std::size_t i = 0; faults && i < faults.node->members.size(); ++i) {
    const Spot crash = faults.at(i).find("crash");
    if (crash && crash.find("at")) out.push_back(faults.at(i));
  }
  return out;
}

// Why the watched nodes influence each other; empty if they do not.
std::string coupling_in(const Scenario& scenario, const Node& root) {
  const std::string protocol = protocol_of(root)->name;
  if (protocol != "push" && protocol != "pull") {
    return "with " + in_quotes(protocol) +
           " what happens to a node depends on how many others there are";
  }
  const world::Model& model = scenario.world;
  std::vector<bool> watches(model.cluster.size());
  for (const NodeId monitor : scenario.push.to) watches[monitor.value] = true;
  for (const NodeId node : scenario.push.from) {
    if (watches[node.value]) return model.cluster.name(node) + " is watched and is a monitor too";
  }
  if (world::has_shared_queue(model))
    return "links share a queue, which the messages of all nodes fill";
  return {};
}

// What tells the members of a sampled group apart; empty if nothing does.
std::string difference_in(Context& context, const Spot& root) {
  const Nodes& nodes = context.nodes();
  const std::vector<bool> is_anonymous = anonymous_nodes(context.thinning(), nodes.cluster);
  const auto reaches = [&](const Spot& names) {
    if (!names) return false;
    const std::vector<NodeId> all = nodes.at(context, names).value_or(std::vector<NodeId>());
    return std::any_of(all.begin(), all.end(), [&](NodeId one) { return is_anonymous[one.value]; });
  };
  const Spot places = root.find("places"), zones = root.find("zones");
  for (std::size_t i = 0; places && i < places.node->members.size(); ++i) {
    const std::string& name = places.node->members[i].name;
    const Spot place{&places.node->members[i].value, child(places.pointer, name)};
    if (reaches(place.find("of")))
      return "they are spread over the places " + in_quotes(name) + ", so they are not alike";
  }
  if (zones && reaches(zones.find("of"))) return "each has a zone of its own";
  const Spot clocks = root.find("clocks");
  for (std::size_t i = 0; clocks && i < clocks.node->members.size(); ++i) {
    if (clocks.at(i).find("drift_spread_ppm") && reaches(clocks.at(i).find("nodes")))
      return "\"drift_spread_ppm\" gives each a clock of its own for the whole run";
  }
  for (const Spot& entry : set_crashes_in(root)) {
    const Spot crash = entry.find("crash");
    if (crash && crash.find("stagger") && reaches(crash.find("nodes")))
      return "\"stagger\" gives each its own time to crash";
  }
  return {};
}

NodeSample sample_of(const Thinning& thinning, const world::Cluster& cluster) {
  NodeSample sample;
  sample.groups = cluster.groups();
  for (const ThinnedGroup& group : thinning.groups) {
    NodeSample::Stratum named{{}, group.named.size()};
    NodeSample::Stratum others{{}, static_cast<std::size_t>(group.unnamed())};
    std::int64_t index = 0;
    for (const NodeId node : cluster.find(group.name)) {
      if (group.named.contains(index++)) {
        named.nodes.push_back(node);
      } else if (std::ssize(others.nodes) < group.kept) {
        others.nodes.push_back(node);
      }
    }
    sample.add(std::move(others), thinning.is_even);
    sample.add(std::move(named), thinning.is_even);
    for (world::NodeGroup& whole : sample.groups) {
      if (whole.name == group.name) whole.count = static_cast<std::uint32_t>(group.written);
    }
  }
  sample.index_nodes(cluster.size());
  sample.is_anonymous = anonymous_nodes(thinning, cluster);
  return sample;
}

// The session has all files by now, so its copy reads none of them again.
std::function<Scenario()> reader_in_proportion(Context& context) {
  Session session = context.session();
  session.asked = nullptr;
  session.options.sweep = false;
  return [document = context.document(), session, thinning = context.thinning()] {
    Session own = session;
    return read_thinned(document, own, thinning.in_proportion()).value();
  };
}

}  // namespace

void read_sample(Fields& scenario, Scenario& out) {
  Context& context = scenario.context();
  const Thinning& thinning = context.thinning();
  if (!out.sample_nodes) return;
  const bool is_unclear = thinning.groups.empty() && std::ssize(out.push.from) > *out.sample_nodes;
  if (!is_unclear && !thinning.leaves_out_nodes()) return;
  std::string why = coupling_in(out, *scenario.spot().node);
  if (why.empty()) {
    why = is_unclear ? "\"watch\" names single nodes, and only whole groups can be sampled"
                     : difference_in(context, scenario.spot());
  }
  if (!why.empty()) {
    context.refuse(scenario.get("sample_nodes"), "the watched nodes cannot be sampled: " + why,
                   "no \"sample_nodes\" in this scenario");
    return;
  }
  if (!thinning.applies) return;
  NodeSample sample = sample_of(thinning, out.world.cluster);
  for (const Spot& entry : set_crashes_in(scenario.spot()))
    sample.set_crashes.push_back(*entry.node);
  if (sample.strata.size() > 1) sample.read_in_proportion = reader_in_proportion(context);
  // A group is larger than its sample if the file names one of its later members.
  std::erase_if(out.push.from,
                [&](NodeId node) { return sample.stratum_of[node.value] == sample.strata.size(); });
  out.node_sample = std::make_shared<const NodeSample>(std::move(sample));
}

}  // namespace flatline::scenario
