#include "tune/search/opened.hpp"

#include <algorithm>
#include <set>

#include "base/failure.hpp"
#include "conclusion/search/line.hpp"
#include "scenario/node.hpp"
#include "scenario/write.hpp"
#include "sweep/dial.hpp"
#include "tune/settings/space.hpp"

namespace flatline::study {
namespace {

void add_known_detectors(loading::LoadedScenario& loaded) {
  const scenario::Scenario& own = loaded.scenario;
  if (own.team || loaded.document.root().find("detectors") == nullptr) return;
  for (const scenario::JudgedSetting& known : known_detectors(own.push.interval)) {
    if (std::ranges::contains(own.detectors, known.info, &scenario::DetectorEntry::info)) continue;
    scenario::Node values = scenario::object_node();
    for (const auto& [parameter, value] : std::views::zip(known.info->parameters, known.setting)) {
      if (value) add(values, parameter.name, scenario::setting_node(detect::format_value(*value)));
    }
    loaded.document = value_or_fail(
        loaded.document.with("/detectors/-", json_of(scenario::one(known.info->name, values)),
                             "--search"),
        kInvalid);
  }
}

void add_window_axes(loading::LoadedScenario& loaded) {
  for (const scenario::DetectorEntry& entry : loaded.scenario.detectors) {
    const detect::ParameterInfo* const window =
        detect::samples_parameter(*entry.info, entry.setting);
    if (window == nullptr) continue;
    const conclusion::TunedKey key{entry.label + "." + window->name, "", false, true};
    const auto sets_it = [&](const scenario::Axis& axis) {
      return axis.name == window->name || axis.name == key.axis;
    };
    if (std::ranges::any_of(loaded.scenario.sweep.axes, sets_it)) continue;
    std::set sizes{sweep::size_of(
        *entry.setting[static_cast<std::size_t>(window - entry.info->parameters.data())])};
    for (const std::int64_t size : kWindows) {
      if (!detect::check_value(*window, size)) sizes.insert(static_cast<double>(size));
    }
    loaded.document = with_values(loaded.document, key, {sizes.begin(), sizes.end()});
  }
}

}  // namespace

loading::LoadedScenario opened(loading::LoadedScenario loaded, const TuneRequest& request) {
  if (request.search_between) {
    for (const conclusion::Tunable& one : conclusion::tunables_in(loaded, false)) {
      if (one.wait)
        loaded.document = loaded.document.without(scenario::child("/sweep", one.wait->axis));
    }
  }
  if (request.search_detector) add_known_detectors(loaded);
  read_again(loaded);
  if (request.search_window) add_window_axes(loaded);
  read_again(loaded);
  return loaded;
}

}  // namespace flatline::study
