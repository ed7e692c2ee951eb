// Labels the few marks of a panel that the answer speaks of.
#include <algorithm>
#include <array>

#include "report/charts/curves.hpp"

namespace flatline::report {
namespace {

// A short label near its mark is better than a long one far away.
constexpr std::array kReaches{80.0, 200.0};

}  // namespace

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
  const std::string whole = lead + mark.label.text;
  for (const double furthest : kReaches) {
    for (const std::string& text : {whole, lead + value, word, value}) {
      mark.label.text = text;
      if (!text.empty() && !text.ends_with(' ') && add_tag(scene, placer, mark, furthest)) return;
    }
  }
}

void label_current(Scene& scene, LabelPlacer& placer, PointLabel mark) {
  constexpr double kNearest = 14;
  const std::string brief = "current",
                    whole = brief + (mark.label.text.empty() ? "" : ": ") + mark.label.text;
  for (const double furthest : kReaches) {
    for (const std::string& text : {whole, brief}) {
      mark.label.text = text;
      const auto placed = placer.with_leader(mark.at, mark.radius, mark.label, kNearest, furthest);
      if (!placed) continue;
      scene.shapes.push_back({ShapeRole::pointer, {placed->from, placed->to}});
      return scene.labels.push_back(placed->label);
    }
  }
}

}  // namespace flatline::report
