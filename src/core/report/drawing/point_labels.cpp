// Adds the labels of a chart's points to a scene, with a leader line where there is no room nearby.
#include <optional>

#include "report/drawing/chart_layout.hpp"
#include "report/drawing/label_placer.hpp"

namespace flatline::report {
namespace {

// In the strip, a label stands left of its mark. On the right, readers would take it for the value
// of the next mark.
std::optional<SceneLabel> left_in_row(LabelPlacer& placer, const PointLabel& point) {
  SceneLabel label = point.label;
  label.anchor = Anchor::end;
  label.at = {point.at.x - point.radius - 3, point.at.y + 4};
  if (!placer.is_free(box_of(label)) || placer.lines_through(box_of(label)) > 0)
    return std::nullopt;
  placer.add_box(box_of(label));
  return label;
}

}  // namespace

bool add_tag(Scene& scene, LabelPlacer& placer, const PointLabel& choice, double furthest) {
  // The tag keeps away from its ring, so that the neighbours have room for their own labels.
  constexpr double kAway = 45, kClose = 8;
  std::optional<SceneLabel> label = choice.is_in_row ? left_in_row(placer, choice) : std::nullopt;
  if (!label) {
    auto placed = placer.with_leader(choice.at, choice.radius, choice.label, kAway, furthest);
    if (!placed) placed = placer.with_leader(choice.at, choice.radius, choice.label, kClose, kAway);
    if (!placed) return false;
    scene.shapes.push_back({ShapeRole::pointer, {placed->from, placed->to}});
    label = placed->label;
  }
  const Frame box = box_of(*label);
  scene.shapes.push_back(
      {ShapeRole::tag, corners_of({box.left, box.top - 0.5, box.right, box.bottom + 1})});
  label->anchor = Anchor::middle;
  label->at.x = (box.left + box.right) / 2;
  scene.labels.push_back(*label);
  return true;
}

bool add_point_labels(Scene& scene, LabelPlacer& placer, const std::vector<PointLabel>& labels) {
  constexpr double kShortestLeader = 10, kLongestLeader = 50;
  std::vector<const PointLabel*> waiting;
  bool has_all = true;
  for (const PointLabel& point : labels) {
    // A row of the strip has many values, so each must stay in the row. A name may move out.
    const bool keeps_to_row = point.is_in_row && point.label.role == LabelRole::value;
    std::optional<SceneLabel> label = point.is_in_row ? left_in_row(placer, point) : std::nullopt;
    if (!label && !keeps_to_row) label = placer.beside(point.at, point.radius, point.label);
    if (label) {
      scene.labels.push_back(*label);
    } else if (keeps_to_row) {
      has_all = false;
    } else {
      waiting.push_back(&point);
    }
  }
  for (const PointLabel* point : waiting) {
    const auto placed =
        placer.with_leader(point->at, point->radius, point->label, kShortestLeader, kLongestLeader);
    has_all = has_all && placed.has_value();
    if (!placed) continue;
    scene.shapes.push_back({ShapeRole::leader, {placed->from, placed->to}, point->label.series});
    scene.labels.push_back(placed->label);
  }
  return has_all;
}

}  // namespace flatline::report
