// Formats the names of nodes, faults and settings for `flatline timeline`.
#include "story/words.hpp"

#include <algorithm>
#include <array>
#include <set>

#include "base/text.hpp"
#include "base/units.hpp"
#include "base/words.hpp"
#include "report/story/story_view.hpp"
#include "scenario/node_sample.hpp"

namespace flatline::story {
namespace {

// The members of one group, by their numbers in it.
std::vector<std::string> format_members(const world::NodeGroup& group, std::uint32_t in_fleet,
                                        const std::vector<std::uint32_t>& numbers, bool is_only) {
  constexpr std::size_t kMostRanges = 3;
  // "workers", but "far nodes": only some endings are surely those of nouns.
  const auto ends = [&](std::initializer_list<const char*> endings) {
    return std::ranges::any_of(endings, [&](const char* end) { return group.name.ends_with(end); });
  };
  const std::string plural = group.name.size() == 1
                                 ? (is_only ? "nodes" : "nodes of group " + group.name)
                             : ends({"er", "or", "ent", "end", "ice", "node", "host", "replica",
                                     "pod", "phone", "sentinel", "store", "app", "target"})
                                 ? group.name + "s"
                             : ends({"rs", "es", "ts"}) ? group.name
                                                        : group.name + " nodes";
  if (numbers.size() == group.count && in_fleet > 1)
    return {readable_count(in_fleet) + " " + plural};
  std::vector<std::string> ranges;
  for (std::size_t i = 0; i < numbers.size();) {
    const std::size_t first = i;
    while (++i < numbers.size() && numbers[i] == numbers[i - 1] + 1) {
    }
    ranges.push_back(group.name + "/" + std::to_string(numbers[first]) +
                     (i - first > 1 ? "-" + std::to_string(numbers[i - 1]) : ""));
  }
  if (ranges.size() <= kMostRanges) return ranges;
  return {readable_count(static_cast<double>(numbers.size())) + " of the " + plural};
}

std::string format_parameter(const detect::Value& value) {
  if (const auto* time = std::get_if<Duration>(&value)) return exact_time(time->seconds());
  if (const auto* number = std::get_if<double>(&value)) return format_number(*number);
  if (const auto* count = std::get_if<std::int64_t>(&value)) return std::to_string(*count);
  return std::get<std::string>(value);
}

// How many zones there are, if these nodes are spread over all of them. Otherwise 0.
std::size_t zones_spanned(const world::Model& model, const std::vector<NodeId>& nodes) {
  std::set<std::int32_t> zones;
  if (!model.zones) return 0;
  for (const NodeId node : nodes)
    zones.insert(node != kTheLeader ? model.zones->zone_of[node.value] : -1);
  return !zones.contains(-1) && zones.size() == model.zones->count ? zones.size() : 0;
}

// Returns a name for each group or range of the nodes, or only their number if there are many.
std::vector<std::string> node_names(const scenario::Scenario& scenario, std::vector<NodeId> nodes) {
  constexpr std::size_t kMostParts = 4;
  constexpr std::array kNumbers{"no", "one", "two", "three", "four", "five", "six"};
  std::sort(nodes.begin(), nodes.end());
  nodes.erase(std::unique(nodes.begin(), nodes.end()), nodes.end());
  const std::vector<world::NodeGroup>& groups = scenario.world.cluster.groups();
  std::vector<std::string> parts;
  if (!nodes.empty() && nodes.back() == kTheLeader) parts.emplace_back("the leader");
  const bool is_only =
      std::ranges::count_if(groups, [](const auto& one) { return one.count > 1; }) == 1;
  std::vector<std::string> whole;  // the groups with all their nodes
  double in_whole = 0;
  auto node = nodes.begin();
  for (std::uint32_t g = 0, first = 0; g < groups.size(); first += groups[g++].count) {
    std::vector<std::uint32_t> numbers;
    for (; node != nodes.end() && node->value < first + groups[g].count; ++node)
      numbers.push_back(node->value - first);
    if (numbers.empty()) continue;
    const std::uint32_t in_fleet =
        scenario.node_sample ? scenario.node_sample->groups[g].count : groups[g].count;
    if (numbers.size() == groups[g].count) {
      whole.push_back(groups[g].name);
      in_whole += in_fleet;
    }
    for (std::string& part : format_members(groups[g], in_fleet, numbers, is_only))
      parts.push_back(std::move(part));
  }
  if (whole.size() == parts.size() && whole.size() > 1) {
    const std::string all = readable_count(in_whole) + " nodes";
    if (const std::size_t zones = zones_spanned(scenario.world, nodes); zones > 1)
      return {all + " in " + (zones < kNumbers.size() ? kNumbers[zones] : std::to_string(zones)) +
              " zones"};
    if (whole.size() > kMostParts) return {all};
    if (whole.size() > 2) return {all + " of " + joined(whole, " and ")};
  }
  if (parts.size() <= kMostParts) return parts;
  return {readable_count(static_cast<double>(nodes.size())) + " nodes"};
}

}  // namespace

std::string format_nodes(const scenario::Scenario& scenario, std::vector<NodeId> nodes) {
  return joined(node_names(scenario, std::move(nodes)), " and ");
}

std::string format_sides(const scenario::Scenario& scenario, const std::vector<NodeId>& a,
                         const world::PartitionSides& sides) {
  auto names_a = node_names(scenario, a), names_b = node_names(scenario, sides.b);
  std::vector<std::string>& larger = a.size() > sides.b.size() ? names_a : names_b;
  const bool has_leader =
      std::ranges::contains(a, kTheLeader) || std::ranges::contains(sides.b, kTheLeader);
  if (has_leader && a.size() + sides.b.size() >= scenario.world.cluster.size())
    (std::ranges::contains(a, kTheLeader) ? names_b : names_a) = {"all other nodes"};
  else if (sides.b.size() == scenario.world.cluster.size())
    names_b = {"all other nodes"};
  else if (a.size() + sides.b.size() == scenario.world.cluster.size() && larger.size() > 1)
    larger = {"all other nodes"};
  const std::string one = joined(names_a, " and "), other = joined(names_b, " and ");
  if (sides.direction == world::Direction::a_to_b) return "from " + one + " to " + other;
  if (sides.direction == world::Direction::b_to_a) return "from " + other + " to " + one;
  if (names_a.size() > 1 || names_b.size() > 1) return "between (" + one + ") and (" + other + ")";
  return "between " + one + " and " + other;
}

std::string format_incident(const Retelling& retelling, const Incident& incident, bool in_full) {
  constexpr std::size_t kMostCuts = 3;
  const qos::FaultFacts& words = facts_of_kind(incident.kind);
  std::vector<NodeId> nodes;
  std::vector<std::string> cuts;
  // Each way to watch may have another leader.
  const NodeId leader = retelling.histories() > 1
                            ? retelling.struck_leader(incident.start).value_or(kTheLeader)
                            : kTheLeader;
  const auto by_role = [&](std::vector<NodeId> some) {
    std::replace(some.begin(), some.end(), leader, kTheLeader);
    return some;
  };
  std::vector<const world::FaultTrack*> tracks;
  for (std::size_t w = 0; tracks.empty() && w < retelling.histories(); ++w)
    tracks = retelling.tracks_of(w, incident);
  for (const world::FaultTrack* track : tracks) {
    if (track->sides == nullptr) {
      nodes.push_back(track->node == leader ? kTheLeader : *track->node);
    } else if (cuts.size() <= kMostCuts) {
      cuts.push_back(cuts.size() == kMostCuts
                         ? "others"
                         : format_sides(retelling.scenario(), by_role(track->struck()),
                                        {{}, by_role(track->sides->b), track->sides->direction}));
    }
  }
  std::string out = words.verb.one == nullptr
                        ? words.noun.one
                        : format_nodes(retelling.scenario(), nodes) + " " +
                              (nodes.size() == 1 ? words.verb.one : words.verb.many);
  if (!in_full) return out;
  if (incident.end > incident.start && (incident.kind != world::FaultKind::crash ||
                                        incident.end.ns < retelling.scenario().duration.ns)) {
    const std::string length = readable_time((incident.end - incident.start).seconds());
    const char* back = nodes.size() == 1 ? ", and is back after " : ", and are back after ";
    out += (incident.kind == world::FaultKind::crash ? back : " for ") + length;
  }
  return cuts.empty() ? out : out + " " + joined(cuts, ", and ");
}

const std::string& label_of(const Retelling& retelling, const Setting& setting) {
  const sweep::World& world = retelling.worlds[setting.world];
  return world.scenario.detectors[world.cells[setting.cell].detector].label;
}

std::string format_setting(const Retelling& retelling, const Setting& setting) {
  const sweep::World& world = retelling.worlds[setting.world];
  const scenario::DetectorEntry& entry =
      world.scenario.detectors[world.cells[setting.cell].detector];
  const sim::JudgedSetting& judged = world.cells[setting.cell].judged;
  std::string name = entry.label;
  const auto* pull = std::get_if<protocol::PullSettings>(&world.scenario.watch);
  if (entry.by_protocol && pull != nullptr) {
    name = pull->fall == 1 ? "wait " + exact_time(pull->asks.timeout.seconds())
                           : "down after " + std::to_string(pull->fall) + " failed checks";
  } else if (!judged.info->of_team() && entry.label.starts_with(judged.info->name)) {
    // A label of the user's own says what the user wants to read.
    for (std::size_t p = 0; p < judged.setting.size(); ++p) {
      const detect::ParameterInfo& parameter = judged.info->parameters[p];
      if (!parameter.dial || !judged.setting[p]) continue;
      // The number in "fixed_timeout#2" is needed only if another detector has the same value.
      const auto is_alike = [&](const scenario::DetectorEntry& other) {
        return other.info == entry.info && other.setting[p] == entry.setting[p];
      };
      if (name.starts_with(judged.info->name + "#") &&
          std::ranges::count_if(world.scenario.detectors, is_alike) == 1)
        name = judged.info->name;
      if (name == "fixed_timeout") name.clear();
      if (!name.empty()) name.append(", ");
      name.append(parameter.name).append(" ").append(format_parameter(*judged.setting[p]));
    }
  }
  if (judged.dead_after) name += ", dead " + exact_time(judged.dead_after->seconds()) + " later";
  if (retelling.worlds.size() == 1 || world.values.empty()) return name;
  const std::string way = scenario::brief(world.values.front());
  return way.starts_with(name) ? way : way + ": " + name;
}

std::string format_action(const scenario::Scenario& scenario, State state) {
  if (state == State::replaced) return "replaced";
  if (const auto* controller = std::get_if<protocol::ControllerSettings>(&scenario.watch))
    return controller->copy ? "copied anew" : "evicted";
  if (const auto* quorum = std::get_if<protocol::QuorumSettings>(&scenario.watch))
    return quorum->product == protocol::QuorumSettings::Product::orleans ? "voted dead"
                                                                         : "failed over";
  return has_leaders(scenario) ? "out of service" : "expired";
}

bool disconnects(const scenario::Scenario& scenario) {
  const auto* pull = std::get_if<protocol::PullSettings>(&scenario.watch);
  return pull != nullptr && scenario.push.asks->connected && pull->fall == 1;
}

std::string format_clock(const Retelling& retelling, SimInstant at) {
  return report::clock_time(seconds_at(at), retelling.scenario().duration.seconds());
}

}  // namespace flatline::story
