#include "study/set_in_axes.hpp"

#include <algorithm>
#include <utility>

#include "flatline/base/holds.hpp"
#include "flatline/scenario/node.hpp"
#include "flatline/study/failure.hpp"
#include "scenario/places.hpp"
#include "study/loading.hpp"

namespace flatline::study {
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

}  // namespace

std::optional<scenario::Document> with_setting_in_axis(const scenario::Document& document,
                                                       const std::string& axis,
                                                       const std::string& set) {
  const auto [key, value] = in_scenario_words(set);
  const scenario::Node* const list = node_at(document.root(), scenario::child("/sweep", axis));
  const std::vector<std::string> places = places_or_none(document, axis);
  if (places.empty() || list == nullptr || list->kind != scenario::Kind::list) return std::nullopt;
  const scenario::Document plain = document.without("/sweep");
  std::vector<std::string> values;
  bool has_key = false;
  for (const scenario::Member& entry : list->members) {
    const std::string json = scenario::json_of(entry.value);
    std::optional<std::string> changed;
    if (!entry.value.members.empty()) {
      if (const auto world = plain.with(places.front(), json, ""))
        changed = set_inside(world.value(), places.front(), key, value);
    }
    has_key = has_key || changed;
    // Values that differed only in this key are now one.
    if (!changed || !holds(values, *changed)) values.push_back(changed.value_or(json));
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

bool is_overruled(const scenario::Document& document, const std::string& set,
                  const scenario::Axis& axis) {
  const scenario::Document plain = document.without("/sweep");
  for (const std::string& place : places_or_none(document, in_scenario_words(set).first)) {
    for (const std::string& swept : places_or_none(document, axis.name)) {
      const bool is_inside = place.starts_with(swept + "/");
      if (!is_inside && place != swept && !swept.starts_with(place + "/")) continue;
      const scenario::Node* const wanted = node_at(plain.root(), place);
      if (wanted == nullptr) continue;
      const auto keeps = [&](const std::string& value) {
        const auto world = plain.with(swept, value, "");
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

}  // namespace flatline::study
