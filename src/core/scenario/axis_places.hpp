// Finds the JSON pointers in a scenario that a swept parameter (an "axis") sets, for each listed
// protocol (a "way" to watch).
#pragma once

#include <cstddef>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "scenario/node.hpp"

namespace flatline::scenario {

struct Scenario;
struct Sweep;

struct AxisPlaces {
  /// The JSON pointers that it writes to, in a scenario with one protocol.
  std::vector<std::string> places;
  /// Those in each of the swept protocols: none in a protocol that lacks the key. Empty if the
  /// places are the same for all.
  std::vector<std::vector<std::string>> by_way = {};

  [[nodiscard]] const std::vector<std::string>& places_in(std::size_t way) const {
    return by_way.empty() ? places : by_way[way];
  }
};

/// Whether an axis of this name exchanges the protocol.
inline bool is_axis_of_ways(std::string_view name) {
  return name == "watch" || name == "/watch";
}

/// The protocols that the sweep takes in turn, as a list. Null if it has no such axis.
const Node* swept_ways(const Node& root);

/// "/watch/1/gossip/fail_after" is "/watch/gossip/fail_after" in way 1.
struct PointerIntoWay {
  std::size_t way = 0;
  std::string pointer;
};
std::optional<PointerIntoWay> pointer_into_way(std::string_view name);

/// Document::places(), in each of the swept protocols. It also knows "round_trip".
Result<AxisPlaces> axis_places(const Document& document, const std::string& name);

/// The `where` of a sweep, in which each key without an axis has given way to its number or
/// duration in `scenario`. That was read from `document`.
std::string where_with_values(const Sweep& sweep, const Document& document,
                              const Scenario& scenario);

/// Where a document keeps what is written to this place: a round trip becomes the delay.
std::string value_place(const std::string& place);

/// A copy with the value at each of the places.
Result<Document> with_value_at(Document document, const std::vector<std::string>& places,
                               std::string_view value, const std::string& source);

/// The characters of a `where`.
inline constexpr std::size_t kLongestCondition = 10'000;

}  // namespace flatline::scenario
