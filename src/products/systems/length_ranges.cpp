// Lets the length of a product's fault be a range, as in pause_length=10s..60s.

#include "systems/length_ranges.hpp"

#include <algorithm>

#include "scenario/node.hpp"
#include "scenario/time_range.hpp"

namespace flatline::systems {
namespace {

bool is_length_of_fault(const Fact& fact) {
  if (fact.unit != Unit::time || fact.sets.size() != 1) return false;
  const Target& target = fact.sets.front();
  return !scenario::length_around(target.pointer).empty() && !target.formula && target.times == 1 &&
         !target.times_of && !target.plus && !target.most;
}

}  // namespace

const Place* range_of(const Fact& fact, const std::vector<Place>& world) {
  if (!is_length_of_fault(fact)) return nullptr;
  const auto found = std::ranges::find(world, fact.sets.front().pointer, &Place::pointer);
  return found == world.end() ? nullptr : &*found;
}

Result<double> take_amount(const Fact& fact, const std::string& value, std::vector<Place>& world) {
  if (const Place* earlier = range_of(fact, world))
    world.erase(world.begin() + (earlier - world.data()));
  if (fact.unit != Unit::time || !scenario::is_time_range(value)) return parse_amount(fact, value);
  if (!is_length_of_fault(fact)) {
    Problem problem;
    problem.message = scenario::in_quotes(value) + " is a range, but this is one fixed time";
    problem.expected = "one duration, or in an axis times with commas, such as " +
                       std::string(value).replace(value.find(".."), 2, ",") +
                       ", or from:to:step; only the length of a fault can be a range";
    return problem;
  }
  const Result<scenario::TimeRange> range = scenario::parse_time_range(value);
  if (!range) return range.problems();
  world.push_back({fact.sets.front().pointer, value});
  return static_cast<double>(range.value().longest.ns);
}

}  // namespace flatline::systems
