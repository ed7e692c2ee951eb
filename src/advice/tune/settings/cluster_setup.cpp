// Gives the single settings of a range, and tells what they cost to simulate.

#include "tune/settings/cluster_setup.hpp"

#include <algorithm>

#include "scenario/node_sample.hpp"

namespace flatline::study {

std::vector<std::size_t> ClusterSetup::entries_with(std::size_t world) const {
  if (worlds[world].system.empty()) return {world};
  std::vector<std::size_t> out;
  for (std::size_t w = 0; w < worlds.size(); ++w) {
    if (worlds[w].system == worlds[world].system) out.push_back(w);
  }
  return out;
}

std::size_t ClusterSetup::nodes() const {
  std::size_t most = 0;
  for (std::size_t w = 0; w < worlds.size(); ++w) {
    std::size_t all = 0;
    for (const std::size_t e : entries_with(w)) all += watched_in_all(worlds[e].world.scenario);
    most = std::max(most, all);
  }
  return most;
}

scenario::JudgedSetting SettingRange::setting(std::size_t i) const {
  scenario::JudgedSetting out = judged;
  if (dial) out.setting[*dial] = values[i];
  return out;
}

std::vector<detect::Value> SettingRange::allowed(std::vector<detect::Value> wanted) const {
  if (!where) return wanted;
  scenario::JudgedSetting one = judged;
  std::erase_if(wanted, [&](const detect::Value& value) {
    one.setting[*dial] = value;
    return !where(one);
  });
  return wanted;
}

bool costs_as_one_value(const scenario::JudgedSetting& judged, std::size_t dial,
                        const std::vector<detect::Value>& values) {
  // A detector that checks now and then, or waits for several heartbeats, is judged value by value.
  if (judged.check_every || judged.guard || judged.trust_after > 1) return false;
  std::vector<detect::Setting> ends(2, judged.setting);
  ends[0][dial] = values.front();
  ends[1][dial] = values.back();
  const auto family = detect::make_family(*judged.info, ends, {seconds(1), nullptr, true});
  return family->lines() == 1 && !family->sloped();
}

}  // namespace flatline::study
