#include "report/charts/grid_panels.hpp"

#include <algorithm>
#include <map>

#include "conclusion/grid/grid_counter.hpp"
#include "conclusion/grid/grid_roles.hpp"
#include "report/text/grid_words.hpp"

namespace flatline::report {
namespace {

// A panel shows at most so many settings that lie on no line, because there are 8 colours.
constexpr std::size_t kMostLoosePoints = 8;

// Sorts numbers in ascending order. Words keep the order of the table.
bool comes_before(const Grid& grid, std::size_t parameter, const MeasuredSetting& a,
                  const MeasuredSetting& b) {
  const auto key = [&](const MeasuredSetting& point) {
    const double number = grid.value_of(point, parameter).number;
    return number == number ? std::pair(0U, number)
                            : std::pair(1 + grid.id_of(point, parameter), 0.0);
  };
  return key(a) < key(b);
}

GridPanel panel_with(const Grid& grid, std::vector<const MeasuredSetting*> points) {
  const MeasuredSetting& first = *points.front();
  const GridDetector& detector = grid.detectors[first.detector];
  GridPanel panel{detector_title(detector), first.detector, {}};
  // A name other than the label was given by the user.
  if (const Pulling* pull = pulling_of(grid, first); pull != nullptr && detector.name == "pull")
    panel.title = pull->is_ping ? "Ping and wait" : "Health check";
  for (const std::size_t p : detector.panels)
    conclusion::add_part(panel.title, knob_name(grid, p, grid.value_of(first, p), false));
  for (const auto& parameter : {detector.dial, detector.line}) {
    if (!parameter) continue;
    std::stable_sort(points.begin(), points.end(),
                     [&](const MeasuredSetting* a, const MeasuredSetting* b) {
                       return comes_before(grid, *parameter, *a, *b);
                     });
  }
  const MeasuredSetting* before = nullptr;
  for (const MeasuredSetting* point : points) {
    const auto line = detector.line;
    if (before == nullptr || (line && grid.id_of(*before, *line) != grid.id_of(*point, *line)))
      panel.lines.push_back(
          {line ? knob_name(grid, *line, grid.value_of(*point, *line), false) : "", {}});
    panel.lines.back().points.push_back(point);
    before = point;
  }
  return panel;
}

// Any other word is the user's own, and stays as it is.
std::string plain_protocol(const std::string& name) {
  static const std::map<std::string, std::string> kTitles{{"all_to_all", "All-to-all"},
                                                          {"controller", "Controller"},
                                                          {"gossip", "Gossip"},
                                                          {"lease", "Lease"},
                                                          {"pull", "Pull"},
                                                          {"push", "Push"},
                                                          {"quorum", "Quorum"},
                                                          {"raft", "Raft"},
                                                          {"ring", "Ring"},
                                                          {"session", "Session"},
                                                          {"swim", "SWIM"},
                                                          {"totem", "Totem"},
                                                          {"tree", "Tree"},
                                                          {"vrrp", "VRRP"}};
  const auto found = kTitles.find(name);
  return found == kTitles.end() ? name : found->second;
}

// `phi` takes the place of the label, unless it is empty.
std::string plain_title(const GridDetector& detector, const std::string& phi) {
  const std::string own = !phi.empty()                        ? phi
                          : detector.label == "fixed_timeout" ? "fixed timeout"
                                                              : detector.label;
  const std::string way = ", " + detector.label;
  if (detector.name.ends_with(way))
    return plain_protocol(detector.name.substr(0, detector.name.size() - way.size())) + " with " +
           own;
  return detector.name == detector.label && own != detector.label ? capitalised(own)
                                                                  : plain_protocol(detector.name);
}

}  // namespace

std::vector<GridPanel> panels_of(const Grid& grid, std::size_t condition) {
  const bool is_by_condition = has_panels_by_condition(grid);
  std::map<std::vector<std::uint32_t>, std::vector<const MeasuredSetting*>> groups;
  std::vector<const MeasuredSetting*> loose;
  for (const MeasuredSetting& point : grid.points) {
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
    if (!is_by_condition) conclusion::add_part(name, grid.conditions[loose[i]->condition]);
    out.back().lines.push_back({name, {loose[i]}});
  }
  return out;
}

std::string detector_title(const GridDetector& detector) {
  const bool is_of_phi = detector.label == detector.kind && detector.kind.starts_with("phi_");
  return plain_title(detector, is_of_phi ? "phi (" + detector.kind.substr(4) + ")" : "");
}

std::string contender_name(const Grid& grid, std::size_t detector) {
  const GridDetector& own = grid.detectors[detector];
  // The detectors beside it judge the same pings, so the protocol's name alone would not tell.
  if (is_counter(grid, own) && own.name == "pull") return "Pull with counted failures";
  const bool has_other_phi = std::ranges::any_of(grid.detectors, [&](const GridDetector& one) {
    return one.kind.starts_with("phi_") && one.kind != own.kind;
  });
  if (own.label != own.kind || !own.kind.starts_with("phi_")) return detector_title(own);
  return plain_title(own, has_other_phi ? own.kind.substr(4) + " phi" : "phi");
}

bool has_panels_by_condition(const Grid& grid) {
  return has_lines(grid) || grid.points.size() > grid.conditions.size();
}

}  // namespace flatline::report
