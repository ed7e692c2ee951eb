#include "tune/settings/space.hpp"

#include <algorithm>
#include <array>
#include <map>
#include <memory>
#include <set>
#include <utility>

#include "base/evenly.hpp"
#include "base/failure.hpp"
#include "base/text.hpp"
#include "conclusion/trials/worsening.hpp"
#include "scenario/node_sample.hpp"
#include "sweep/axes.hpp"
#include "sweep/counted_checks.hpp"
#include "sweep/dial.hpp"
#include "tune/settings/setting.hpp"

namespace flatline::study {
namespace {

using scenario::JudgedSetting;

constexpr int kAnswerIsNo = 10;  // the exit code of a sweep without a setting
// Values of a dial in the first look, all lines together and of each.
constexpr std::size_t kAllValues = 960;
constexpr std::size_t kMostValues = 96;
constexpr std::size_t kFewestValues = 10;
constexpr std::size_t kTriedByItself = 24;  // where each value is judged by itself

// Evenly, with the first and the last; at most so many.
std::vector<detect::Value> thinned(const std::vector<detect::Value>& values, std::size_t most) {
  std::vector<detect::Value> out;
  for (const std::size_t i : evenly(values.size(), most)) out.push_back(values[i]);
  return out;
}

// Line::where for one detector at a site.
auto where_at(const ClusterSetup& site, std::size_t detector) {
  std::vector<std::vector<std::string>> worlds;
  for (const WeightedWorld& met : site.worlds) worlds.push_back(met.world.values);
  return [axes = site.axes, scenario = std::make_shared<const scenario::Scenario>(site.scenario()),
          worlds, detector](const JudgedSetting& judged) {
    const std::vector<DetectorKey> keys = detector_keys(*scenario, detector, judged);
    return std::ranges::all_of(worlds,
                               [&](const auto& values) { return axes->allows(values, keys); });
  };
}

// Whether an axis says which values of the dial there are: one may be all.
bool is_dial_listed(const ClusterSetup& site, const SettingRange& line) {
  return std::ranges::any_of(
      detector_keys(site.scenario(), line.detector, line.judged),
      [&](const DetectorKey& key) { return key.is_dial && site.axes->lists(key.place); });
}

// Whether the counter keeps its `fall`. The scenario then lists what to compare, or it closes a
// connection at the first late answer.
bool keeps_fall(const ClusterSetup& site, const std::vector<SettingRange>& lines) {
  const auto& pull = std::get<protocol::PullSettings>(site.scenario().watch);
  return (pull.asks.connected && pull.fall == 1 && pull.rise == 1) ||
         site.axes->lists("/watch/pull/timeout") ||
         std::ranges::any_of(lines,
                             [&](const SettingRange& line) { return is_dial_listed(site, line); });
}

// The settings that a sweep chooses from, put together to lines.
std::vector<SettingRange> given_lines(const TuneRequest& request, const ClusterSetup& site,
                                      std::size_t number, bool is_counter_idle) {
  const bool has_where = !request.base().sweep.where.empty();
  const bool may_differ = has_where || summary_of(request.plans.front()).entries.is_system;
  std::map<std::string, std::set<std::size_t>> worlds_with;
  for (std::size_t w = 0; may_differ && w < site.worlds.size(); ++w) {
    for (const sweep::Cell& cell : site.worlds[w].world.cells)
      worlds_with[setting_key({}, cell.detector, cell.judged)].insert(w);
  }
  std::vector<SettingRange> lines;
  std::map<std::string, std::size_t> line_of;
  for (const sweep::Cell& cell : site.worlds.front().world.cells) {
    if ((is_counter_idle && is_counter(site.scenario(), cell.detector)) ||
        (may_differ &&
         worlds_with[setting_key({}, cell.detector, cell.judged)].size() < site.worlds.size()))
      continue;
    const auto dial = sweep::dial_of(*cell.judged.info);
    JudgedSetting rest = cell.judged;
    const auto value = dial ? std::exchange(rest.setting[*dial], std::nullopt) : std::nullopt;
    const auto [at, is_new] = line_of.emplace(setting_key({}, cell.detector, rest), lines.size());
    if (is_new) lines.push_back({number, cell.detector, cell.judged, dial, {}, false, false});
    if (value) lines[at->second].values.push_back(*value);
  }
  for (SettingRange& line : lines) {
    line.listed = line.values = ascending(line.values);
    if (!line.dial) continue;
    line.given = is_counter(site.scenario(), line.detector)
                     ? keeps_fall(site, lines)
                     : is_dial_listed(site, line) && !request.search_between;
    if (has_where) line.where = where_at(site, line.detector);
  }
  return lines;
}

// A setting has to hold under every condition, so "where" must allow it under each.
void drop_partial_sites(const sweep::Plan& plan, std::vector<ClusterSetup>& sites) {
  std::set<std::vector<std::string>> conditions;
  for (const ClusterSetup& site : sites) {
    for (const WeightedWorld& met : site.worlds) {
      std::vector<std::string> values;
      for (std::size_t a = 0; a < plan.settings.size(); ++a) {
        if (!plan.settings[a]) values.push_back(met.world.values[a]);
      }
      conditions.insert(std::move(values));
    }
  }
  std::erase_if(sites,
                [&](const ClusterSetup& site) { return site.worlds.size() < conditions.size(); });
}

// Each line once more for other windows of its estimator.
void add_windows(std::vector<SettingRange>& lines) {
  const std::size_t own = lines.size();
  for (std::size_t l = 0; l < own; ++l) {
    const detect::DetectorInfo& info = *lines[l].judged.info;
    const auto* parameter = detect::samples_parameter(info, lines[l].judged.setting);
    if (parameter == nullptr) continue;
    const auto at = static_cast<std::size_t>(parameter - info.parameters.data());
    for (const std::int64_t window : kWindows) {
      if (detect::check_value(*parameter, window) ||
          lines[l].judged.setting[at] == detect::Value(window))
        continue;
      SettingRange line = lines[l];
      line.judged.setting[at] = window;
      if (line.dial) line.listed = line.values = line.allowed(line.values);
      if (line.size() > 0) lines.push_back(std::move(line));
    }
  }
}

void add_detectors(std::vector<SettingRange>& lines, const ClusterSetup& site, std::size_t number) {
  const std::size_t own = lines.size();
  for (JudgedSetting& judged : known_detectors(site.interval())) {
    const bool is_there =
        std::any_of(lines.begin(), lines.begin() + static_cast<std::ptrdiff_t>(own),
                    [&](const SettingRange& l) { return l.judged.info == judged.info; });
    if (is_there) continue;
    const auto dial = sweep::dial_of(*judged.info);
    std::vector<detect::Value> values{*judged.setting[*dial]};
    lines.push_back({number, site.scenario().detectors.size(), std::move(judged), dial,
                     std::move(values), false, false});
  }
}

ClusterSetup at_interval(ClusterSetup site, Duration interval) {
  set_interval(site, interval);
  return site;
}

// The same sites at other intervals, the longest first: to find the cheapest one, in small steps.
void add_intervals(std::vector<ClusterSetup>& sites, bool is_cheap, Duration longest) {
  const std::vector<ClusterSetup> own = sites;
  sites.clear();
  detect::ParameterInfo interval;
  interval.type = detect::ParameterType::duration;
  const auto around = [&](const ClusterSetup& site) {
    const Duration most = is_cheap ? longest : std::min(longest, site.interval() * 5);
    const Duration least = is_cheap ? longest / 4 : site.interval() / 5;
    return sweep::values_between(interval, std::max(microseconds(1), std::min(least, most)), most,
                          is_cheap ? 140 : 12);
  };
  const std::vector<detect::Value> values = around(own.front());
  for (auto value = values.rbegin(); value != values.rend(); ++value) {
    for (const ClusterSetup& site : own)
      sites.push_back(at_interval(site, std::get<Duration>(*value)));
  }
}

// One world for each combination of the world axes. A plan cuts a combination with very many cells
// into several worlds, and gives several values of the keys of `pull` one world.
std::vector<sweep::World> worlds_of(const sweep::Plan& plan) {
  std::vector<sweep::World> out;
  for (std::size_t w = 0; w < plan.worlds.size(); ++w) {
    sweep::World world = plan.world(w);
    bool begins = w == 0 || plan.worlds[w].combination != plan.worlds[w - 1].combination ||
                  (sweep::has_checks_by_cell(world.scenario, sweep::axes_of(plan)) &&
                   (world.scenario.push.asks->timeout != out.back().scenario.push.asks->timeout ||
                    world.scenario.push.interval != out.back().scenario.push.interval));
    for (sweep::Cell& cell : std::exchange(world.cells, {})) {
      take_values_of(cell, plan, world);
      cell.values.clear();
      if (std::exchange(begins, false) || world.values != out.back().values) out.push_back(world);
      out.back().cells.push_back(std::move(cell));
    }
  }
  return out;
}

// Puts the lines on the sites, with the values that are worth a try.
Space with_lines(const TuneRequest& request, std::vector<ClusterSetup> sites, Duration longest) {
  drop_partial_sites(request.plans.front(), sites);
  Space space{std::move(sites), {}};
  const bool is_counter_idle = sweep::is_counter_idle(request.plans.front());
  for (std::size_t s = 0; s < space.sites.size(); ++s) {
    std::vector<SettingRange> lines = given_lines(request, space.sites[s], s, is_counter_idle);
    if (request.search_detector) add_detectors(lines, space.sites[s], s);
    if (request.search_window) add_windows(lines);
    space.lines.insert(space.lines.end(), lines.begin(), lines.end());
  }
  if (space.lines.empty()) fail_without_common_setting(request.plans.front());
  const std::size_t count = std::clamp(kAllValues / space.lines.size(), kFewestValues, kMostValues);
  std::size_t site = space.sites.size();
  std::optional<sweep::OrdinaryLink> link;
  for (SettingRange& line : space.lines) {
    if (!line.dial) continue;
    if (line.given) {
      line.each_costs = !costs_as_one_value(line.judged, *line.dial, line.values);
      continue;
    }
    if (line.setup != site) link.emplace(space.sites[line.setup].scenario());
    site = line.setup;
    line.values = ascending(link->useful_values(line.judged, *line.dial,
                                                longest + space.sites[site].interval() * 2, count));
    if (line.where) {
      line.values.insert(line.values.end(), line.listed.begin(), line.listed.end());
      line.values = line.allowed(ascending(line.values));
    }
    line.each_costs = !costs_as_one_value(line.judged, *line.dial, line.values);
    if (line.each_costs) line.values = thinned(line.values, kTriedByItself);
  }
  for (ClusterSetup& one : space.sites) {
    for (WeightedWorld& met : one.worlds) met.world.cells.clear();
  }
  return space;
}

}  // namespace

std::vector<detect::Value> ascending(std::vector<detect::Value> values) {
  std::sort(values.begin(), values.end());
  values.erase(std::unique(values.begin(), values.end()), values.end());
  return values;
}

bool sweeps_interval(const TuneRequest& request, const std::vector<ClusterSetup>& sites) {
  // "where" has chosen the other values for this interval.
  if (!request.base().sweep.where.empty() && !sites.front().axes->name_of_interval().empty())
    return true;
  return std::any_of(sites.begin(), sites.end(), [&](const ClusterSetup& site) {
    return site.interval() != sites.front().interval();
  });
}

std::vector<detect::Value> rounded_values(const SettingRange& line, std::size_t most) {
  std::vector<detect::Value> out = thinned(line.values, most);
  for (detect::Value& value : out) {
    const detect::Value round = sweep::rounder(line.judged.info->parameters[*line.dial], value).back();
    if (!line.allowed({round}).empty()) value = round;
  }
  return ascending(std::move(out));
}

Chosen chosen_in(const sweep::Plan& plan, const std::vector<std::string>& values) {
  Chosen chosen;
  for (std::size_t a = 0; a < plan.world_axes.size(); ++a) {
    if (plan.settings[a] && !values[a].empty()) chosen.emplace_back(plan.world_axes[a], values[a]);
  }
  return chosen;
}

std::vector<ClusterSetup> sites_of(const TuneRequest& request) {
  std::vector<ClusterSetup> sites;
  std::map<Chosen, std::size_t> place;
  const auto evidence = request.evidence();
  const auto axes = std::make_shared<const GridAxes>(request.plans.front());
  for (const sweep::Plan& plan : request.plans) {
    const bool is_host = request.plans.size() > 1;
    const double share =
        is_host ? plan.base.evidence->record.seconds() / evidence->record.seconds() : 1;
    std::vector<std::size_t> conditions(sites.size(), 0);  // of this plan so far, by site
    for (sweep::World& world : worlds_of(plan)) {
      const Chosen chosen = chosen_in(plan, world.values);
      const auto [at, is_new] = place.emplace(chosen, sites.size());
      if (is_new) sites.push_back({{}, chosen, axes});
      conditions.resize(sites.size(), 0);
      sample_in_proportion(world.scenario);
      world.scenario.evidence = evidence;
      conclusion::come_more_often(world.scenario, request.times, request.more_often);
      std::string system;
      for (std::size_t a = 0; summary_of(plan).entries.is_system && a < world.values.size(); ++a)
        system += (scenario::is_axis_of_ways(plan.world_axes[a]) ? "" : world.values[a]) + "\n";
      sites[at->second].worlds.push_back(
          {std::move(world), conditions[at->second]++, share, system});
    }
  }
  const auto is_unsafe = [](const ClusterSetup& site) {
    return sweep::has_two_holders(site.scenario());
  };
  if (!std::ranges::all_of(sites, is_unsafe)) std::erase_if(sites, is_unsafe);
  return sites;
}

Space space_of(const TuneRequest& request, Duration longest, Duration longest_interval) {
  std::vector<ClusterSetup> sites = sites_of(request);
  if (request.search_interval && !sweeps_interval(request, sites))
    add_intervals(sites, request.prefer == Preference::cheap, longest_interval);
  return with_lines(request, std::move(sites), longest);
}

std::vector<JudgedSetting> known_detectors(Duration interval) {
  const std::string floor = format_duration(interval);
  std::vector<JudgedSetting> out;
  using Values = std::initializer_list<std::pair<std::string_view, std::string_view>>;
  const auto add = [&](const char* name, Values values) {
    const detect::DetectorInfo* info = detect::find_detector(name);
    out.push_back({info, value_or_fail(detect::read_setting(*info, values), kFailed)});
  };
  add("fixed_timeout", {{"timeout", "1s"}});
  add("nfd_e", {{"safety_margin", "1s"}});
  add("two_window", {{"safety_margin", "1s"}});
  add("phi_normal", {{"threshold", "8"}, {"min_deviation", floor}});
  add("phi_exponential", {{"threshold", "8"}});
  add("cassandra", {});
  return out;
}

void fail_without_common_setting(const sweep::Plan& plan) {
  if (summary_of(plan).entries.is_system)
    fail(kInvalid,
         "the entries of \"watch\" have different detectors or axes; expected one setting for all "
         "groups of nodes. flatline sweep judges them together");
  fail(kAnswerIsNo,
       "\"where\" allows no setting under every condition; expected one that tune can judge under "
       "all of them");
}

}  // namespace flatline::study
