// The user's own scenario with the setting in it: who doubts a figure runs it.

#include <algorithm>

#include "base/failure.hpp"
#include "results/store.hpp"
#include "tune/settings/setting.hpp"

namespace flatline::study {
namespace {

// The world with the chosen setting alone; the others are the values of an axis.
scenario::Scenario alone(const TuneRequest& request, const SettingRange& line,
                         const sweep::World& world) {
  scenario::Scenario out = world.scenario;
  out.targets = request.targets;
  scenario::DetectorEntry entry;
  static_cast<scenario::JudgedSetting&>(entry) = line.judged;
  entry.label = entry.info->name;
  entry.by_protocol =
      entry.info->of_team() || (request.system && out.push.asks && !out.push.asks->connects_anew());
  const bool is_of_pull = line.dial && is_counter(out, line.detector);
  if (is_of_pull) {
    entry.by_protocol = true;
    std::get<protocol::PullSettings>(out.watch).fall =
        std::get<std::int64_t>(*entry.setting[*line.dial]);
  }
  out.detectors = {entry};
  out.sweep = {};
  if (line.dial && line.values.size() > 1) {
    scenario::Axis axis{
        (is_of_pull ? "" : entry.label + ".") + entry.info->parameters[*line.dial].name, {}};
    for (const detect::Value& value : line.values)
      axis.values.push_back(detect::format_value(value));
    out.sweep.axes = {std::move(axis)};
  }
  return out;
}

// What a scenario names, as it was recorded or as it lies on disk.
std::string text_of_file(const TuneRequest& request, std::size_t host, const std::string& path) {
  if (host < request.origin.files.size()) {
    for (const report::SideFile& file : request.origin.files[host]) {
      if (file.name == path) return file.text;
    }
  }
  return value_or_fail(results::read_file(path), kInputOutput);
}

}  // namespace

std::vector<report::SideFile> scenario_files(const TuneRequest& request, const ClusterSetup& site,
                                     const SettingRange& line) {
  std::vector<sweep::World> worlds;
  for (const WeightedWorld& met : site.worlds) worlds.push_back(met.world);
  const bool has_hosts = request.plans.size() > 1 && request.plans.size() == worlds.size();
  std::vector<report::SideFile> out, drawn_from;
  for (std::size_t w = 0; w < (has_hosts ? worlds.size() : 1); ++w) {
    const std::string host = has_hosts ? "host-" + std::to_string(w + 1) + "-" : "";
    const std::string text = scenario::resolved_json(alone(request, line, worlds[w]));
    const std::vector<sweep::NamedFile>& files = request.plans[w].files;
    const auto beside = [&](const std::string& path) {
      const auto found =
          std::find_if(files.begin(), files.end(),
                       [&](const sweep::NamedFile& file) { return file.path == path; });
      return host + (found == files.end() ? path : found->name);
    };
    out.push_back(
        {host + "scenario.json", files.empty() ? text : scenario::with_files_named(text, beside)});
    for (const sweep::NamedFile& file : files)
      drawn_from.push_back({beside(file.path), text_of_file(request, w, file.path)});
  }
  out.insert(out.end(), drawn_from.begin(), drawn_from.end());
  return out;
}

}  // namespace flatline::study
