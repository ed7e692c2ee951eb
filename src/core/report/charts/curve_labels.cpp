// Labels the few marks of a panel that the answer speaks of.
#include <algorithm>

#include "report/charts/curves.hpp"

namespace flatline::report {

// A line leads from the point up to its label, which takes the highest free place.
void label_survivor(Scene& scene, LabelPlacer& placer, const Frame& plot, PointLabel mark) {
  constexpr double kLine = 16;
  SceneLabel& label = mark.label;
  label.anchor = Anchor::end;
  const double width = box_of(label).right - box_of(label).left;
  label.at = {std::max(mark.at.x + 8, plot.left + width + 4), plot.top + 2 * kLine};
  for (; label.at.y + kLine < mark.at.y; label.at.y += kLine) {
    if (!placer.is_free(box_of(label)) || placer.lines_through(box_of(label)) > 0) continue;
    placer.add_box(box_of(label));
    scene.labels.push_back(label);
    scene.shapes.push_back({ShapeRole::leader,
                            {{mark.at.x, mark.at.y - mark.radius}, {mark.at.x, label.at.y + 5}},
                            label.series});
    return;
  }
}

void label_choice(Scene& scene, LabelPlacer& placer, PointLabel mark, const std::string& word,
                  const std::string& value) {
  const std::string lead = word.empty() ? "" : word + ": ";
  for (const std::string& text : {lead + mark.label.text, lead + value, word, value}) {
    mark.label.text = text;
    if (!text.empty() && !text.ends_with(' ') && add_tag(scene, placer, mark)) return;
  }
}

void label_current(Scene& scene, LabelPlacer& placer, PointLabel mark) {
  constexpr double kNearest = 14, kFurthest = 150;
  const std::string whole = "current: " + mark.label.text;
  for (const bool may_cover_lines : {false, true}) {
    for (const std::string& text : {whole, std::string("current")}) {
      mark.label.text = text;
      const auto placed = placer.with_leader(mark.at, mark.radius, mark.label, kNearest, kFurthest,
                                             may_cover_lines);
      if (!placed) continue;
      scene.shapes.push_back({ShapeRole::pointer, {placed->from, placed->to}});
      return scene.labels.push_back(placed->label);
    }
  }
}

}  // namespace flatline::report
