// Zones, and the delays between them.

#include <algorithm>
#include <cmath>
#include <filesystem>

#include "base/text.hpp"
#include "scenario/shapes_scenario.hpp"

namespace flatline::scenario {
namespace {

class ZoneReader {
 public:
  ZoneReader(Context& context, bool link_has_delay)
      : context_(context), nodes_(context.nodes()), link_has_delay_(link_has_delay) {}

  void read(const Spot& spot, Scenario& out) {
    Fields fields(context_, spot, kShape<ZoneSource>);
    if (!fields.valid()) return;
    ZoneSource source;
    world::Zones zones;
    fields.read(kShape<ZoneSource>, source);
    const auto members = zones_at(fields, source);
    zones.jitter = fields.value<Distribution>("jitter");
    const Spot trips = fields.get("round_trips");
    const Matrix* matrix = trips ? matrix_at(trips, source) : nullptr;
    if (!members) return;
    zones.count = members->size();
    zones.zone_of.assign(nodes_.cluster.size(), -1);
    place_nodes(*members, zones);
    if (matrix == nullptr || !read_ways(trips, *matrix, *members, zones)) return;
    out.zones = std::move(source);
    out.world.zones = std::move(zones);
  }

 private:
  /// A zone and where it is named.
  struct Member {
    std::vector<NodeId> nodes;
    std::string name;
    Spot spot;
  };

  static std::vector<std::string> names_of(const Spot& spot) {
    if (spot.node->kind != Kind::list) return {spot.node->text};
    std::vector<std::string> names;
    for (const auto& member : spot.node->members) names.push_back(member.value.text);
    return names;
  }

  std::optional<std::vector<Member>> zones_at(Fields& fields, ZoneSource& source) {
    const std::string chosen =
        fields.only_one(1, "the zones have both", "the zones have no nodes",
                        "\"names\" of places, or \"of\" for a zone for each node");
    if (chosen.empty()) return std::nullopt;
    const Spot spot = fields.get(chosen);
    std::vector<Member> members;
    if (chosen == "of") {
      const auto found = nodes_.at(context_, spot);
      if (!found) return std::nullopt;
      for (const NodeId node : *found) members.push_back({{node}, nodes_.cluster.name(node), spot});
      source.of = names_of(spot);
      return members;
    }
    const auto found = nodes_.places_at(context_, spot, /*groups=*/true);
    if (!found) return std::nullopt;
    for (const auto& place : *found) members.push_back({place.nodes, place.name, spot});
    source.names = names_of(spot);
    return members;
  }

  /// Every node lies in one zone at most.
  void place_nodes(const std::vector<Member>& members, world::Zones& zones) {
    for (std::size_t zone = 0; zone < members.size(); ++zone) {
      for (const NodeId node : members[zone].nodes) {
        std::int32_t& place = zones.zone_of[node.value];
        if (place >= 0) {
          context_.refuse(members[zone].spot,
                          nodes_.cluster.name(node) + " lies in the zones " +
                              in_quotes(members[static_cast<std::size_t>(place)].name) + " and " +
                              in_quotes(members[zone].name),
                          "zones without a common node");
          return;
        }
        place = static_cast<std::int32_t>(zone);
      }
    }
  }

  /// A number in `unit`, or a duration; -1 for null.
  std::optional<std::int64_t> round_trip_at(const Spot& spot, const std::string& unit) {
    const Node& node = *spot.node;
    if (node.kind == Kind::null) return -1;
    if (!node.is_number()) {
      const auto time = value_at<Duration>(context_, spot);
      return time ? std::optional(time->ns) : std::nullopt;
    }
    const auto number = number_at(context_, spot);
    if (!number) return std::nullopt;
    const double ns = *number * static_cast<double>(unit_named(unit).value_or(milliseconds(1)).ns);
    if (ns >= 0 && ns <= static_cast<double>(kLongestTime.ns)) return std::llround(ns);
    context_.refuse(
        spot, describe(node) + " is no round trip",
        "a time from 0 to " + format_duration(kLongestTime) + ", or null where none was measured");
    return std::nullopt;
  }

  const Matrix* rows_at(const Spot& spot, const std::string& unit) {
    const std::size_t before = context_.problems().size();
    for (std::size_t i = 0; i < spot.node->members.size(); ++i) {
      const Spot row = spot.at(i);
      std::vector<std::int64_t>& trips = rows_.emplace_back();
      if (!is_list(context_, row, 1)) break;
      for (std::size_t k = 0; k < row.node->members.size(); ++k)
        trips.push_back(round_trip_at(row.at(k), unit).value_or(-1));
    }
    return context_.problems().size() == before ? &rows_ : nullptr;
  }

  const Matrix* matrix_at(const Spot& spot, ZoneSource& source) {
    if (spot.node->kind == Kind::list) return rows_at(spot, source.unit);
    if (spot.node->kind != Kind::text) {
      context_.refuse(spot, describe(*spot.node) + " is not a matrix",
                      value_kind(Takes::matrix).expected);
      return nullptr;
    }
    source.round_trips = spot.node->text;
    Session& session = context_.session();
    if (!session.options.read_matrix) {
      context_.refuse(spot, "round trips cannot be read here: no reader of matrices was given",
                      "a scenario without zones");
      return nullptr;
    }
    const std::string path =
        (std::filesystem::path(session.base_folder) / source.round_trips).string();
    return file_at(context_, spot, session.matrices, source.unit + " " + path,
                   [&] { return session.options.read_matrix(path, source.unit); });
  }

  /// Half of each round trip. One that was measured from the other end alone is that of both; a
  /// pair without any has the delay of its link, which must then be said.
  bool read_ways(const Spot& spot, const Matrix& matrix, const std::vector<Member>& members,
                 world::Zones& zones) {
    const auto odd = std::find_if(matrix.begin(), matrix.end(),
                                  [&](const auto& row) { return row.size() != zones.count; });
    if (matrix.size() != zones.count || odd != matrix.end()) {
      const std::string count = std::to_string(zones.count);
      context_.refuse(spot,
                      "the matrix has " + std::to_string(matrix.size()) + " rows of " +
                          std::to_string(odd == matrix.end() ? zones.count : odd->size()),
                      count + " by " + count + " numbers, a row and a column for each zone");
      return false;
    }
    for (std::size_t from = 0; from < zones.count; ++from) {
      for (std::size_t to = 0; to < zones.count; ++to) {
        const std::int64_t there = matrix[from][to];
        const std::int64_t trip = there < 0 ? matrix[to][from] : there;
        if (trip < 0 && !link_has_delay_ && (from != to || members[from].nodes.size() > 1)) {
          context_.refuse(
              spot,
              "no round trip was measured between " + in_quotes(members[from].name) + " and " +
                  in_quotes(members[to].name),
              "a number in the matrix, or a \"delay\" of \"link\", which such pairs have "
              "unless an entry of \"links\" gives them another");
          return false;
        }
        zones.one_way.push_back(trip < 0 ? world::Zones::kNotMeasured : Duration{(trip + 1) / 2});
      }
    }
    return true;
  }

  Context& context_;
  const Nodes& nodes_;
  bool link_has_delay_;
  Matrix rows_;  // that stand in the scenario itself
};

}  // namespace

void read_zones(Fields& scenario, Scenario& out) {
  const Spot spot = scenario.get("zones");
  if (!spot) return;
  const Spot link = scenario.get("link");
  ZoneReader(scenario.context(), link && link.node->find("delay") != nullptr).read(spot, out);
}

}  // namespace flatline::scenario
