#include "conclusion/search/tunables.hpp"

#include <algorithm>
#include <cmath>
#include <ranges>

#include "base/text.hpp"
#include "detect/program.hpp"
#include "flatline/random/distribution.hpp"
#include "init/starter_parts.hpp"
#include "loading/completion.hpp"
#include "rare/model_queries.hpp"
#include "rare/tails.hpp"
#include "scenario/axis_places.hpp"
#include "scenario/keys.hpp"
#include "scenario/node.hpp"
#include "scenario/places.hpp"
#include "sweep/dial.hpp"

namespace flatline::conclusion {
namespace {

double size_of_text(const std::string& text) {
  if (const auto number = parse_number(text)) return number.value();
  const auto time = parse_duration(text);
  return time ? time.value().seconds() : kAbsent;
}

// Describes the keys of one protocol and its detectors.
class KeyFinder {
 public:
  KeyFinder(const loading::LoadedScenario& loaded, const Tunable& of)
      : loaded_(loaded),
        of_(of),
        way_(of.way.value_or(0)),
        resolved_(scenario::parse_node(scenario::resolved_json(*of.scenario), "").value()) {}

  [[nodiscard]] std::optional<TunedKey> of_protocol(Tunes part) const {
    const std::string& protocol = resolved_.find("watch")->members.front().name;
    const scenario::Key* const key = scenario::tuned_key(protocol, part);
    if (key == nullptr) return std::nullopt;
    const std::string name(key->name), place = "/watch/" + protocol + "/" + name;
    const bool is_count = key->takes == Takes::count;
    const std::string in_way = "/watch/" + std::to_string(way_) + "/" + protocol + "/" + name;
    return described({"", place, !is_count, is_count}, {name, of_.way ? in_way : place});
  }

  [[nodiscard]] std::optional<TunedKey> of_detector(const std::string& name,
                                                    detect::ParameterType type) const {
    const std::string labelled = of_.entry().label + "." + name;
    const auto places = of_.alone.places(labelled);
    if (!places) return std::nullopt;
    const std::string& place = places.value().front();
    return described(
        {"", place, type == detect::ParameterType::duration, type == detect::ParameterType::count},
        {name, labelled, place});
  }

 private:
  // The axis is the user's, or else has the first of the names that sets nothing else. There is no
  // key if the user's axis replaces a whole object around it, or has words among its values.
  [[nodiscard]] std::optional<TunedKey> described(TunedKey key,
                                                  const std::vector<std::string>& names) const {
    if (const scenario::Node* const own = scenario::node_at(resolved_, key.place))
      key.own = size_of_text(own->text);
    for (const scenario::Axis& axis : loaded_.scenario.sweep.axes) {
      const scenario::AxisPlaces places =
          scenario::axis_places(loaded_.document, axis.name).value();
      const auto is_around = [&](const std::string& one) {
        return key.place.starts_with(one + "/");
      };
      const bool is_of_ways = scenario::is_axis_of_ways(axis.name);
      if (!is_of_ways && std::ranges::any_of(places.places_in(way_), is_around))
        return std::nullopt;
      if (!std::ranges::contains(places.places_in(way_), key.place)) continue;
      key.axis = axis.name;
      key.listed =
          axis.values | std::views::transform(size_of_text) | std::ranges::to<std::vector>();
      if (std::ranges::any_of(key.listed, [](double one) { return std::isnan(one); }))
        return std::nullopt;
      std::ranges::sort(key.listed);
      return key;
    }
    const auto name = std::ranges::find_if(names, [&](auto& one) { return sets_only(one, key); });
    if (name == names.end()) return std::nullopt;
    key.axis = *name;
    return key;
  }

  [[nodiscard]] bool sets_only(const std::string& name, const TunedKey& key) const {
    const auto found = scenario::axis_places(loaded_.document, name);
    if (!found || found.value().places != std::vector{key.place}) return false;
    const scenario::Node* const ways = scenario::swept_ways(loaded_.document.root());
    if (!of_.way || !key.place.starts_with("/watch/")) return true;
    for (std::size_t w = 0; w < ways->members.size(); ++w) {
      if (found.value().places_in(w).empty() == (w == way_)) return false;
    }
    return true;
  }

  const loading::LoadedScenario& loaded_;
  const Tunable& of_;
  std::size_t way_;
  scenario::Node resolved_;
};

void find_protocol_waits(const KeyFinder& keys, Tunable& out) {
  out.wait = keys.of_protocol(Tunes::wait);
  out.second = keys.of_protocol(Tunes::answer_wait);
  if (!out.wait || !out.second) return;
  if (loading::is_single_ping(*out.scenario) && out.wait->listed.empty())
    out.wait = std::exchange(out.second, std::nullopt);
}

void find_keys(const loading::LoadedScenario& loaded, bool is_system, Tunable& out) {
  const KeyFinder keys(loaded, out);
  const scenario::DetectorEntry& entry = out.entry();
  // Each entry of a system keeps the values of its own protocol.
  if (!is_system) out.interval = keys.of_protocol(Tunes::interval);
  if (out.interval && std::isnan(out.interval->own)) {
    out.is_held = true;
    out.interval->own = std::round(1000 * out.own_interval_s()) / 1000;
  }
  if (entry.by_protocol) {
    if (!is_system) find_protocol_waits(keys, out);
  } else if (const auto dial = sweep::dial_of(*entry.info);
             dial && !detect::is_program(*entry.info)) {
    const detect::ParameterInfo& parameter = entry.info->parameters[*dial];
    out.wait = keys.of_detector(parameter.name, parameter.type);
    if (entry.dead_after)
      out.second = keys.of_detector("dead_after", detect::ParameterType::duration);
  }
}

}  // namespace

std::string TunedKey::text(double value) const {
  constexpr int kAllDigits = 15;
  return is_time ? format_duration(duration_of(value)) : format_number(value, kAllDigits);
}

bool Tunable::waits_for_answer() const {
  return wait && wait->is_time && entry().by_protocol && scenario->push.asks;
}

bool Tunable::shares_worlds() const {
  const auto& asks = scenario->push.asks;
  return !scenario->team && !(entry().by_protocol && asks && asks->connects_anew());
}

std::vector<Tunable> tunables_in(const loading::LoadedScenario& loaded, bool is_system) {
  const scenario::Document plain = loaded.document.without("/sweep");
  const scenario::Node* const ways =
      is_system ? nullptr : scenario::swept_ways(loaded.document.root());
  scenario::ReadOptions options = loaded.options;
  options.sweep = false;
  std::vector<Tunable> out;
  for (std::size_t w = 0; w < (ways != nullptr ? ways->members.size() : 1); ++w) {
    const scenario::Document alone =
        ways != nullptr ? plain.with("/watch", json_of(ways->members[w].value), "").value() : plain;
    auto read = scenario::read_scenario(alone, loaded.folder, options);
    if (!read) continue;
    const auto own = std::make_shared<const scenario::Scenario>(std::move(read).value());
    for (std::size_t d = 0; d < own->detectors.size(); ++d) {
      // The counter of `pull` takes no part beside the user's detectors.
      if (d > 0 && own->detectors[d].by_protocol) continue;
      out.push_back({ways != nullptr ? std::optional(w) : std::nullopt, alone, own, d});
      find_keys(loaded, is_system, out.back());
    }
  }
  return out;
}

double healthy_answer_s(const scenario::Scenario& scenario, double late_share) {
  // A check that opens its own connection takes two round trips.
  const std::int64_t trips = scenario.push.asks && scenario.push.asks->connects_anew() ? 4 : 2;
  Duration wait = milliseconds(1);
  rare::for_each_rule(scenario.world, [&](const world::LinkRule& rule) {
    if (!rule.delay) return;
    const rare::Tails tails(random::compile(*rule.delay).value());
    while (wait < hours(1) && tails.above(wait / trips).share > late_share)
      wait = init::round_above(wait + nanoseconds(1));
  });
  return wait.seconds();
}

}  // namespace flatline::conclusion
