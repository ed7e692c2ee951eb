// Lists the keys that make up a setting of a scenario, and finds the sweep axes that set them.

#include "tune/settings/setting.hpp"

#include <algorithm>
#include <optional>
#include <utility>
#include <variant>

#include "base/failure.hpp"
#include "base/text.hpp"

namespace flatline::study {
namespace {

// `entry` is the place of the detector's entry, with a final slash.
std::vector<DetectorKey> keys_below(const std::string& entry,
                                    const scenario::JudgedSetting& judged) {
  // A new member of JudgedSetting stops this line from compiling, so that it gets a key.
  const auto& [info, values, dead_after, check_every, wall_clock, guard, trust_after] = judged;
  std::vector<DetectorKey> out;
  for (std::size_t i = 0; i < values.size(); ++i) {
    const detect::ParameterInfo& parameter = info->parameters[i];
    if (values[i])
      out.push_back({parameter.name, entry + info->name + "/" + parameter.name, *values[i],
                     values[i] == parameter.default_value, parameter.dial});
  }
  if (dead_after) out.push_back({"dead_after", entry + "dead_after", *dead_after});
  if (check_every) out.push_back({"check_every", entry + "check_every", *check_every});
  out.push_back({"trust_after", entry + "trust_after", trust_after, trust_after == 1});
  out.push_back(
      {"clock", entry + "clock", std::string(wall_clock ? "wall" : "monotonic"), !wall_clock});
  if (guard) {
    out.push_back({"pause", entry + "guard/pause", guard->pause});
    out.push_back({"hold", entry + "guard/hold", guard->hold});
  }
  return out;
}

}  // namespace

bool is_counter(const scenario::Scenario& scenario, std::size_t detector) {
  return std::holds_alternative<protocol::PullSettings>(scenario.watch) &&
         detector < scenario.detectors.size() && scenario.detectors[detector].by_protocol;
}

std::vector<DetectorKey> detector_keys(const scenario::Scenario& scenario, std::size_t detector,
                                       const scenario::JudgedSetting& judged) {
  if (scenario.team) return {};
  std::vector<DetectorKey> out = keys_below("/detectors/" + std::to_string(detector) + "/", judged);
  if (!is_counter(scenario, detector)) return out;
  // The counter's own times include retries and waits. An operator sets those of the protocol.
  for (DetectorKey& key : out) {
    key.place = "/watch/pull/" + key.name;
    if (key.name == "interval") key.value = scenario.push.interval;
    if (key.name == "timeout") key.value = scenario.push.asks->timeout;
  }
  return out;
}

std::string setting_key(const Chosen& chosen, std::size_t detector,
                        const scenario::JudgedSetting& judged) {
  std::string out = std::to_string(detector) + judged.info->name;
  const auto add = [&](const std::string& name, const std::string& value) {
    out.append("\n").append(name).append("=").append(value);
  };
  for (const auto& [name, value] : chosen) {
    const auto time = parse_duration(value);
    add(name, time.ok() ? format_duration(time.value()) : value);
  }
  for (const DetectorKey& key : keys_below("", judged))
    add(key.place, detect::format_value(key.value));
  return out;
}

GridAxes::GridAxes(const sweep::Plan& plan)
    : axes_(sweep::axes_of(plan)), where_(sweep::where_of(plan)) {}

std::string GridAxes::name_at(const std::string& place) const {
  const auto axis = std::ranges::find_if(
      axes_, [&](const auto& one) { return std::ranges::contains(one.places, place); });
  return axis == axes_.end() ? "" : axis->axis.name;
}

std::string GridAxes::name_of_interval() const {
  for (const auto& axis : axes_) {
    if (axis.is_setting && !axis.of_detectors && axis.key() == "interval") return axis.axis.name;
  }
  return "";
}

bool GridAxes::lists(const std::string& place) const {
  return std::ranges::any_of(axes_, [&](const auto& axis) {
    return std::ranges::any_of(axis.places, [&](const std::string& own) {
      return own == place || (axis.axis.values.size() > 1 && place.starts_with(own + "/"));
    });
  });
}

bool GridAxes::allows(const std::vector<std::string>& world_values,
                      const std::vector<DetectorKey>& keys) const {
  if (where_.empty()) return true;
  // A condition knows only the values of its axes, so each axis gets the value that is asked about.
  std::vector<scenario::Axis> axes;
  std::vector<std::optional<std::size_t>> taken;
  auto world_value = world_values.begin();
  for (const auto& axis : axes_) {
    axes.push_back(axis.axis);
    taken.emplace_back();
    const auto key = std::ranges::find_if(keys, [&](const DetectorKey& one) {
      return std::ranges::contains(axis.places, one.place);
    });
    if (axis.of_detectors && key == keys.end()) continue;
    const std::string value = axis.of_detectors ? detect::format_value(key->value) : *world_value++;
    if (value.empty()) continue;  // The protocol lacks the key.
    std::vector<std::string>& values = axes.back().values;
    taken.back() = static_cast<std::size_t>(std::ranges::find(values, value) - values.begin());
    if (taken.back() == values.size()) values.push_back(value);
  }
  return value_or_fail(scenario::Condition::parse(where_, axes), kFailed).holds(taken);
}

void set_interval(ClusterSetup& setup, Duration interval) {
  for (WeightedWorld& weighted : setup.worlds) {
    scenario::Scenario& scenario = weighted.world.scenario;
    const Duration longer = interval - std::exchange(scenario.push.interval, interval);
    if (auto* pull = std::get_if<protocol::PullSettings>(&scenario.watch))
      pull->interval = interval;
    for (sweep::Cell& cell : weighted.world.cells) {
      if (!is_counter(scenario, cell.detector)) continue;
      for (std::size_t i = 0; i < cell.judged.setting.size(); ++i) {
        if (cell.judged.info->parameters[i].name == "interval")
          std::get<Duration>(*cell.judged.setting[i]) += longer;
      }
    }
  }
  const std::string axis = setup.axes->name_of_interval();
  choose_value(setup, axis.empty() ? "interval" : axis, format_duration(interval));
}

void choose_value(ClusterSetup& setup, const std::string& name, const std::string& value) {
  const auto known = std::ranges::find(setup.chosen, name, &Chosen::value_type::first);
  (known == setup.chosen.end() ? setup.chosen.emplace_back() : *known) = {name, value};
}

}  // namespace flatline::study
