// Measures and wraps the labels of a scene (a chart as a list of shapes), and draws it as SVG.
#include "report/drawing/scene.hpp"

#include <algorithm>
#include <array>

#include "base/utf8.hpp"

namespace flatline::report {
namespace {

// The width of a character in DejaVu Sans, relative to the font size. Of the usual system fonts,
// that one is the widest.
double advance_of(char c) {
  const auto is_among = [c](std::string_view letters) {
    return letters.find(c) != std::string_view::npos;
  };
  const auto byte = static_cast<unsigned char>(c);
  if (byte == 0xcf) return 0.84;  // Greek, from pi to omega
  if (byte >= 0x80) return byte >= 0xc0 ? 1.05 : 0;
  if (is_among("ijl'I")) return 0.3;
  if (is_among(" .,:;/|")) return 0.34;
  if (is_among("ftr()-[]")) return 0.42;
  if (is_among("mMW%@")) return 1;
  if (is_among("w<>=+#&~^")) return 0.84;
  return c >= 'A' && c <= 'Z' ? 0.79 : 0.64;
}

// Where the first line of `text` ends. A number stays beside its unit if possible.
std::size_t end_of_line(std::string_view text, double width, LabelRole role) {
  std::size_t fits = 1;
  while (fits < text.size() &&
         (is_inside_character(text[fits]) || label_width(text.substr(0, fits + 1), role) <= width))
    ++fits;
  if (fits == text.size()) return fits;
  std::size_t blank = text.rfind(' ', fits);
  if (blank == std::string_view::npos || blank == 0) return fits;
  if (text[blank - 1] >= '0' && text[blank - 1] <= '9') {
    const std::size_t earlier = text.rfind(' ', blank - 1);
    if (earlier != std::string_view::npos && earlier > 0) blank = earlier;
  }
  return blank;
}

void draw_shape(Svg& svg, const SceneShape& shape) {
  const std::string series = "s" + std::to_string(shape.series % kSeriesCount);
  switch (shape.role) {
    case ShapeRole::grid:
      return svg.polyline(shape.points, "grid");
    case ShapeRole::axis:
      return svg.polyline(shape.points, "axis");
    case ShapeRole::faint:
      return svg.polyline(shape.points, series + " curve faint thin");
    case ShapeRole::thin:
      return svg.polyline(shape.points, series + " curve thin");
    case ShapeRole::unbacked:
      return svg.polyline(shape.points, series + " thin bound");
    case ShapeRole::stops:
      return svg.polyline(shape.points, shape.series < 0 ? "stops" : series + " stops");
    case ShapeRole::leader:
      return svg.polyline(shape.points, series + " leader");
    case ShapeRole::pointer:
      return svg.polyline(shape.points, "pointer");
    case ShapeRole::curve:
      return svg.polyline(shape.points, series + " curve");
    case ShapeRole::whisker:
      return svg.polyline(shape.points, series + " whisker");
    case ShapeRole::band:
      return svg.area(shape.points, series + " spread");
    case ShapeRole::wanted:
      return svg.area(shape.points, "asked");
    case ShapeRole::strip:
      return svg.area(shape.points, "beyond");
    case ShapeRole::doubt:
      return svg.area(shape.points, "doubt");
    case ShapeRole::tag:
      return svg.area(shape.points, "tag");
    case ShapeRole::mark:
      return svg.marker(shape.points.front(), shape.series, "dot", shape.tip, kMarkSize);
    case ShapeRole::speck:
      return svg.marker(shape.points.front(), shape.series, "speck", shape.tip, kSpeckSize);
    case ShapeRole::hollow:
      return svg.marker(shape.points.front(), shape.series, "hollow", shape.tip, kMarkSize);
    case ShapeRole::ring:
      return svg.circle(shape.points.front(), kRingRadius, "ring");
    case ShapeRole::current: {
      const auto [x, y] = shape.points.front();
      constexpr double kFar = kDiamondRadius;
      svg.area({{x - kFar, y}, {x, y - kFar}, {x + kFar, y}, {x, y + kFar}}, "current");
      return svg.circle({x, y}, 2, "spot", shape.tip);
    }
  }
}

std::string css_of_label(const SceneLabel& label) {
  constexpr std::array<std::string_view, 7> kClasses{
      "tick", "head", "value", "value strong", "chosen inside", "wish", "value strong"};
  const std::string css(kClasses[static_cast<std::size_t>(label.role)]);
  const bool is_coloured = label.role == LabelRole::value || label.role == LabelRole::line_name;
  return is_coloured ? css + " s" + std::to_string(label.series % kSeriesCount) : css;
}

template <typename Wanted>
void draw_part(Svg& svg, const Scene& scene, const Wanted& is_wanted) {
  for (const SceneShape& shape : scene.shapes) {
    if (is_wanted(shape)) draw_shape(svg, shape);
  }
  for (const SceneLabel& label : scene.labels) {
    if (is_wanted(label)) svg.text(label.at, label.text, css_of_label(label), label.anchor);
  }
}

}  // namespace

void Scene::add(const Scene& other, Pixel at) {
  for (SceneShape shape : other.shapes) {
    for (Pixel& point : shape.points) point = {point.x + at.x, point.y + at.y};
    shapes.push_back(std::move(shape));
  }
  for (SceneLabel label : other.labels) {
    label.at = {label.at.x + at.x, label.at.y + at.y};
    labels.push_back(std::move(label));
  }
  width = std::max(width, at.x + other.width);
  height = std::max(height, at.y + other.height);
}

Scene tiled(const std::vector<Scene>& scenes, std::size_t across, double gap) {
  Scene out;
  Pixel at{0, 0};
  for (std::size_t i = 0; i < scenes.size(); ++i) {
    if (i > 0 && i % across == 0) at = {0, out.height + gap / 2};
    out.add(scenes[i], at);
    at.x += scenes[i].width + gap;
  }
  return out;
}

double letter_size(LabelRole role) {
  return role == LabelRole::title ? 14 : role == LabelRole::choice ? 13 : 12;
}

bool is_bold(LabelRole role) {
  return role == LabelRole::title || role == LabelRole::choice || role == LabelRole::line_name ||
         role == LabelRole::current;
}

double label_width(std::string_view text, LabelRole role) {
  constexpr double kBolder = 1.15;
  double width = 0;
  for (const char c : text) width += advance_of(c);
  return width * letter_size(role) * (is_bold(role) ? kBolder : 1);
}

Frame box_of(const SceneLabel& label) {
  constexpr double kMarginsOfTag = 8;
  const double size = letter_size(label.role);
  const double width =
      label_width(label.text, label.role) + (label.role == LabelRole::choice ? kMarginsOfTag : 0);
  const double left = label.at.x - (label.anchor == Anchor::start ? 0
                                    : label.anchor == Anchor::end ? width
                                                                  : width / 2);
  return {left, label.at.y - size, left + width, label.at.y + size / 4};
}

std::vector<std::string> label_lines(std::string_view text, double width, LabelRole role) {
  std::vector<std::string> out;
  while (!text.empty()) {
    const std::size_t end = end_of_line(text, width, role);
    out.emplace_back(text.substr(0, end));
    text.remove_prefix(end < text.size() && text[end] == ' ' ? end + 1 : end);
  }
  return out;
}

Svg svg_of(const Scene& scene, const std::string& title, const std::string& description) {
  Svg svg(scene.width, scene.height, title, description);
  draw_part(svg, scene, [](const auto& one) { return !one.is_key; });
  for (int series = 0; series < kSeriesCount; ++series) {
    const auto is_own = [&](const auto& one) {
      return one.is_key && one.series % kSeriesCount == series;
    };
    if (std::ranges::none_of(scene.labels, is_own)) continue;
    svg.begin_key(series);
    draw_part(svg, scene, is_own);
    svg.end_group();
  }
  return svg;
}

}  // namespace flatline::report
