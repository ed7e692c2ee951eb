// Resizes a scenario for "nodes=N". The watched groups share N in proportion to their sizes.
#include "scenario/cluster_size.hpp"

#include <algorithm>
#include <numeric>

#include "base/text.hpp"
#include "base/words.hpp"
#include "scenario/reader.hpp"

namespace flatline::scenario {
namespace {

// The value that names the watched nodes of the protocol, or null.
const Node* watched_names(const Node& root) {
  const Member* protocol = protocol_of(root);
  if (protocol == nullptr) return nullptr;
  if (protocol->name == "pull") return protocol->value.find("to");
  for (const char* key : {"from", "members", "of", "holders", "clients", "nodes"}) {
    if (const Node* found = protocol->value.find(key)) return found;
  }
  return nullptr;
}

// Adds the groups that `names` stands for. Returns false if a name is no group. `places` is null
// inside a place, because places do not nest.
bool add_groups(const Node& names, const Node& groups, const Node* places,
                std::vector<const Member*>& out) {
  if (names.kind == Kind::list) {
    return std::all_of(names.members.begin(), names.members.end(), [&](const Member& name) {
      return add_groups(name.value, groups, places, out);
    });
  }
  for (const Member& group : groups.members) {
    if (group.name != names.text) continue;
    if (std::find(out.begin(), out.end(), &group) == out.end()) out.push_back(&group);
    return true;
  }
  const Node* place = places != nullptr ? places->find(names.text) : nullptr;
  if (place != nullptr && place->kind == Kind::object) place = place->find("of");
  return place != nullptr && add_groups(*place, groups, nullptr, out);
}

// Splits `total` in proportion to `sizes`. Each part is at least 1.
std::vector<std::int64_t> shared_out(std::int64_t total, const std::vector<std::int64_t>& sizes) {
  std::int64_t weight = std::accumulate(sizes.begin(), sizes.end(), std::int64_t{0});
  std::vector<std::int64_t> out;
  for (const std::int64_t size : sizes) {
    const auto later = static_cast<std::int64_t>(sizes.size() - out.size() - 1);
    const std::int64_t share = (2 * total * size + weight) / (2 * weight);
    out.push_back(std::clamp<std::int64_t>(share, 1, total - later));
    total -= out.back();
    weight -= size;
  }
  return out;
}

}  // namespace

std::vector<const Member*> watched_groups(const Node& root) {
  const Node* names = watched_names(root);
  const Node* groups = root.find("nodes");
  std::vector<const Member*> out;
  if (names == nullptr || groups == nullptr || groups->kind != Kind::object) return out;
  if (!add_groups(*names, *groups, root.find("places"), out)) out.clear();
  return out;
}

std::int64_t size_of_group(const Member& group) {
  const Node* count = group.value.kind == Kind::object ? group.value.find("count") : &group.value;
  const auto size = parse_count(count != nullptr ? count->text : "");
  return size.ok() ? std::clamp<std::int64_t>(size.value(), 1, kMostNodes) : 1;
}

std::string size_pointer(const Member& group) {
  const std::string pointer = child("/nodes", std::string_view(group.name));
  return group.value.kind == Kind::object ? child(pointer, "count") : pointer;
}

bool sweeps_cluster_size(const Node& root) {
  const Node* sweep = root.find("sweep");
  const Node* axis = sweep != nullptr ? sweep->find("nodes") : nullptr;
  return axis != nullptr && !axis->members.empty() &&
         (axis->kind == Kind::object || axis->members.front().value.is_number());
}

Problem unclear_size(const Node& root) {
  std::vector<std::string> names;
  if (const Node* groups = root.find("nodes")) {
    for (const Member& group : groups->members) names.push_back(group.name);
  }
  Problem problem;
  problem.message = watched_groups(root).empty()
                        ? "\"watch\" names single nodes, so no group stands for \"nodes\""
                        : "several groups are watched, so no single one stands for \"nodes\"";
  problem.expected = "the name of a group in its place: " + joined(names, " or ");
  return problem;
}

Result<Document> Document::with_cluster_size(std::int64_t nodes, const std::string& source) const {
  const std::vector<const Member*> groups = watched_groups(*root_);
  Problem problem = unclear_size(*root_);
  problem.file = source;
  if (groups.empty()) return problem;
  if (nodes < std::ssize(groups) || nodes > kMostNodes) {
    problem.message =
        std::to_string(nodes) + " nodes are too " + (nodes > kMostNodes ? "many" : "few");
    problem.expected =
        "a number from " + std::to_string(groups.size()) + " to " + std::to_string(kMostNodes);
    return problem;
  }
  std::vector<std::int64_t> sizes;
  sizes.reserve(groups.size());
  for (const Member* group : groups) sizes.push_back(size_of_group(*group));
  sizes = shared_out(nodes, sizes);
  Result<Document> out = *this;
  for (std::size_t i = 0; i < groups.size() && out.ok(); ++i)
    out = out.value().with(size_pointer(*groups[i]), std::to_string(sizes[i]), source);
  return out;
}

}  // namespace flatline::scenario
