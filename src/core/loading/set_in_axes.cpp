// Applies --set to the axes of a scenario, and detects an axis that would overwrite a --set.
#include "loading/set_in_axes.hpp"

#include <algorithm>
#include <cctype>
#include <utility>

#include "base/failure.hpp"
#include "loading/loading.hpp"
#include "scenario/axis_places.hpp"
#include "scenario/node.hpp"
#include "scenario/places.hpp"

namespace flatline::loading {
namespace {

std::vector<std::string> places_or_none(const scenario::Document& document,
                                        const std::string& key) {
  auto places = document.places(key);
  return places ? std::move(places).value() : std::vector<std::string>{};
}

// Sets what `key` names inside the object at `whole`, and returns that object as JSON. Empty if the
// object does not have the key.
std::optional<std::string> set_inside(scenario::Document document, const std::string& whole,
                                      const std::string& key, const std::string& value) {
  bool has_key = false;
  for (const std::string& place : places_or_none(document, key)) {
    if (!place.starts_with(whole + "/")) continue;
    // The first step may name an alternative, such as "push", which must not be added to another.
    const std::string step = place.substr(0, place.find('/', whole.size() + 1));
    if ((step != place || whole == "/watch") && node_at(document.root(), step) == nullptr) continue;
    auto changed = document.with(place, value, "");
    if (!changed) continue;
    document = std::move(changed).value();
    has_key = true;
  }
  const scenario::Node* const object = has_key ? node_at(document.root(), whole) : nullptr;
  return object != nullptr ? std::optional(scenario::json_of(*object)) : std::nullopt;
}

scenario::Document with_axis_values(const scenario::Document& document, const std::string& axis,
                                    const std::vector<std::string>& values,
                                    const std::string& source) {
  std::string list;
  for (const std::string& value : values) list += (list.empty() ? "[" : ",") + value;
  return value_or_fail(document.with(scenario::child("/sweep", axis), list + "]", source), kUsage);
}

// Where a condition names the axis, or npos.
std::size_t find_axis(const std::string& where, const std::string& name, std::size_t from = 0) {
  const auto is_in_name = [&](std::size_t at) {
    return at < where.size() && (std::isalnum(static_cast<unsigned char>(where[at])) != 0 ||
                                 std::string_view("_./").find(where[at]) != std::string::npos);
  };
  std::size_t at = where.find(name, from);
  while (at != std::string::npos && (is_in_name(at - 1) || is_in_name(at + name.size())))
    at = where.find(name, at + 1);
  return at;
}

// A comparison that names a missing axis is true. Under "or" or "not", or in parentheses with
// others, it stays, and the reader refuses it.
std::string without_comparisons_of(const std::string& where, const std::string& axis) {
  if (find_axis(where, "or") != std::string::npos) return where;
  std::string kept;
  for (std::size_t first = 0; first < where.size();) {
    const std::size_t last = std::min(find_axis(where, "and", first), where.size());
    const std::string term = where.substr(first, last - first);
    if (std::ranges::count(term, '(') != std::ranges::count(term, ')')) return where;
    if (find_axis(term, axis) == std::string::npos) kept += (kept.empty() ? "" : "and") + term;
    first = last + std::string_view("and").size();
  }
  return kept;
}

// The name of an axis of `before` among the protocols of `narrowed`. Empty if none has its key.
std::string name_after(const scenario::Document& before, const scenario::Document& narrowed,
                       const std::string& name) {
  if (!scenario::axis_places(before, name)) return name;
  const auto into = scenario::pointer_into_way(name);
  if (!into) return scenario::axis_places(narrowed, name) ? name : "";
  const std::string way = json_of(scenario::swept_ways(before.root())->members[into->way].value);
  const std::vector<scenario::Member>& ways = scenario::swept_ways(narrowed.root())->members;
  for (std::size_t w = 0; w < ways.size(); ++w) {
    if (json_of(ways[w].value) == way)
      return scenario::child("/watch", w) +
             name.substr(name.find('/', into->pointer.find('/', 1) + 1));
  }
  return {};
}

}  // namespace

scenario::Document without_idle_axes(const scenario::Document& before, scenario::Document narrowed,
                                     const std::string& source) {
  if (!scenario::swept_ways(before.root()) || !scenario::swept_ways(narrowed.root()))
    return narrowed;
  const scenario::Node& axes = *before.root().find("sweep");
  const scenario::Node* const written = axes.find("where");
  std::string where = written != nullptr ? written->text : "";
  std::vector<std::pair<const scenario::Member*, std::string>> moved;
  for (const scenario::Member& axis : axes.members) {
    const std::string name = name_after(before, narrowed, axis.name);
    if (name == axis.name) continue;
    narrowed = narrowed.without(scenario::child("/sweep", axis.name));
    if (name.empty()) where = without_comparisons_of(where, axis.name);
    if (!name.empty()) moved.emplace_back(&axis, name);
  }
  for (const auto& [axis, name] : moved) {
    narrowed = value_or_fail(
        narrowed.with(scenario::child("/sweep", name), json_of(axis->value), source), kUsage);
    for (std::size_t at = 0; (at = find_axis(where, axis->name, at)) != std::string::npos; ++at)
      where.replace(at, axis->name.size(), name);
  }
  if (written == nullptr || where == written->text) return narrowed;
  return value_or_fail(narrowed.with("/sweep/where", scenario::in_quotes(where), source), kUsage);
}

std::optional<scenario::Document> with_setting_in_axis(const scenario::Document& document,
                                                       const std::string& axis,
                                                       const std::string& set) {
  const auto [key, value] = in_scenario_words(set);
  const scenario::Node* const list = node_at(document.root(), scenario::child("/sweep", axis));
  const std::vector<std::string> places = places_or_none(document, axis);
  if (places.empty() || list == nullptr || list->kind != scenario::Kind::list) return std::nullopt;
  const scenario::Document plain = document.without("/sweep");
  std::vector<std::string> values;
  const auto into = scenario::pointer_into_way(key);
  std::size_t index = 0;
  bool has_key = false;
  for (const scenario::Member& entry : list->members) {
    const std::string json = scenario::json_of(entry.value);
    std::optional<std::string> changed;
    if (!entry.value.members.empty() && (!into || into->way == index++)) {
      if (const auto world = plain.with(places.front(), json, ""))
        changed = set_inside(world.value(), places.front(), into ? into->pointer : key, value);
    }
    has_key = has_key || changed;
    // Values that differed only in this key are now one.
    if (!changed || !std::ranges::contains(values, *changed))
      values.push_back(changed.value_or(json));
  }
  if (!has_key) return std::nullopt;
  return with_axis_values(document, axis, values, "--set " + set);
}

scenario::Document with_axes_pinned(scenario::Document document,
                                    const std::vector<std::string>& set) {
  for (const std::string& text : set) {
    const std::string key = key_value(text, "--set").first;
    const std::vector<std::string> places = places_or_none(document, key);
    if (places.empty() || node_at(document.root(), scenario::child("/sweep", key)) == nullptr)
      continue;
    if (const scenario::Node* const own = node_at(document.root(), places.front()))
      document = with_axis_values(document, key, {scenario::json_of(*own)}, "--set " + text);
  }
  return document;
}

namespace {

bool overwrites(const scenario::Document& plain, const std::vector<std::string>& set_places,
                const scenario::Axis& axis, const std::vector<std::string>& swept_places) {
  for (const std::string& set_place : set_places) {
    for (const std::string& written : swept_places) {
      const std::string place = scenario::value_place(set_place);
      const std::string swept = scenario::value_place(written);
      const bool is_inside = place.starts_with(swept + "/");
      if (!is_inside && place != swept && !swept.starts_with(place + "/")) continue;
      const scenario::Node* const wanted = node_at(plain.root(), place);
      if (wanted == nullptr) continue;
      const auto keeps = [&](const std::string& value) {
        const auto world = plain.with(written, value, "");
        const scenario::Node* const found = world ? node_at(world.value().root(), place) : nullptr;
        return found != nullptr && scenario::json_of(*found) == scenario::json_of(*wanted);
      };
      if (is_inside ? std::ranges::none_of(axis.values, keeps)
                    : !std::ranges::all_of(axis.values, keeps))
        return true;
    }
  }
  return false;
}

}  // namespace

bool is_overruled(const scenario::Document& document, const std::string& set,
                  const scenario::Axis& axis) {
  const scenario::Document plain = document.without("/sweep");
  const std::string key = in_scenario_words(set).first;
  const auto own = scenario::axis_places(document, key);
  const auto swept = scenario::axis_places(document, axis.name);
  if (!own || !swept) return false;
  if (scenario::is_axis_of_ways(axis.name) ||
      (own.value().by_way.empty() && swept.value().by_way.empty()))
    return overwrites(plain, places_or_none(document, key), axis, swept.value().places);
  const std::vector<scenario::Member>& ways = scenario::swept_ways(document.root())->members;
  for (std::size_t w = 0; w < ways.size(); ++w) {
    const auto alone = plain.with("/watch", json_of(ways[w].value), "");
    if (alone &&
        overwrites(alone.value(), own.value().places_in(w), axis, swept.value().places_in(w)))
      return true;
  }
  return false;
}

}  // namespace flatline::loading
