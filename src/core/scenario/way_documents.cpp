#include "scenario/way_documents.hpp"

#include <algorithm>
#include <utility>

#include "scenario/axis_places.hpp"
#include "scenario/node.hpp"

namespace flatline::scenario {
namespace {

std::string group_in(const Member& member) {
  const std::string& name = member.name.empty() ? member.value.text : member.name;
  return name.substr(0, name.find('/'));
}

// Every text that may name a group, or one of its nodes.
void add_names(const Node& node, const std::set<const Node*>& skipped, std::set<std::string>& out) {
  if (skipped.contains(&node)) return;
  if (node.kind == Kind::text) out.insert(node.text.substr(0, node.text.find('/')));
  for (const Member& member : node.members) add_names(member.value, skipped, out);
}

Document with_members(const Document& document, const std::string& pointer, const Node& list,
                      const std::set<std::size_t>& members) {
  Node part;
  part.kind = list.kind;
  for (const std::size_t member : members) part.members.push_back(list.members[member]);
  return document.with(pointer, json_of(part), document.file()).value();
}

}  // namespace

std::optional<WayDocuments> WayDocuments::of(const Document& whole) {
  constexpr std::size_t kFewestWays = 10;
  const Node& root = whole.root();
  const Node* const ways = swept_ways(root);
  if (ways == nullptr || ways->members.size() < kFewestWays || root.find("nodes") == nullptr)
    return std::nullopt;
  WayDocuments out(whole);
  std::set<const Node*> skipped{ways};
  for (const NameList& list : out.lists_) skipped.insert(list.node);
  std::set<std::string> needed;
  // Outside of axes, "all" has been replaced by the groups.
  add_names(*root.find("sweep"), skipped, needed);
  if (needed.contains("all")) return std::nullopt;
  add_names(root, skipped, needed);
  // No list may become empty. And if only one group were left, a number would name a node.
  for (const NameList& list : out.lists_) {
    for (std::size_t m = 0; m < std::min<std::size_t>(2, list.node->members.size()); ++m)
      needed.insert(group_in(list.node->members[m]));
  }
  out.index_groups(needed);
  return out;
}

WayDocuments::WayDocuments(Document whole)
    : whole_(std::move(whole)), common_(whole_.without("/sweep")) {
  lists_.push_back({"/nodes", whole_.root().find("nodes")});
  const Node* const faults = whole_.root().find("faults");
  for (std::size_t f = 0; faults != nullptr && f < faults->members.size(); ++f) {
    for (const Member& fault : faults->members[f].value.members) {
      const Node* const victims = fault.value.find("nodes");
      if (victims != nullptr && victims->kind == Kind::list && fault.value.find("at") == nullptr)
        lists_.push_back({child("/faults", f) + "/" + fault.name + "/nodes", victims});
    }
  }
}

void WayDocuments::index_groups(const std::set<std::string>& needed) {
  for (std::size_t l = 0; l < lists_.size(); ++l) {
    NameList& list = lists_[l];
    for (std::size_t m = 0; m < list.node->members.size(); ++m) {
      const std::string group = group_in(list.node->members[m]);
      // A fault may also name a place.
      if (needed.contains(group) || (l > 0 && !mentions_.contains(group))) {
        list.kept.insert(m);
      } else {
        mentions_[group].push_back({l, m});
      }
    }
    common_ = with_members(common_, list.pointer, *list.node, list.kept);
  }
}

Document WayDocuments::for_way(std::size_t way) const {
  std::set<std::string> names;
  add_names(swept_ways(whole_.root())->members[way].value, {}, names);
  if (names.contains("all")) return whole_.without("/sweep");
  std::map<std::size_t, std::set<std::size_t>> members;  // by list
  for (const std::string& name : names) {
    const auto found = mentions_.find(name);
    if (found == mentions_.end()) continue;
    for (const auto& [list, member] : found->second)
      members.try_emplace(list, lists_[list].kept).first->second.insert(member);
  }
  Document out = common_;
  for (const auto& [list, own] : members)
    out = with_members(out, lists_[list].pointer, *lists_[list].node, own);
  return out;
}

}  // namespace flatline::scenario
