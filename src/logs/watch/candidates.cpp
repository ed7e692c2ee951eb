// Expands the --detector, --set and --axis of `flatline watch` into the list of settings to try.

#include "watch/candidates.hpp"

#include <algorithm>

#include "base/failure.hpp"
#include "base/text.hpp"
#include "product_study/load.hpp"

namespace flatline::study {
namespace {

using TypedSettings = std::vector<std::pair<std::string, std::string>>;

constexpr const char* kUsualDetector = "fixed_timeout";
constexpr std::size_t kMostCandidates = 1000;

bool has_parameter(const std::string& detector, const std::string& name) {
  const auto& parameters = detect::find_detector(detector)->parameters;
  return std::ranges::any_of(parameters, [&](const auto& one) { return one.name == name; });
}

// The key without the detector's prefix; empty if the key does not apply to this detector.
std::string own_name(const std::string& key, const std::string& detector,
                     const std::vector<std::string>& all) {
  if (const std::size_t dot = key.find('.'); dot != std::string::npos)
    return key.substr(0, dot) == detector ? key.substr(dot + 1) : "";
  const bool is_parameter =
      std::ranges::any_of(all, [&](const std::string& one) { return has_parameter(one, key); });
  return key == "interval" || (is_parameter && !has_parameter(detector, key)) ? "" : key;
}

void add_usual(ReplayRequest& request) {
  if (request.detectors.empty()) request.detectors = {kUsualDetector};
  if (std::count(request.detectors.begin(), request.detectors.end(), kUsualDetector) == 0) return;
  for (const std::vector<std::string>* given : {&request.settings, &request.axes}) {
    for (const std::string& text : *given) {
      if (own_name(text.substr(0, text.find('=')), kUsualDetector, request.detectors) == "timeout")
        return;
    }
  }
  request.axes.push_back(std::string(kUsualDetector) + ".timeout=2s,3s,5s,10s,20s,30s,60s");
}

// Each combination of the axes that concern the detector; the last axis changes fastest.
std::vector<TypedSettings> combinations_of(const ReplayRequest& request,
                                           const std::string& detector) {
  std::vector<scenario::Axis> axes;
  axes.reserve(request.axes.size() + request.settings.size());
  for (const std::string& text : request.axes)
    axes.push_back(value_or_fail(scenario::parse_axis(text), kUsage));
  for (const std::string& text : request.settings) {
    const auto [key, value] = loading::key_value(text, "--set");
    axes.push_back({key, {value}});
  }
  std::vector<TypedSettings> out(1);
  for (const scenario::Axis& axis : axes) {
    const std::string name = own_name(axis.name, detector, request.detectors);
    if (name.empty()) continue;
    const auto is_it = [&](const auto& one) { return one.first == name; };
    if (std::ranges::any_of(out.front(), is_it))
      fail(kUsage, name + " is given twice; expected one --axis or one --set for it");
    std::vector<TypedSettings> longer;
    for (const TypedSettings& before : out) {
      for (const std::string& value : axis.values)
        longer.emplace_back(before).emplace_back(name, value);
    }
    out = std::move(longer);
  }
  return out;
}

}  // namespace

WatchedCandidates candidates_of(ReplayRequest request) {
  add_usual(request);
  const Judged all = judged_of(request);
  if (all.world.cells.size() > kMostCandidates)
    fail(kUsage, "the axes make " + std::to_string(all.world.cells.size()) +
                     " settings; expected at most " + std::to_string(kMostCandidates));
  WatchedCandidates out;
  out.interval = all.interval;
  for (const std::string& detector : request.detectors) {
    if (std::count(request.detectors.begin(), request.detectors.end(), detector) > 1)
      fail(kUsage, "--detector " + detector + " is given twice; expected --axis for its settings");
    for (const TypedSettings& typed : combinations_of(request, detector)) {
      ReplayRequest one{{detector},
                        {},
                        {},
                        all.interval.ns > 0 ? format_duration(all.interval) : "",
                        request.unit};
      for (const auto& [name, value] : typed)
        one.settings.push_back(std::string(name).append("=").append(value));
      out.settings.push_back(judged_of(one).world.cells.front().judged);
      out.rows.push_back({detector, typed});
      if (!out.settings.back().dead_after) continue;
      out.rows.push_back({detector, typed});
      out.rows.back().settings.emplace_back("state", "dead");
    }
  }
  return out;
}

}  // namespace flatline::study
