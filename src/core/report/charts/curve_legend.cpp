// Names the lines of a panel of curves.
#include "report/charts/curves.hpp"
#include "report/drawing/chart_layout.hpp"

namespace flatline::report {

void add_curve_legend(Scene& scene, const ShownPanel& panel, const ShownLine* with_worse) {
  constexpr double kSample = 16, kBetweenNames = 14, kLegendRow = 17;
  LegendFlow flow({2, scene.height + kLegendRow}, scene.width, kBetweenNames, kLegendRow);
  const auto add_name = [&](LabelRole role, Pixel at, const std::string& name, int series) {
    scene.labels.push_back({role,
                            {at.x + kSample, at.y - 4},
                            name,
                            Anchor::start,
                            series,
                            role == LabelRole::line_name});
    scene.height = at.y;
  };
  for (const ShownLine& line : panel.lines) {
    const auto lines = label_lines(line.name, scene.width - kSample - 4, LabelRole::line_name);
    for (std::size_t l = 0; l < lines.size(); ++l) {
      const Pixel at = flow.place(kSample + label_width(lines[l], LabelRole::line_name));
      if (lines.size() > 1) flow.end_row();
      if (l == 0)
        scene.shapes.push_back(
            {ShapeRole::mark, {{at.x + 5, at.y - 8}}, line.series, "", {}, true});
      add_name(LabelRole::line_name, at, lines[l], line.series);
    }
  }
  if (with_worse == nullptr) return;
  const std::string name = "with worse faults";
  const Pixel at = flow.place(kSample + label_width(name, LabelRole::value));
  scene.shapes.push_back(
      {ShapeRole::faint, {{at.x, at.y - 8}, {at.x + 12, at.y - 8}}, with_worse->series});
  add_name(LabelRole::value, at, name, with_worse->series);
}

}  // namespace flatline::report
