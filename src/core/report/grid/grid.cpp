// The panels and lines of a grid, and the names of its settings.

#include "report/grid/grid.hpp"

#include <algorithm>
#include <map>

#include "report/grid/grid_counter.hpp"
#include "report/grid/grid_roles.hpp"
#include "report/text/grid_words.hpp"

namespace flatline::report {
namespace {

// A panel shows at most so many settings that lie on no line, because there are 8 colours.
constexpr std::size_t kMostLoosePoints = 8;

void add_part(std::string& list, const std::string& part) {
  if (!part.empty()) list.append(list.empty() ? "" : ", ").append(part);
}

bool is_phi(const GridDetector& detector) {
  return detector.name == detector.kind && detector.kind.starts_with("phi_");
}

// Sorts numbers in ascending order. Words keep the order of the table.
bool comes_before(const Grid& grid, std::size_t parameter, const GridPoint& a, const GridPoint& b) {
  const auto key = [&](const GridPoint& point) {
    const double number = grid.value_of(point, parameter).number;
    return number == number ? std::pair(0U, number)
                            : std::pair(1 + grid.id_of(point, parameter), 0.0);
  };
  return key(a) < key(b);
}

GridPanel panel_with(const Grid& grid, std::vector<const GridPoint*> points) {
  const GridPoint& first = *points.front();
  const GridDetector& detector = grid.detectors[first.detector];
  GridPanel panel{detector_title(detector), first.detector, {}};
  // A name other than the label was given by the user.
  if (const Pulling* pull = pulling_of(grid, first); pull != nullptr && detector.name == "pull")
    panel.title = pull->is_ping ? "Ping and wait" : "Health check";
  for (const std::size_t p : detector.panels)
    add_part(panel.title, knob_name(grid, p, grid.value_of(first, p), false));
  for (const auto& parameter : {detector.dial, detector.line}) {
    if (!parameter) continue;
    std::stable_sort(points.begin(), points.end(), [&](const GridPoint* a, const GridPoint* b) {
      return comes_before(grid, *parameter, *a, *b);
    });
  }
  const GridPoint* before = nullptr;
  for (const GridPoint* point : points) {
    const auto line = detector.line;
    if (before == nullptr || (line && grid.id_of(*before, *line) != grid.id_of(*point, *line)))
      panel.lines.push_back(
          {line ? knob_name(grid, *line, grid.value_of(*point, *line), false) : "", {}});
    panel.lines.back().points.push_back(point);
    before = point;
  }
  return panel;
}

// `joint` stands between the detector and its values.
std::string name_with(const char* joint, const Grid& grid, const GridPoint& point) {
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

std::vector<GridPanel> panels_of(const Grid& grid, std::size_t condition) {
  const bool is_by_condition = has_panels_by_condition(grid);
  std::map<std::vector<std::uint32_t>, std::vector<const GridPoint*>> groups;
  std::vector<const GridPoint*> loose;
  for (const GridPoint& point : grid.points) {
    if ((is_by_condition ? point.condition : 0) != condition) continue;
    const GridDetector& detector = grid.detectors[point.detector];
    std::vector<std::uint32_t> key{point.detector};
    for (const std::size_t p : detector.panels) key.push_back(grid.id_of(point, p));
    (detector.dial ? groups[key] : loose).push_back(&point);
  }
  std::vector<GridPanel> out;
  out.reserve(groups.size());
  for (auto& [key, points] : groups) out.push_back(panel_with(grid, std::move(points)));
  const std::size_t panels = (loose.size() + kMostLoosePoints - 1) / kMostLoosePoints;
  const std::size_t each = panels == 0 ? 1 : (loose.size() + panels - 1) / panels;
  for (std::size_t i = 0; i < loose.size(); ++i) {
    if (i % each == 0) out.push_back({has_lines(grid) ? "Other settings" : "", {}, {}});
    std::string name = grid.conditions.size() == grid.points.size() && loose.size() > 1
                           ? ""
                           : setting_name(grid, *loose[i]);
    if (!is_by_condition) add_part(name, grid.conditions[loose[i]->condition]);
    out.back().lines.push_back({name, {loose[i]}});
  }
  return out;
}

bool is_same_setting(const Grid& grid, const GridPoint& a, const GridPoint& b) {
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

std::string detector_title(const GridDetector& detector) {
  if (is_phi(detector)) return "Phi (" + detector.kind.substr(detector.kind.find('_') + 1) + ")";
  return detector.name == "fixed_timeout" ? "Fixed timeout" : detector_said(detector);
}

std::string setting_name(const Grid& grid, const GridPoint& point) {
  return name_with(": ", grid, point);
}

std::string name_in_sentence(const Grid& grid, const GridPoint& point) {
  return name_with(" with ", grid, point);
}

}  // namespace flatline::report
