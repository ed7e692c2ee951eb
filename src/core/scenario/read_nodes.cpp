// Groups of nodes, places, and what a name means.

#include <algorithm>
#include <cctype>
#include <set>
#include <valarray>

#include "base/text.hpp"
#include "scenario/shapes_scenario.hpp"

namespace flatline::scenario {
namespace {

std::string before_slash(std::string_view name) {
  return std::string(name.substr(0, name.find('/')));
}

std::vector<std::string> known_names(const Nodes& nodes) {
  std::vector<std::string> names;
  for (const auto& group : nodes.cluster.groups()) names.push_back(group.name);
  names.insert(names.end(), nodes.places.begin(), nodes.places.end());
  return names;
}

bool is_place(const Nodes& nodes, std::string_view name) {
  return std::find(nodes.places.begin(), nodes.places.end(), before_slash(name)) !=
         nodes.places.end();
}

/// Whether the part before the slash is the name of a group or a place.
bool is_known(const Nodes& nodes, std::string_view name) {
  return nodes.cluster.has_group(before_slash(name)) || is_place(nodes, name);
}

/// The places that a name means: the one, or all of its kind.
std::vector<world::Place> matching(const Nodes& nodes, std::string_view name) {
  std::vector<world::Place> found;
  for (const world::Place* place : nodes.cluster.places_named(name)) found.push_back(*place);
  return found;
}

/// Gives false, as a reader does after a problem.
bool report_unknown(Context& context, const Spot& spot, const Nodes& nodes) {
  const std::string& name = spot.node->text;
  // Where a group's size could not be read, only the groups' names are known.
  if (!nodes.complete && is_known(nodes, name)) return false;
  const std::string first = before_slash(name);
  std::size_t members = matching(nodes, first).size();
  const bool is_one_place = members == 1 && matching(nodes, first).front().name == first;
  for (const auto& group : nodes.cluster.groups()) {
    if (group.name == first) members = group.count;
  }
  if (members > 0) {
    const std::string last = first + "/" + std::to_string(members - 1);
    return context.refuse(spot, "there is no node " + in_quotes(name),
                          is_one_place   ? in_quotes(first)
                          : members == 1 ? in_quotes(last)
                                         : in_quotes(first + "/0") + " to " + in_quotes(last));
  }
  const auto names = known_names(nodes);
  if (names.empty()) return false;
  std::string nearest = nearest_name(first, names);
  if (!nearest.empty()) nearest += name.substr(first.size());
  return context.refuse(spot, "unknown node or group " + in_quotes(name),
                        "one of " + list_of(names), nearest);
}

/// Reads the names that stand at a spot, alone or in a list: `take` reads one. False after a
/// problem.
template <typename Take>
bool read_names(Context& context, const Nodes& nodes, const Spot& spot, Take take) {
  const bool is_many = spot.node->kind == Kind::list;
  if (is_many && !is_list(context, spot, 1)) return false;
  const auto& groups = nodes.cluster.groups();
  bool good = nodes.complete;
  for (std::size_t i = 0; i < (is_many ? spot.node->members.size() : 1); ++i) {
    const Spot name = is_many ? spot.at(i) : spot;
    // Where "nodes" could not be read, a number may be right.
    if (name.node->kind == Kind::integer && groups.empty()) continue;
    if (name.node->kind == Kind::integer) {
      good = context.refuse(
          name,
          describe(*name.node) + " is not the name of a node, because there are several groups",
          "a name such as " + in_quotes(groups.front().name + "/" + name.node->text));
      continue;
    }
    const bool is_read =
        name.node->kind == Kind::text
            ? take(name, name.node->text)
            : context.refuse(name, describe(*name.node) + " is not the name of a node",
                             "a name such as \"worker/0\"");
    good = good && is_read;
  }
  return good;
}

void read_group(Context& context, const Member& member, std::string_view parent,
                std::vector<world::NodeGroup>& groups, bool& complete) {
  const Spot spot{&member.value, child(parent, member.name)};
  if (!is_name(member.name)) {
    complete = context.refuse_name(
        member, spot.pointer, in_quotes(member.name) + " is not a name for a group", kNameExpected);
  }
  const auto count = member.value.kind == Kind::object
                         ? Fields(context, spot, kNodeGroup).value<std::int64_t>("count")
                         : value_at<std::int64_t>(context, spot, kNodeGroup.keys[0]);
  if (!count) complete = false;
  groups.push_back({member.name, static_cast<std::uint32_t>(count.value_or(1))});
}

/// Places, one after the other. They are made of nodes and groups, not of other places.
class PlaceReader {
 public:
  PlaceReader(Context& context, const Nodes& nodes) : context_(context), nodes_(nodes) {}

  void read(const Spot& block) {
    for (const Member& member : block.node->members) names_.push_back(member.name);
    is_named_.insert(names_.begin(), names_.end());
    for (const Member& member : block.node->members) {
      const Spot spot{&member.value, child(block.pointer, member.name)};
      if (!is_name(member.name)) {
        good_ = context_.refuse_name(member, spot.pointer,
                                     in_quotes(member.name) + " is not a name for a place",
                                     kNameExpected);
      } else if (is_known(nodes_, member.name)) {
        good_ = context_.refuse_name(member, spot.pointer,
                                     in_quotes(member.name) + " is the name of a group already",
                                     "a name of its own");
      }
      if (spot.node->kind == Kind::object) {
        read_shares(member.name, spot);
      } else if (auto members = members_at(spot)) {
        places_.push_back({member.name, *std::move(members)});
      }
    }
  }

  [[nodiscard]] bool good() const { return good_; }
  [[nodiscard]] const std::vector<std::string>& names() const { return names_; }
  [[nodiscard]] std::vector<world::Place> take() { return std::move(places_); }

 private:
  std::optional<std::vector<NodeId>> members_at(const Spot& spot) {
    const auto inner = spot.node->kind == Kind::list ? spot.node->members.size() : 1;
    for (std::size_t i = 0; i < inner; ++i) {
      const Spot name = spot.node->kind == Kind::list ? spot.at(i) : spot;
      if (name.node->kind != Kind::text) continue;
      const std::string first = before_slash(name.node->text);
      if (!is_named_.contains(first)) continue;
      if (is_known(nodes_, first)) continue;
      context_.refuse(name,
                      in_quotes(name.node->text) + " is a place, and no place lies in another",
                      "nodes or groups");
      good_ = false;
      return std::nullopt;
    }
    auto found = nodes_.at(context_, spot);
    if (!found) good_ = false;
    return found;
  }

  void read_shares(const std::string& name, const Spot& spot) {
    Fields fields(context_, spot, kPlace);
    const Spot of = fields.get("of");
    const auto members = of ? members_at(of) : std::nullopt;
    const auto size = fields.value<std::int64_t>("size");
    if (!members || !size || !fields.all_known()) {
      good_ = false;
      return;
    }
    const auto step = static_cast<std::size_t>(*size);
    for (std::size_t i = 0; i < members->size(); i += step) {
      const auto end = std::min(i + step, members->size());
      places_.push_back({name + "/" + std::to_string(i / step),
                         {members->begin() + static_cast<std::ptrdiff_t>(i),
                          members->begin() + static_cast<std::ptrdiff_t>(end)}});
    }
  }

  Context& context_;
  const Nodes& nodes_;
  std::vector<std::string> names_;
  std::set<std::string> is_named_;
  std::vector<world::Place> places_;
  bool good_ = true;
};

void read_places(Context& context, Fields& scenario, Nodes& nodes) {
  const Spot spot = scenario.get("places");
  if (!spot) return;
  if (spot.node->kind != Kind::object) {
    context.refuse(spot, describe(*spot.node) + " is not an object",
                   "places and their nodes, such as {\"eu\": [\"worker/0\", \"worker/1\"]}");
    nodes.complete = false;
    return;
  }
  PlaceReader reader(context, nodes);
  reader.read(spot);
  nodes.places = reader.names();
  nodes.complete = nodes.complete && reader.good();
  nodes.cluster = world::Cluster(nodes.cluster.groups(), reader.take());
}

}  // namespace

bool is_name(std::string_view name) {
  if (name.empty() || std::isalpha(static_cast<unsigned char>(name.front())) == 0) return false;
  return std::all_of(name.begin(), name.end(),
                     [](unsigned char c) { return std::isalnum(c) != 0 || c == '_' || c == '-'; });
}

std::optional<std::vector<NodeId>> Nodes::at(Context& context, const Spot& spot) const {
  std::vector<NodeId> found;
  std::valarray<bool> seen(cluster.size());  // vector<bool> is slow for a fleet
  const auto take = [&](const Spot& name, const std::string& text) {
    const auto members = cluster.find(text);
    for (const NodeId node : members) {
      if (!seen[node.value]) found.push_back(node);
      seen[node.value] = true;
    }
    return !members.empty() || report_unknown(context, name, *this);
  };
  return read_names(context, *this, spot, take) ? std::optional(std::move(found)) : std::nullopt;
}

std::optional<std::vector<world::Place>> Nodes::places_at(Context& context, const Spot& spot,
                                                          bool groups) const {
  std::vector<world::Place> found;
  std::set<std::string> seen;
  const auto take = [&](const Spot& name, const std::string& text) {
    auto named = matching(*this, text);
    if (named.empty() && groups) named.push_back({text, cluster.find(text)});
    if (named.empty() && is_known(*this, text) && !is_place(*this, text))
      return context.refuse(
          name, in_quotes(text) + " is not a place",
          places.empty() ? "a place, and \"places\" names none" : "one of " + list_of(places));
    if (named.empty() || named.front().nodes.empty()) return report_unknown(context, name, *this);
    for (auto& place : named) {
      if (seen.insert(place.name).second) found.push_back(std::move(place));
    }
    return true;
  };
  return read_names(context, *this, spot, take) ? std::optional(std::move(found)) : std::nullopt;
}

std::string Nodes::written(const Spot& spot) {
  if (spot.node->kind != Kind::list) return spot.node->text;
  std::string out;
  for (const Member& member : spot.node->members) {
    out += (out.empty() ? "" : ",") + member.value.text;
  }
  return out;
}

Nodes read_nodes(Context& context, Fields& scenario) {
  Nodes nodes;
  const Spot spot = scenario.get("nodes");
  if (!spot) return nodes;
  if (spot.node->kind != Kind::object) {
    context.refuse(
        spot, describe(*spot.node) + " is not an object",
        "a whole number, or groups and their sizes, such as {\"worker\": 3, \"monitor\": 1}");
    return nodes;
  }
  if (spot.node->members.empty()) {
    context.refuse(spot, "there are no nodes", "at least one group");
    return nodes;
  }
  nodes.complete = true;
  std::vector<world::NodeGroup> groups;
  for (const Member& member : spot.node->members) {
    read_group(context, member, spot.pointer, groups, nodes.complete);
  }
  std::int64_t total = 0;
  for (const auto& group : groups) total += group.count;
  if (total > kMostNodes) {
    context.refuse(spot, "there are " + std::to_string(total) + " nodes", "at most 1000000 in all");
    nodes.complete = false;
    for (auto& group : groups) group.count = 1;
  }
  for (auto& group : groups) {
    if (nodes.complete) group.count = context.thinning().size_of(group.name, group.count);
  }
  nodes.cluster = world::Cluster(std::move(groups));
  read_places(context, scenario, nodes);
  return nodes;
}

}  // namespace flatline::scenario
