// Lets the `where` of a sweep name keys that have no axis.

#include <algorithm>

#include "base/text.hpp"
#include "flatline/scenario/scenario.hpp"
#include "scenario/axis_places.hpp"
#include "scenario/places.hpp"

namespace flatline::scenario {

std::string where_with_values(const Sweep& sweep, const Document& document,
                              const Scenario& scenario) {
  const std::string& where = sweep.where;
  // A text that is too long would take long to scan, and is refused anyway.
  if (where.size() > kLongestCondition || Condition::parse(where, sweep.axes)) return where;
  const Node resolved = parse_node(resolved_json(scenario), "").value();
  std::string out;
  for (std::size_t at = 0, end = 0; at < where.size(); at = end) {
    end = std::max(at + 1, std::min(where.size(), where.find_first_of(" \t()<>=!+-*/", at)));
    const std::string word = where.substr(at, end - at);
    const auto places = document.places(word);
    const bool is_fixed = places && places.value().size() == 1 &&
                          std::ranges::count(sweep.axes, word, &Axis::name) == 0;
    const Node* node = is_fixed ? node_at(resolved, places.value().front()) : nullptr;
    out += node != nullptr && (node->is_number() || parse_duration(node->text)) ? node->text : word;
  }
  return out;
}

}  // namespace flatline::scenario
