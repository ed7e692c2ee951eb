// Decides how many nodes of each watched group are simulated under "sample_nodes".
#include "scenario/thinning.hpp"

#include <algorithm>
#include <cmath>

#include "base/text.hpp"
#include "scenario/cluster_size.hpp"
#include "scenario/reader.hpp"

namespace flatline::scenario {
namespace {

// Notes each member of the group that a text below `node` names.
void find_named(const Node& node, ThinnedGroup& group) {
  for (const Member& member : node.members) find_named(member.value, group);
  if (node.kind != Kind::text || !node.text.starts_with(group.name + "/")) return;
  const auto index = parse_count(std::string_view(node.text).substr(group.name.size() + 1));
  if (index && index.value() >= 0 && index.value() < group.written)
    group.named.insert(index.value());
}

}  // namespace

std::int64_t ThinnedGroup::size() const {
  return std::max(kept + std::ssize(named), named.empty() ? 0 : *named.rbegin() + 1);
}

bool Thinning::leaves_out_nodes() const {
  return std::any_of(groups.begin(), groups.end(),
                     [](const ThinnedGroup& group) { return group.is_sampled(); });
}

std::uint32_t Thinning::size_of(const std::string& group, std::uint32_t written) const {
  for (const ThinnedGroup& one : groups) {
    if (applies && one.name == group) return static_cast<std::uint32_t>(one.size());
  }
  return written;
}

Thinning Thinning::in_proportion() const {
  constexpr double kTolerance = 0.01;
  std::int64_t smallest = kMostNodes, largest = 1, most_kept = 1;
  for (const ThinnedGroup& group : groups) {
    smallest = std::min(smallest, group.named.empty() ? group.written : 1);
    largest = std::max(largest, group.written);
    most_kept = std::max(most_kept, group.kept);
  }
  Thinning out{groups, true, true};
  // With all nodes of the smallest group the share is 1, which fits every group.
  for (std::int64_t few = std::max<std::int64_t>(1, most_kept * smallest / largest);; ++few) {
    const double share = static_cast<double>(few) / static_cast<double>(smallest);
    bool fits = true;
    for (ThinnedGroup& group : out.groups) {
      const double exact = share * static_cast<double>(group.unnamed());
      group.kept = std::llround(exact);
      fits = fits && std::abs(static_cast<double>(group.kept) - exact) <= kTolerance * exact;
    }
    if (fits) return out;
  }
}

Thinning thinning_of(const Node& root) {
  const Node* const asked = root.find("sample_nodes");
  const Member* const protocol = protocol_of(root);
  if (asked == nullptr || protocol == nullptr) return {};
  const auto most = parse_count(asked->text);
  if (!most || most.value() < 1 || (protocol->name != "push" && protocol->name != "pull"))
    return {};
  Thinning out;
  for (const Member* member : watched_groups(root)) {
    ThinnedGroup& group = out.groups.emplace_back();
    group.name = member->name;
    group.written = size_of_group(*member);
    for (const char* key : {"places", "zones", "clocks", "links", "watch", "faults"}) {
      if (const Node* part = root.find(key)) find_named(*part, group);
    }
    group.kept = std::min(most.value(), group.unnamed());
  }
  return out;
}

}  // namespace flatline::scenario
