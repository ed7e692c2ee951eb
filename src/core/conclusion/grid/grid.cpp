// Names and compares the settings of a grid.

#include "conclusion/grid/grid.hpp"

#include <algorithm>
#include <cmath>
#include <map>
#include <set>

#include "base/words.hpp"
#include "conclusion/grid/grid_counter.hpp"
#include "conclusion/grid/grid_roles.hpp"

namespace flatline::conclusion {
namespace {

// `joint` stands between the detector and its values.
std::string name_with(const char* joint, const Grid& grid, const MeasuredSetting& point) {
  if (point.named) return point.named->name;
  const GridDetector& detector = grid.detectors[point.detector];
  if (pulling_of(grid, point) != nullptr)
    return (grid.detectors.size() == 1 ? "" : detector.name + joint) + counter_name(grid, point);
  const bool is_only_phi = is_phi(detector) && std::ranges::count_if(grid.detectors, is_phi) == 1;
  std::string out;
  bool has_detector = false;
  for (const std::size_t p : detector.named) {
    const GridValue& value = grid.value_of(point, p);
    const std::string& name = grid.table.parameters[p].name;
    if (is_phi(detector) && name == "threshold") {
      add_part(out, (is_only_phi ? "phi" : detector.name) + " " + exact_value(grid, p, value));
      has_detector = true;
    } else {
      add_part(out, knob_name(grid, p, value));
      has_detector = has_detector || (detector.name == "fixed_timeout" && name == "timeout");
    }
  }
  if (out.empty()) return detector_said(detector);
  return has_detector || grid.detectors.size() == 1 ? out : detector_said(detector) + joint + out;
}

}  // namespace

bool has_lines(const Grid& grid) {
  return std::ranges::any_of(
      grid.detectors, [](const GridDetector& detector) { return detector.dial.has_value(); });
}

bool is_same_setting(const Grid& grid, const MeasuredSetting& a, const MeasuredSetting& b) {
  // In one system, a group belongs to every setting that differs only in what the group lacks.
  const results::WatchEntries& entries = grid.facts.entries;
  const auto fits = [&](std::size_t p) {
    return grid.id_of(a, p) == grid.id_of(b, p) ||
           (entries.is_system && (grid.id_of(a, p) == 0 || !grid.table.parameters[p].varies));
  };
  return (a.detector == b.detector || (entries.is_system && entries.of(a.cell).has_one_detector)) &&
         std::ranges::all_of(grid.detectors[a.detector].named, fits);
}

std::string detector_said(const GridDetector& detector) {
  const std::string way = ", " + detector.label;
  if (!detector.name.ends_with(way)) return detector.name;
  return detector.name.substr(0, detector.name.size() - way.size()) + " (" + detector.label + ")";
}

std::string setting_name(const Grid& grid, const MeasuredSetting& point) {
  return name_with(": ", grid, point);
}

std::string name_in_sentence(const Grid& grid, const MeasuredSetting& point) {
  return name_with(" with ", grid, point);
}

void take_worst_groups(const Grid& grid, const std::vector<MeasuredSetting>& neighbours,
                       MeasuredSetting& point) {
  std::set<std::string> groups;
  for (const MeasuredSetting& one : neighbours) groups.insert(one.node_rate.group());
  groups.erase("");
  if (groups.empty()) return;
  point.node_rate.scope = std::make_shared<const Figure::Scope>(
      Figure::Scope{point.node_rate.state(), joined({groups.begin(), groups.end()}, " or ")});
  if (!grid.is_of_cluster) point.rate.scope = point.node_rate.scope;
}

std::vector<double> numbers_of(const Grid& grid, const MeasuredSetting& point) {
  if (point.named && !point.named->numbers.empty()) return point.named->numbers;
  std::vector<double> out(grid.values.size());
  for (std::size_t p = 0; p < out.size() && !point.named; ++p)
    out[p] = std::fmax(0, grid.value_of(point, p).number);
  return out;
}

void add_part(std::string& list, const std::string& part) {
  if (!part.empty()) list.append(list.empty() ? "" : ", ").append(part);
}

bool is_phi(const GridDetector& detector) {
  return detector.name == detector.kind && detector.kind.starts_with("phi_");
}

}  // namespace flatline::conclusion
