// Prints the curves of a grid as SVG and as TikZ, from the same scenes as the page.

#include <algorithm>
#include <sstream>

#include "report/charts/curves.hpp"
#include "report/print/figure_layout.hpp"
#include "report/print/printed_curves.hpp"

namespace flatline::report {
namespace {

constexpr double kPointsOfPixel = 2.0 / 3;  // letters of 8 pt
constexpr double kPrintGap = 24;

// Skips black, the first print style, so that the colours match the page.
std::string colour_of_series(int series) {
  return std::string(print_style(1 + static_cast<std::size_t>(series % kSeriesCount)).colour);
}

Pen pen_of(const SceneShape& shape) {
  const std::string colour = colour_of_series(shape.series);
  switch (shape.role) {
    case ShapeRole::grid:
      return {"DDDDDD", "", 0.5};
    case ShapeRole::axis:
      return {"000000", "", 0.6};
    case ShapeRole::faint:
    case ShapeRole::leader:
      return {colour, "", 0.5};
    case ShapeRole::tag:
      return {"", "000000"};
    case ShapeRole::doubt:
      return {"", "F7F0DE"};
    case ShapeRole::curve:
      return {colour, "", 1.4};
    case ShapeRole::thin:
      return {colour, "", 0.7};
    case ShapeRole::unbacked:
      return {colour, "", 0.7, 1, "3 3"};
    case ShapeRole::whisker:
      return {colour, "", 0.8, 0.6};
    case ShapeRole::band:
      return {"", colour, 0, 0.12};
    case ShapeRole::wanted:
      return {"", "D9EDE5"};
    case ShapeRole::strip:
      return {"", "F0F0F0"};
    case ShapeRole::hollow:
      return {colour, "FFFFFF", 0.9};
    case ShapeRole::ring:
    case ShapeRole::pointer:
      return {"000000", "", 1.2};
    default:
      return {"", colour};
  }
}

Outline outline_of(const SceneShape& shape, const Pen& pen) {
  if (shape.role < ShapeRole::mark) return {shape.points, !pen.fill.empty()};
  if (shape.role == ShapeRole::ring) return {shape.points, true, kRingRadius};
  constexpr double kSmallerInPrint = 0.85;
  const double size = kSmallerInPrint * (shape.role == ShapeRole::speck ? kSpeckSize : kMarkSize);
  Outline out{marker_shape(shape.series), true};
  if (out.points.empty()) return {shape.points, true, size * kMarkerRadius};
  for (Pixel& corner : out.points)
    corner = {shape.points[0].x + size * corner.x, shape.points[0].y + size * corner.y};
  return out;
}

std::string colour_of(const SceneLabel& label) {
  if (label.role == LabelRole::choice) return "FFFFFF";
  const bool is_coloured = label.role == LabelRole::value || label.role == LabelRole::line_name;
  return is_coloured ? colour_of_series(label.series) : "000000";
}

std::string printed_svg(const Scene& scene, const std::string& caption) {
  Svg svg(scene.width, scene.height, caption, "");
  for (const SceneShape& shape : scene.shapes) {
    const Pen pen = pen_of(shape);
    svg.print_shape(outline_of(shape, pen), pen);
  }
  for (const SceneLabel& label : scene.labels)
    svg.print_text(label.at, {label.text},
                   {letter_size(label.role), colour_of(label), is_bold(label.role)}, label.anchor);
  return svg.print_file_text(kPointsOfPixel, true);
}

std::string printed_tikz(const Scene& scene) {
  const auto place = [](Pixel at) { return "(" + fixed(at.x, 2) + "," + fixed(at.y, 2) + ")"; };
  std::vector<std::string> colours;
  const auto colour = [&](const std::string& code) {
    if (code.empty()) return std::string("none");
    if (std::find(colours.begin(), colours.end(), code) == colours.end()) colours.push_back(code);
    return "flatline" + code;
  };
  std::ostringstream body;
  for (const SceneShape& shape : scene.shapes) {
    const Pen pen = pen_of(shape);
    const Outline outline = outline_of(shape, pen);
    body << "\\path[draw=" << colour(pen.stroke);
    body << ", fill=" << colour(pen.fill) << ", line width=" << fixed(pen.width * kPointsOfPixel, 2)
         << "pt, opacity=" << fixed(pen.opacity, 2) << dash_pattern(pen.dashes) << "] ";
    for (std::size_t i = 0; i < outline.points.size(); ++i)
      body << (i == 0 ? "" : "\n -- ") << place(outline.points[i]);
    if (outline.radius > 0)
      body << " circle[radius=" << fixed(outline.radius * kPointsOfPixel, 2) << "pt]";
    body << (outline.is_closed && outline.radius == 0 ? " -- cycle;\n" : ";\n");
  }
  for (const SceneLabel& label : scene.labels) {
    body << "\\node[inner sep=0pt, text=" << colour(colour_of(label)) << ", anchor=base"
         << (label.anchor == Anchor::start ? " west"
             : label.anchor == Anchor::end ? " east"
                                           : "")
         << "] at " << place(label.at) << " {" << (is_bold(label.role) ? "\\bfseries " : "")
         << tex_text(label.text) << "};\n";
  }
  std::string out;
  for (const std::string& code : colours)
    out.append("\\definecolor{flatline")
        .append(code)
        .append("}{HTML}{")
        .append(code)
        .append("}%\n");
  return out + "\\noindent\\begin{tikzpicture}[x=\\dimexpr\\linewidth/" + fixed(scene.width, 0) +
         "-1sp\\relax, y=-" + fixed(kPointsOfPixel, 4) +
         "pt, line join=round]\n\\useasboundingbox (0,0) rectangle " +
         place({scene.width, scene.height}) + ";\n" + body.str() + "\\end{tikzpicture}";
}

}  // namespace

std::vector<PrintedCurves> print_curves(const Grid& grid, const Conclusion& conclusion,
                                        std::optional<bool> is_wide, bool has_bands) {
  Curves curves = curves_of(grid, conclusion, true);
  curves.has_bands = has_bands;
  if (curves.drawn == 0) return {};
  const bool has_two_columns = is_wide.value_or(curves.panels.size() > 1);
  const std::size_t across = has_two_columns && curves.panels.size() > 1 ? 2 : 1;
  const double whole = (has_two_columns ? kTwoColumns : kOneColumn) / kPointsOfPixel;
  const std::vector<Scene> scenes =
      panel_scenes(curves, across == 2 ? (whole - kPrintGap) / 2 : whole);
  const std::string caption = curves_heading(grid) + ". " + curves_caption(curves);
  std::vector<PrintedCurves> out;
  // Two rows of panels fit on a page.
  for (auto first = scenes.begin(); first != scenes.end();) {
    const auto last =
        first + std::min(scenes.end() - first, static_cast<std::ptrdiff_t>(2 * across));
    Scene scene = tiled({first, last}, across, kPrintGap);
    scene.width = whole;
    out.push_back(
        {printed_svg(scene, caption), tex_figure(printed_tikz(scene), caption, has_two_columns)});
    first = last;
  }
  return out;
}

}  // namespace flatline::report
