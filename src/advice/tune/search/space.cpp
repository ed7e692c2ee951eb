#include "tune/search/space.hpp"

#include <algorithm>
#include <array>
#include <map>
#include <utility>

#include "flatline/base/evenly.hpp"
#include "flatline/base/text.hpp"
#include "flatline/study/dial.hpp"
#include "flatline/study/failure.hpp"
#include "scenario/node_sample.hpp"
#include "tune/trials/random_faults.hpp"

namespace flatline::study {
namespace {

using scenario::JudgedSetting;

// Values of a dial in the first look, all lines together and of each.
constexpr std::size_t kAllValues = 960;
constexpr std::size_t kMostValues = 96;
constexpr std::size_t kFewestValues = 10;
constexpr std::size_t kTriedByItself = 24;  // where each value is judged by itself
constexpr std::array<std::int64_t, 6> kWindows{10, 30, 100, 300, 1000, 3000};

// Evenly, with the first and the last; at most so many.
std::vector<detect::Value> thinned(const std::vector<detect::Value>& values, std::size_t most) {
  std::vector<detect::Value> out;
  for (const std::size_t i : evenly(values.size(), most)) out.push_back(values[i]);
  return out;
}

// What is tried besides the scenario's own detectors. Parameters that are not said are the
// defaults.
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

bool same_but_dial(const JudgedSetting& a, const JudgedSetting& b, std::size_t dial) {
  for (std::size_t i = 0; i < a.setting.size(); ++i) {
    if (i != dial && a.setting[i] != b.setting[i]) return false;
  }
  const auto guard = [](const JudgedSetting& s) {
    return s.guard ? std::pair(s.guard->pause, s.guard->hold) : std::pair(Duration{}, Duration{});
  };
  return a.info == b.info && a.dead_after == b.dead_after && a.check_every == b.check_every &&
         a.wall_clock == b.wall_clock && a.trust_after == b.trust_after && guard(a) == guard(b);
}

// Whether an axis says which values of the dial there are: one may be all.
bool has_axis_of_dial(const TuneRequest& request, const JudgedSetting& judged, std::size_t dial) {
  const std::string& name = judged.info->parameters[dial].name;
  const std::vector<scenario::Axis>& axes = request.base().sweep.axes;
  return std::any_of(axes.begin(), axes.end(), [&](const scenario::Axis& axis) {
    return axis.name == name || axis.name == judged.info->name + "." + name ||
           axis.name.ends_with("/" + judged.info->name + "/" + name);
  });
}

// The cells of the scenario's sweep, put together to lines.
std::vector<Line> given_lines(const TuneRequest& request, const Site& site, std::size_t number) {
  std::vector<Line> lines;
  for (const sweep::Cell& cell : site.worlds.front().world.cells) {
    const auto dial = dial_of(*cell.judged.info);
    const auto fits = [&](const Line& line) {
      return dial && line.detector == cell.detector &&
             same_but_dial(line.judged, cell.judged, *dial);
    };
    auto line = std::find_if(lines.begin(), lines.end(), fits);
    if (line == lines.end())
      line =
          lines.insert(lines.end(), {number, cell.detector, cell.judged, dial, {}, false, false});
    if (dial && cell.judged.setting[*dial]) line->values.push_back(*cell.judged.setting[*dial]);
  }
  for (Line& line : lines) {
    line.listed = line.values = ascending(line.values);
    if (!line.dial) continue;
    // Each value of the protocol's own `fall` or wait has a site, so nothing lies between them.
    const auto is_of_site = [&](const std::string& key) {
      return site.scenario().detectors[line.detector].by_protocol &&
             std::ranges::any_of(site.chosen,
                                 [&](const auto& axis) { return names_key(axis.first, key); });
    };
    const bool is_listed = line.values.size() > 1 ||
                           (site.scenario().push.asks && is_of_site("timeout")) ||
                           has_axis_of_dial(request, line.judged, *line.dial);
    line.given = is_of_site(line.judged.info->parameters[*line.dial].name) ||
                 (is_listed && !request.search_between);
  }
  return lines;
}

// Each line once more for other windows of its estimator.
void add_windows(std::vector<Line>& lines) {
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
      Line line = lines[l];
      line.judged.setting[at] = window;
      lines.push_back(std::move(line));
    }
  }
}

void add_detectors(std::vector<Line>& lines, const Site& site, std::size_t number) {
  const std::size_t own = lines.size();
  for (JudgedSetting& judged : known_detectors(site.interval())) {
    const bool is_there =
        std::any_of(lines.begin(), lines.begin() + static_cast<std::ptrdiff_t>(own),
                    [&](const Line& l) { return l.judged.info == judged.info; });
    if (is_there) continue;
    const auto dial = dial_of(*judged.info);
    std::vector<detect::Value> values{*judged.setting[*dial]};
    lines.push_back({number, site.scenario().detectors.size(), std::move(judged), dial,
                     std::move(values), false, false});
  }
}

Site at_interval(Site site, Duration interval) {
  for (Met& met : site.worlds) met.world.scenario.push.interval = interval;
  site.chosen.emplace_back("interval", format_duration(interval));
  return site;
}

// The same sites at other intervals, the longest first: to find the cheapest one, in small steps.
void add_intervals(std::vector<Site>& sites, bool is_cheap, Duration longest) {
  const std::vector<Site> own = sites;
  sites.clear();
  detect::ParameterInfo interval;
  interval.type = detect::ParameterType::duration;
  const auto around = [&](const Site& site) {
    const Duration most = is_cheap ? longest : std::min(longest, site.interval() * 5);
    const Duration least = is_cheap ? longest / 4 : site.interval() / 5;
    return values_between(interval, std::max(microseconds(1), std::min(least, most)), most,
                          is_cheap ? 140 : 12);
  };
  const std::vector<detect::Value> values = around(own.front());
  for (auto value = values.rbegin(); value != values.rend(); ++value) {
    for (const Site& site : own) sites.push_back(at_interval(site, std::get<Duration>(*value)));
  }
}

// One world for each combination of the world axes. A plan cuts a combination with very many cells
// into several worlds, and gives all waits of pings one world.
std::vector<sweep::World> worlds_of(const sweep::Plan& plan) {
  std::vector<sweep::World> out;
  for (std::size_t w = 0; w < plan.worlds.size(); ++w) {
    sweep::World world = plan.world(w);
    bool begins = w == 0 || plan.worlds[w].combination != plan.worlds[w - 1].combination;
    for (sweep::Cell& cell : std::exchange(world.cells, {})) {
      if (!cell.values.empty()) world.values = std::exchange(cell.values, {});
      if (std::exchange(begins, false) || world.values != out.back().values) out.push_back(world);
      out.back().cells.push_back(std::move(cell));
    }
  }
  return out;
}

// Puts the lines on the sites, with the values that are worth a try.
Space with_lines(const TuneRequest& request, std::vector<Site> sites, Duration longest) {
  Space space{std::move(sites), {}};
  for (std::size_t s = 0; s < space.sites.size(); ++s) {
    std::vector<Line> lines = given_lines(request, space.sites[s], s);
    if (request.search_detector) add_detectors(lines, space.sites[s], s);
    if (request.search_window) add_windows(lines);
    space.lines.insert(space.lines.end(), lines.begin(), lines.end());
  }

  const std::size_t count = std::clamp(kAllValues / std::max<std::size_t>(1, space.lines.size()),
                                       kFewestValues, kMostValues);
  std::size_t site = space.sites.size();
  std::optional<OrdinaryLink> link;
  for (Line& line : space.lines) {
    if (!line.dial) continue;
    if (line.given) {
      line.each_costs = !is_one_line(line.judged, *line.dial, line.values);
      continue;
    }
    if (line.site != site) link.emplace(space.sites[line.site].scenario());
    site = line.site;
    line.values = ascending(link->useful_values(line.judged, *line.dial,
                                                longest + space.sites[site].interval() * 2, count));
    line.each_costs = !is_one_line(line.judged, *line.dial, line.values);
    if (line.each_costs) line.values = thinned(line.values, kTriedByItself);
  }
  for (Site& one : space.sites) {
    for (Met& met : one.worlds) met.world.cells.clear();
  }
  return space;
}

}  // namespace

std::vector<detect::Value> ascending(std::vector<detect::Value> values) {
  std::sort(values.begin(), values.end());
  values.erase(std::unique(values.begin(), values.end()), values.end());
  return values;
}

bool sweeps_interval(const std::vector<Site>& sites) {
  return std::any_of(sites.begin(), sites.end(),
                     [&](const Site& site) { return site.interval() != sites.front().interval(); });
}

std::vector<detect::Value> slider_stops(const Line& line, const detect::Value& value) {
  constexpr std::size_t kStops = 150, kCostlyStops = 24;
  constexpr double kSliderReach = 2.5;
  const detect::ParameterInfo& dial = line.judged.info->parameters[*line.dial];
  const std::vector<detect::Value> far = values_around(dial, value, kSliderReach, 2);
  return even_values(dial, far.front(), far.back(), line.each_costs ? kCostlyStops : kStops);
}

bool names_key(const std::string& axis, const std::string& key) {
  return axis == key || axis.ends_with("." + key) || axis.ends_with("/" + key);
}

Chosen chosen_in(const sweep::Plan& plan, const std::vector<std::string>& values) {
  Chosen chosen;
  for (std::size_t a = 0; a < plan.world_axes.size(); ++a) {
    if (plan.settings[a]) chosen.emplace_back(plan.world_axes[a], values[a]);
  }
  return chosen;
}

std::vector<Site> sites_of(const TuneRequest& request) {
  std::vector<Site> sites;
  std::map<Chosen, std::size_t> place;
  const auto evidence = request.evidence();
  for (const sweep::Plan& plan : request.plans) {
    const bool is_host = request.plans.size() > 1;
    const double share =
        is_host ? plan.base.evidence->record.seconds() / evidence->record.seconds() : 1;
    std::vector<std::size_t> conditions(sites.size(), 0);  // of this plan so far, by site
    for (sweep::World& world : worlds_of(plan)) {
      const Chosen chosen = chosen_in(plan, world.values);
      const auto [at, is_new] = place.emplace(chosen, sites.size());
      if (is_new) sites.push_back({{}, chosen});
      conditions.resize(sites.size(), 0);
      sample_in_proportion(world.scenario);
      world.scenario.evidence = evidence;
      come_more_often(world.scenario.world, request.times, request.more_often);
      sites[at->second].worlds.push_back({std::move(world), conditions[at->second]++, share});
    }
  }
  return sites;
}

Space space_of(const TuneRequest& request, Duration longest, Duration longest_interval) {
  std::vector<Site> sites = sites_of(request);
  if (request.search_interval && !sweeps_interval(sites))
    add_intervals(sites, request.prefer == Preference::cheap, longest_interval);
  return with_lines(request, std::move(sites), longest);
}

Space space_at(const TuneRequest& request, Duration longest, Duration interval) {
  std::vector<Site> sites = sites_of(request);
  for (Site& site : sites) site = at_interval(std::move(site), interval);
  return with_lines(request, std::move(sites), longest);
}

}  // namespace flatline::study
