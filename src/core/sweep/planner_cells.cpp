// The cells of a world: its detectors, with the values of the axes written into them.

#include <algorithm>
#include <utility>

#include "base/text.hpp"
#include "detect/program.hpp"
#include "sweep/planner.hpp"

namespace flatline::sweep {

std::optional<std::size_t> detector_of(const std::string& place) {
  constexpr std::string_view kPrefix = "/detectors/";
  if (!place.starts_with(kPrefix)) return std::nullopt;
  const std::size_t end = place.find('/', kPrefix.size());
  const auto index =
      parse_count(std::string_view(place).substr(kPrefix.size(), end - kPrefix.size()));
  if (!index.ok()) return std::nullopt;
  return static_cast<std::size_t>(index.value());
}

std::string leaf_of(const std::string& place) {
  return place.substr(place.find_last_of('/') + 1);
}

namespace {

using scenario::DetectorEntry;

// "/detectors/3/guard/pause" -> "guard/pause".
std::string below_detector(const std::string& place) {
  const std::size_t index = place.find('/', 1);
  const std::size_t slash = index == std::string::npos ? index : place.find('/', index + 1);
  return slash == std::string::npos ? std::string() : place.substr(slash + 1);
}

// Writes one value of an axis into what an entry has besides its detector; gives back whether the
// place is there.
bool write_beside(DetectorEntry& entry, const std::string& place, const std::string& text,
                  Problems& problems) {
  const std::string key = below_detector(place);
  if (key == "clock") {
    entry.wall_clock = text == "wall";
    return true;
  }
  if (key == "trust_after") {
    const auto count = parse_count(text);
    if (!count.ok()) problems.push_back(count.problems().front());
    entry.trust_after = count.ok() ? count.value() : 1;
    return true;
  }
  const bool is_guard = key == "guard/pause" || key == "guard/hold";
  if (!is_guard && key != "dead_after" && key != "check_every") return false;
  const auto duration = parse_duration(text);
  if (!duration.ok()) {
    problems.push_back(duration.problems().front());
  } else if (key == "dead_after") {
    entry.dead_after = duration.value();
  } else if (key == "check_every") {
    entry.check_every = duration.value();
  } else {
    // The reader sees to it that a guard has a pause: in the file or by an axis.
    entry.holds_as_paused = key == "guard/pause" && (!entry.guard || entry.holds_as_paused);
    if (!entry.guard) entry.guard = detect::PauseGuard{};
    if (key == "guard/pause") entry.guard->pause = duration.value();
    if (key == "guard/hold" || entry.holds_as_paused) entry.guard->hold = duration.value();
  }
  return true;
}

// Writes one value of an axis into a detector.
void write(DetectorEntry& entry, std::size_t detector, const std::vector<std::string>& places,
           const std::string& text, Problems& problems) {
  for (const std::string& place : places) {
    if (detector_of(place) != detector) continue;
    if (write_beside(entry, place, text, problems)) continue;
    const std::string key = leaf_of(place);
    for (std::size_t i = 0; i < entry.info->parameters.size(); ++i) {
      if (entry.info->parameters[i].name != key) continue;
      auto value = detect::parse_value(entry.info->parameters[i], text);
      if (value.ok()) {
        entry.setting[i] = std::move(value).value();
      } else {
        problems.push_back(value.problems().front());
      }
    }
  }
}

}  // namespace

// Over connections, the pings do not depend on how long the monitor waits for the answers.
// No checks depend on how many of them have to fail or succeed, unless a failure ends a connection.
std::vector<std::size_t> Planner::shared_axes(const World& world, const Choice& choice) const {
  const std::optional<protocol::Asking>& asks = world.scenario.push.asks;
  if (!asks || asks->connects_anew()) return {};
  std::vector<std::size_t> out;
  std::optional<std::size_t> wait;
  for (std::size_t i = 0; i < axes_.size(); ++i) {
    const PlacedAxis& axis = axes_[i];
    if (axis.of_detectors || !axis.applies_to(way_of(choice))) continue;
    if (shares_counts_ && (axis.sets_in_pull("fall") || axis.sets_in_pull("rise"))) {
      out.push_back(i);
    } else if (!wait && asks->connected && axis.sets_in_pull("timeout")) {
      wait = i;
    } else if (axis.axis.values.size() > 1) {
      // Only the last axes can share without changing the numbers of the cells.
      out.clear();
    }
  }
  if (wait) out.push_back(*wait);
  return out;
}

scenario::Scenario Planner::scenario_with(const std::vector<std::string>& values) const {
  Choice choice(axes_.size(), 0);
  auto value = values.begin();
  for (std::size_t i = 0; i < axes_.size(); ++i) {
    if (axes_[i].of_detectors) continue;
    const std::vector<std::string>& all = axes_[i].axis.values;
    // An axis of another protocol has no value.
    choice[i] =
        static_cast<std::size_t>(std::ranges::find(all, *value++) - all.begin()) % all.size();
  }
  return read(choice).value().scenario;
}

Plan Planner::plan_without_shared_counts() const {
  const auto other = std::make_shared<Planner>(with_sweep_, base_, base_folder_, options_);
  other->shares_counts_ = false;
  return other->plan(summary_.is_swept, cells_at_once_).value();
}

bool Planner::advance_among(const std::vector<std::size_t>& shared, Choice& choice) const {
  for (auto i = shared.rbegin(); i != shared.rend(); choice[*i++] = 0) {
    if (++choice[*i] < axes_[*i].axis.values.size()) return true;
  }
  return false;
}

bool Planner::is_first_among(const std::vector<std::size_t>& shared, const Choice& own) const {
  Choice choice = own;
  for (const std::size_t i : shared) choice[i] = 0;
  for (; choice != own; advance_among(shared, choice)) {
    if (!is_left_out(choice) || read(choice).ok()) return false;
  }
  return true;
}

// A row has a column for each axis, so its protocol is shown without the keys that axes replace.
std::vector<std::string> Planner::shown(std::vector<std::string> values) const {
  if (!way_axis_) return values;
  const auto is_of_world = [](const PlacedAxis& axis) { return !axis.of_detectors; };
  std::string& text = values[static_cast<std::size_t>(std::count_if(
      axes_.begin(), axes_.begin() + static_cast<std::ptrdiff_t>(*way_axis_), is_of_world))];
  const std::vector<std::string>& all = axes_[*way_axis_].axis.values;
  const auto way = static_cast<std::size_t>(std::ranges::find(all, text) - all.begin());
  if (std::ranges::all_of(axes_, [](const PlacedAxis& axis) { return axis.by_way.empty(); }))
    return values;
  scenario::Document rest = document_.with("/watch", text, "").value();
  for (const PlacedAxis& axis : axes_) {
    for (const std::string& place : axis.places_in(way)) {
      if (place.starts_with("/watch/") && std::ranges::count(place, '/') > 2)
        rest = rest.without(place);
    }
  }
  text = scenario::json_of(*rest.root().find("watch"));
  return values;
}

void Planner::for_each_cell(const World& world, const Choice& world_choice, std::size_t first,
                            std::size_t last, Problems& problems, const UseCell& use) const {
  std::size_t number = 0;
  const std::vector<std::size_t> shared = shared_axes(world, world_choice);
  if (shared.empty())
    return for_each_own_cell(world, world_choice, number, first, last, problems, use);
  Choice choice = world_choice;
  for (const std::size_t i : shared) choice[i] = 0;
  for (bool has_more = true; has_more && number < last; has_more = advance_among(shared, choice)) {
    const Result<World> own = read(choice);
    if (!own.ok()) {
      if (is_left_out(choice)) continue;
      problems.insert(problems.end(), own.problems().begin(), own.problems().end());
      return;
    }
    for_each_own_cell(own.value(), choice, number, first, last, problems,
                      [&](Cell cell, const Values& values) {
                        cell.values = own.value().values;
                        use(std::move(cell), values);
                      });
  }
}

void Planner::for_each_own_cell(const World& world, const Choice& world_choice, std::size_t& number,
                                std::size_t first, std::size_t last, Problems& problems,
                                const UseCell& use) const {
  for (std::size_t d = 0; d < world.scenario.detectors.size(); ++d) {
    std::vector<std::size_t> sizes;
    std::vector<bool> affects;
    for (const PlacedAxis& axis : axes_) {
      const DetectorEntry& entry = world.scenario.detectors[d];
      // A program is never told its window, so an axis would only repeat its rows.
      const auto is_here = [&](const std::string& place) {
        return detector_of(place) == d &&
               !(place.ends_with("/window") && detect::is_program(*entry.info));
      };
      const bool writes_here = axis.of_detectors && !entry.by_protocol &&
                               std::any_of(axis.places.begin(), axis.places.end(), is_here);
      affects.push_back(writes_here);
      sizes.push_back(writes_here ? axis.axis.values.size() : 1);
    }
    Values values = values_of(world_choice);
    for_each_combination(sizes, [&](const Choice& choice) {
      if (number >= last) return;
      for (std::size_t i = 0; i < axes_.size(); ++i) {
        if (affects[i]) values[i] = choice[i];
      }
      if (!where_.holds(values) || number++ < first) return;
      DetectorEntry entry = world.scenario.detectors[d];
      for (std::size_t i = 0; i < axes_.size(); ++i) {
        if (affects[i]) write(entry, d, axes_[i].places, axes_[i].axis.values[choice[i]], problems);
      }
      const sim::JudgedSetting& judged = entry;
      use({d, judged}, values);
    });
  }
}

}  // namespace flatline::sweep
