// Adjusts the scenario that a results folder stores, so that its axes still find their values.
#include "scenario/stored.hpp"

#include <algorithm>
#include <vector>

#include "scenario/axis_places.hpp"
#include "scenario/places.hpp"
#include "scenario/write.hpp"

namespace flatline::scenario {

namespace {

// The links of a scenario, `link` first. It is null if the scenario has none.
template <typename Tree>
std::vector<Tree*> links_of(Tree& root) {
  std::vector<Tree*> out{root.find("link")};
  if (Tree* const list = root.find("links")) {
    for (auto& entry : list->members) out.push_back(&entry.value);
  }
  return out;
}

bool has_jitter(const Node* link) {
  return link != nullptr && link->find("jitter") != nullptr;
}

// `resolved` has one range for a delay and its jitter, but an axis may set one of the two.
void keep_jitter_apart(Node& resolved, const Node& written) {
  const std::vector<const Node*> links = links_of(written);
  const std::vector<Node*> stored = links_of(resolved);
  for (std::size_t i = 0; i < links.size(); ++i) {
    const Node* const delay = links[i] != nullptr ? links[i]->find("delay") : nullptr;
    if (delay == nullptr) continue;
    *stored[i]->find("delay") = *delay;
    if (has_jitter(links[i])) add(*stored[i], "jitter", *links[i]->find("jitter"));
  }
}

}  // namespace

std::string with_faults_in_place(const std::string& resolved, const Document& document,
                                 const Sweep& sweep) {
  const auto names_a_place = [](const Axis& axis) { return axis.name.starts_with("/faults/"); };
  const auto sets_link = [&](const Axis& axis) {
    const auto found = axis_places(document, axis.name);
    return found && found.value().places.front().starts_with("/link");
  };
  const Node* const written = document.root().find("faults");
  const bool keeps_faults = written != nullptr && std::ranges::any_of(sweep.axes, names_a_place);
  const bool keeps_jitter = std::ranges::any_of(links_of(document.root()), has_jitter) &&
                            std::ranges::any_of(sweep.axes, sets_link);
  if (!keeps_faults && !keeps_jitter) return resolved;
  Node root = parse_node(resolved, "").value();
  if (keeps_faults) *root.find("faults") = *written;
  if (keeps_jitter) keep_jitter_apart(root, document.root());
  return pretty(root);
}

std::string with_section_as_written(const std::string& resolved, const Document& written,
                                    const char* name) {
  Node root = parse_node(resolved, "").value();
  const Node* const own = written.root().find(name);
  if (own == nullptr) {
    std::erase_if(root.members, [&](const Member& member) { return member.name == name; });
  } else if (Node* const stored = root.find(name)) {
    *stored = *own;
  }
  return pretty(root);
}

}  // namespace flatline::scenario
