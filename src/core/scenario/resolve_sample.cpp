// A sampled scenario, back to JSON: it has to describe the whole fleet again.

#include <algorithm>
#include <set>

#include "scenario/node_sample.hpp"
#include "scenario/resolve.hpp"

namespace flatline::scenario {
namespace {

// The file can name an anonymous node only by its group, so the group takes its place.
void name_groups(Node& node, const NodeSample& sample, const world::Cluster& cluster) {
  if (const std::size_t slash = node.text.find('/'); slash != std::string::npos) {
    const std::vector<NodeId> named = cluster.find(node.text);
    const bool is_node = named.size() == 1 && cluster.name(named.front()) == node.text;
    if (is_node && sample.is_anonymous[named.front().value]) node.text.resize(slash);
  }
  for (Member& member : node.members) name_groups(member.value, sample, cluster);
  if (node.kind != Kind::list) return;
  std::set<std::string> seen;
  std::erase_if(node.members, [&](const Member& item) {
    return cluster.has_group(item.value.text) && !seen.insert(item.value.text).second;
  });
}

}  // namespace

void restore_fleet(Node& root, const NodeSample& sample, const world::Cluster& cluster) {
  // The model has such a crash once for every node of the sample.
  std::vector<Member>& faults = root.find("faults")->members;
  std::erase_if(faults, [](const Member& entry) {
    const Node* const crash = entry.value.find("crash");
    return crash != nullptr && crash->find("at") != nullptr;
  });
  Node crashes = list_node(sample.set_crashes);
  faults.insert(faults.begin(), crashes.members.begin(), crashes.members.end());
  for (const char* key : {"places", "clocks", "links", "watch", "faults"})
    name_groups(*root.find(key), sample, cluster);
  for (const world::NodeGroup& group : sample.groups)
    *root.find("nodes")->find(group.name) = one("count", count_node(group.count));
}

}  // namespace flatline::scenario
