// Decides how a chart shows each parameter of a grid. One parameter, the "dial", varies along a
// line. A second one separates the lines, and the others separate the panels.
#include "conclusion/grid/grid_roles.hpp"

#include <algorithm>
#include <array>
#include <cmath>
#include <set>
#include <tuple>

#include "base/text.hpp"
#include "conclusion/grid/grid_counter.hpp"
#include "scenario/keys.hpp"
#include "sweep/dial.hpp"

namespace flatline::conclusion {
namespace {

// Writes a JSON object as "parts=100 at_once=2", so that a line can break between its members.
std::string without_braces(const std::string& object) {
  std::string out;
  for (const char c : object) {
    if (c != '{' && c != '}' && c != '"') out += c == ':' ? '=' : c == ',' ? ' ' : c;
  }
  return out;
}

// A logarithmic sweep has values such as 918.9 ms. Rounds them to the fewest digits that keep them
// distinct and within 1 %. Values that look typed by hand keep all their digits.
void round_values(const results::Parameter& parameter, std::vector<GridValue>& values) {
  constexpr int kTyped = 7, kAll = 10;
  constexpr double kNear = 0.01;
  for (GridValue& value : values) {
    const auto number = parse_number(value.text);
    if (number.ok()) value.number = number.value();
    value.said = value.text.starts_with('{') ? without_braces(value.text) : value.text;
    // The way of watching is part of the detector's name.
    if (parameter.column == "watch")
      value.said = value.text.substr(std::min(value.text.find(' '), value.text.size() - 1) + 1);
  }
  const bool are_typed = std::ranges::all_of(values, [](const GridValue& value) {
    const double number = value.number;
    return std::isnan(number) || number == std::floor(number) ||
           in_digits(number, kTyped) == number;
  });
  for (int least = 2; least <= kAll; ++least) {
    std::set<std::string> seen;
    bool are_apart = true;
    for (GridValue& value : values) {
      const double number = value.number;
      if (std::isnan(number)) continue;
      const bool is_nearly_one = !parameter.is_time && number > 1 - kNear && number < 1;
      int digits = are_typed || is_nearly_one ? kAll : least;
      while (digits < kAll &&
             std::fabs(in_digits(number, digits) - number) > kNear * std::fabs(number))
        ++digits;
      const double shown = in_digits(number, digits);
      value.said = parameter.is_time ? exact_time(shown) : format_number(shown);
      are_apart = seen.insert(value.said).second && are_apart;
    }
    if (are_apart) return;
  }
}

std::optional<std::size_t> interval_among(const Grid& grid) {
  for (std::size_t p = 0; p < grid.facts.columns.size(); ++p) {
    if (part_of(grid, p) == Tunes::interval) return p;
  }
  return std::nullopt;
}

// Plug-ins declare no dial, so this prefers some of their keys.
bool sounds_like_dial(const std::string& name) {
  constexpr std::array kDialWords{"timeout",    "threshold", "margin", "suspic",
                                  "dead_after", "duration",  "fail"};
  return std::ranges::any_of(
      kDialWords, [&](const char* word) { return name.find(word) != std::string::npos; });
}

// Whether each of `count` values of one parameter occurs with just one value of the other.
bool are_tied(const Grid& grid, const GridDetector& detector, std::size_t a, std::size_t b,
              std::size_t count) {
  std::set<std::pair<std::uint32_t, std::uint32_t>> pairs;
  for (const MeasuredSetting& point : grid.points) {
    if (&grid.detectors[point.detector] == &detector)
      pairs.emplace(grid.id_of(point, a), grid.id_of(point, b));
    if (pairs.size() > count) return false;
  }
  return true;
}

// `used` has, for each parameter, the values that occur in this detector's settings.
void assign_roles_of(const Grid& grid, const std::vector<std::set<std::uint32_t>>& used,
                     const std::string& own_dial, GridDetector& detector) {
  const std::vector<results::Parameter>& parameters = grid.table.parameters;
  const auto is_own_dial = [&](std::size_t p) {
    return parameters[p].label == detector.label && parameters[p].name == own_dial;
  };
  // Of pings and checks, the wait runs along a line, unless the number of failures has more values.
  const std::optional<Pulling>& pull = grid.facts.pull;
  const auto claim_in_pull = [&](std::size_t p) {
    if (!pull || !is_counter(grid, detector)) return 0;
    if (p != pull->fall.axis) return p == pull->wait.axis ? 2 : 0;
    return pull->wait.axis && used[p].size() > used[*pull->wait.axis].size() ? 3 : 1;
  };
  std::vector<std::size_t> varying;
  for (std::size_t p = 0; p < parameters.size(); ++p) {
    if (parameters[p].is_condition || used[p].empty()) continue;
    if (parameters[p].varies || is_own_dial(p)) detector.named.push_back(p);
    if (parameters[p].varies && used[p].size() > 1) varying.push_back(p);
  }
  const auto claim = [&](std::size_t p) {
    return std::tuple(part_of(grid, p) != Tunes::interval, is_own_dial(p), claim_in_pull(p),
                      part_of(grid, p) == Tunes::wait, sounds_like_dial(grid.facts.columns[p].key),
                      used[p].size());
  };
  for (const std::size_t p : varying) {
    const auto is_number = [&](std::uint32_t id) { return !std::isnan(grid.values[p][id].number); };
    if (std::ranges::all_of(used[p], is_number) &&
        (!detector.dial || claim(p) > claim(*detector.dial)))
      detector.dial = p;
  }
  const auto place = [&](std::size_t p) {
    return std::tuple(part_of(grid, p) == Tunes::interval, !is_own_dial(p), p != detector.dial);
  };
  std::stable_sort(detector.named.begin(), detector.named.end(),
                   [&](std::size_t a, std::size_t b) { return place(a) < place(b); });
  // The keys of a protocol that is listed once tell none of its settings apart.
  std::erase_if(detector.named, [&](std::size_t p) {
    return parameters[p].column == "watch" && used[p].size() == 1;
  });
  if (!detector.dial) return;
  const std::size_t dial = *detector.dial, count = used[dial].size();
  std::erase_if(varying, [&](std::size_t p) {
    return used[p].size() == count && are_tied(grid, detector, p, dial, count);
  });
  if (varying.empty()) return;
  const auto interval = std::find(varying.begin(), varying.end(), grid.interval);
  detector.line = interval == varying.end() ? varying.front() : *interval;
  std::erase(varying, *detector.line);
  detector.panels = varying;
}

}  // namespace

Tunes part_of(const Grid& grid, std::size_t parameter) {
  const ColumnFacts& column = grid.facts.columns[parameter];
  if (!column.parameter.label.empty() || column.parameter.is_condition) return Tunes::nothing;
  return scenario::tuning_of(column.key);
}

std::optional<std::size_t> interval_of(const Grid& grid, const MeasuredSetting& point) {
  for (std::size_t p = 0; p < grid.values.size(); ++p) {
    if (grid.id_of(point, p) != 0 && part_of(grid, p) == Tunes::interval) return p;
  }
  return std::nullopt;
}

void assign_roles(Grid& grid) {
  const std::size_t count = grid.values.size();
  for (std::size_t p = 0; p < count; ++p) round_values(grid.table.parameters[p], grid.values[p]);
  grid.interval = interval_among(grid);
  std::vector used(grid.detectors.size(), std::vector<std::set<std::uint32_t>>(count));
  for (const MeasuredSetting& point : grid.points) {
    for (std::size_t p = 0; p < count; ++p) {
      if (const std::uint32_t id = grid.id_of(point, p); id != 0)
        used[point.detector][p].insert(id);
    }
  }
  for (std::size_t d = 0; d < grid.detectors.size(); ++d) {
    GridDetector& detector = grid.detectors[d];
    assign_roles_of(grid, used[d],
                    is_counter(grid, detector) ? "" : sweep::dial_of_kind(detector.kind), detector);
  }
}

bool share_line(const Grid& grid, const MeasuredSetting& a, const MeasuredSetting& b) {
  const GridDetector& detector = grid.detectors[a.detector];
  const auto is_same = [&](std::size_t p) { return grid.id_of(a, p) == grid.id_of(b, p); };
  return a.detector == b.detector && a.condition == b.condition &&
         (!detector.line || is_same(*detector.line)) &&
         std::ranges::all_of(detector.panels, is_same);
}

std::vector<MeasuredSetting> settings_on_line(const Grid& grid, const MeasuredSetting& own) {
  std::vector<MeasuredSetting> out;
  for (const MeasuredSetting& one : settings_of(grid)) {
    MeasuredSetting under_own = one;
    under_own.condition = own.condition;
    if (share_line(grid, under_own, own)) out.push_back(one);
  }
  if (const auto dial = grid.detectors[own.detector].dial)
    std::ranges::stable_sort(
        out, {}, [&](const MeasuredSetting& one) { return grid.value_of(one, *dial).number; });
  return out;
}

std::string exact_value(const Grid& grid, std::size_t parameter, const GridValue& value) {
  if (std::isnan(value.number)) return value.said;
  if (const auto unit = grid.units.find(parameter); unit != grid.units.end())
    return format_number(value.number / unit->second.seconds) + " " +
           std::string(unit->second.name);
  return parameter_value(grid.table.parameters[parameter], value.text);
}

std::string knob_name(const Grid& grid, std::size_t parameter, const GridValue& value,
                      bool is_exact) {
  const results::Parameter& known = grid.table.parameters[parameter];
  if (value.said.empty() || known.column == "watch") return value.said;
  return (part_of(grid, parameter) == Tunes::interval ? "every" : known.name) + " " +
         (is_exact ? exact_value(grid, parameter, value) : value.said);
}

}  // namespace flatline::conclusion
