// Rewrites the short forms of a scenario, such as "nodes": 5 and "round_trip", as the long ones.
#include "scenario/short_forms.hpp"

#include <algorithm>
#include <string>
#include <utility>

#include "base/text.hpp"
#include "base/words.hpp"
#include "scenario/keys.hpp"
#include "scenario/places.hpp"

namespace flatline::scenario {
namespace {

// "TCP" becomes "tcp", if the key takes that word.
void lower_word(const Key& key, Node& value) {
  if (value.kind != Kind::text) return;
  std::string small = lower_case(value.text);
  if (std::ranges::contains(key.choices, small) ||
      (key.takes == Takes::duration_or_auto && small == "auto") ||
      (key.name == "down_to" && small == "none"))
    value.text = std::move(small);
}

// The values of an axis have to be those that the scenario has, or they would look like a change.
void expand_axis(Member& axis) {
  axis.name = with_stall(axis.name);
  const std::string_view name =
      std::string_view(axis.name).substr(axis.name.find_last_of("/.") + 1);
  for (Member& value : axis.value.members) {
    if (value.value.kind != Kind::text || lower_case(value.value.text) == value.value.text)
      continue;
    for (const Object& object : objects()) {
      if (const Key* const key = find_key(object.keys, name)) lower_word(*key, value.value);
    }
  }
}

void default_to_eviction(Node& controller) {
  if (controller.kind != Kind::object || controller.find("evict") != nullptr ||
      controller.find("copy") != nullptr)
    return;
  controller.members.push_back(
      {"evict", controller.line, {Kind::object, controller.line, {}, {}, {}}});
}

// Walks a scenario along the shapes of its objects.
class MemberNamer {
 public:
  /// `has_all`: a place or a group is called "all".
  MemberNamer(const Node& groups, bool has_all) : groups_(groups), has_all_(has_all) {}

  void name_in(Node& object, std::string_view shape) const {
    if (shape == "controller") default_to_eviction(object);
    for (Member& member : object.members) {
      if (shape == "fault" && member.name == "pause" && object.find("stall") == nullptr)
        member.name = "stall";
      const Key* const key = find_key(shape, member.name);
      if (key == nullptr) continue;
      lower_word(*key, member.value);
      if (key->takes == Takes::nodes && groups_.members.size() > 1) list_all(member.value);
      if (key->takes == Takes::node || key->takes == Takes::nodes) name(member.value);
      if (key->takes == Takes::object) name_in(member.value, key->shape);
      if (key->takes != Takes::list && key->takes != Takes::places) continue;
      for (Member& entry : member.value.members) {
        if (entry.value.kind == Kind::object) name_in(entry.value, key->shape);
        if (entry.value.kind == Kind::object || key->takes != Takes::places) continue;
        if (groups_.members.size() > 1) list_all(entry.value);
        name(entry.value);
      }
    }
  }

 private:
  [[nodiscard]] bool is_all(const Node& name) const {
    return name.kind == Kind::text && name.text == "all" && !has_all_;
  }

  void list_all(Node& nodes) const {
    const auto says_all = [&](const Member& one) { return is_all(one.value); };
    if (!is_all(nodes) &&
        (nodes.kind != Kind::list || std::ranges::none_of(nodes.members, says_all)))
      return;
    Node name = nodes;
    name.kind = Kind::text;
    name.members.clear();
    std::erase_if(nodes.members, says_all);
    nodes.kind = Kind::list;
    nodes.text.clear();
    for (const Member& group : groups_.members) {
      name.text = group.name;
      nodes.members.push_back({"", nodes.line, name});
    }
  }

  void name(Node& nodes) const {
    if (groups_.members.size() != 1) return;
    const std::string& group = groups_.members.front().name;
    if (nodes.kind == Kind::list) {
      for (Member& one : nodes.members) name(one.value);
    } else if (nodes.kind == Kind::integer) {
      nodes.kind = Kind::text;
      nodes.text = group + "/" + nodes.text;
    } else if (is_all(nodes)) {
      nodes.text = group;
    }
  }

  const Node& groups_;
  bool has_all_;
};

void expand_nodes(Node& root) {
  Node* const groups = root.find("nodes");
  if (groups == nullptr) return;
  if (groups->kind == Kind::integer) {
    groups->members = {{"node", groups->line, *groups}};
    groups->kind = Kind::object;
    groups->text.clear();
  }
  if (groups->kind != Kind::object) return;
  const Node* const places = root.find("places");
  MemberNamer(*groups, groups->find("all") != nullptr ||
                           (places != nullptr && places->find("all") != nullptr))
      .name_in(root, "scenario");
}

void halve_round_trip(Node& link) {
  if (link.find("delay") != nullptr) return;
  for (Member& member : link.members) {
    if (member.name != "round_trip" || member.value.kind != Kind::text) continue;
    const auto time = parse_duration(member.value.text);
    if (!time) continue;
    member.name = "delay";
    member.value.text = format_duration(time.value() / 2);
  }
}

}  // namespace

std::string with_stall(std::string_view pointer) {
  constexpr std::string_view kList = "/faults/", kPause = "/pause";
  std::string out(pointer);
  const std::size_t at = out.starts_with(kList) ? out.find('/', kList.size()) : std::string::npos;
  if (at != std::string::npos &&
      (pointer.substr(at) == kPause || pointer.substr(at).starts_with("/pause/")))
    out.replace(at, kPause.size(), "/stall");
  return out;
}

void expand_short_forms(Node& root, std::string_view written) {
  if (root.kind != Kind::object) return;
  expand_nodes(root);
  if (written.starts_with("/link") && written.ends_with("/round_trip")) {
    if (Node* const link = node_at(root, written.substr(0, written.rfind('/'))))
      std::erase_if(link->members, [](const Member& member) { return member.name == "delay"; });
  }
  if (const std::size_t copy = written.find("/controller/copy"); copy != std::string_view::npos) {
    if (Node* const controller =
            node_at(root, std::string(written.substr(0, copy)) + "/controller"))
      std::erase_if(controller->members, [](const Member& member) {
        return member.name == "evict" && member.value.members.empty();
      });
  }
  if (Node* const sweep = root.find("sweep")) {
    for (Member& axis : sweep->members) expand_axis(axis);
  }
  if (Node* const link = root.find("link")) halve_round_trip(*link);
  if (Node* const links = root.find("links")) {
    for (Member& link : links->members) halve_round_trip(link.value);
  }
}

}  // namespace flatline::scenario
