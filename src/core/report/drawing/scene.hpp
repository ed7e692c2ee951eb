#pragma once
// A picture as a list of shapes and labels, before it becomes SVG or TikZ. Lengths are pixels, and
// ordinary letters are 12 high.

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "report/drawing/svg.hpp"

namespace flatline::report {

enum class ShapeRole : std::uint8_t {
  grid,      ///< A line.
  axis,      ///< A line.
  leader,    ///< A line from a label to its point.
  pointer,   ///< A line from the choice to its label.
  curve,     ///< A line.
  thin,      ///< A line: it only joins measured points.
  unbacked,  ///< A dashed line: no measurement backs it.
  faint,     ///< A line: a curve in a worse world.
  whisker,   ///< A line: the interval of one point.
  band,      ///< An area.
  wanted,    ///< An area.
  strip,     ///< An area.
  doubt,     ///< An area: a strip whose bound does not meet the target.
  tag,       ///< An area: the background of the choice's label.
  mark,      ///< A point.
  speck,     ///< A small point on a dense line.
  stops,     ///< Unseen points of a line, at which a reader can stop. Only for pages.
  hollow,    ///< A point without a measured rate.
  ring,      ///< A circle around the choice.
  current    ///< A diamond at the current setting. Only for pages.
};

/// The sizes of marks, relative to the marks of other charts.
inline constexpr double kMarkSize = 0.8, kSpeckSize = 0.4;
inline constexpr double kRingRadius = 8.5, kDiamondRadius = 10;

struct SceneShape {
  ShapeRole role = ShapeRole::grid;
  std::vector<Pixel> points;
  int series = 0;
  std::string tip = {};
  std::vector<std::string> readings = {};  ///< Only for stops: the figures of each point.
  bool is_key = false;                     ///< It is part of the legend.
};

enum class LabelRole : std::uint8_t { tick, title, value, line_name, choice, wanted, current };

struct SceneLabel {
  LabelRole role = LabelRole::tick;
  Pixel at{};  ///< On the base line.
  std::string text;
  Anchor anchor = Anchor::start;
  int series = 0;
  bool is_key = false;
};

struct Scene {
  double width = 0, height = 0;
  std::vector<SceneShape> shapes;  ///< From back to front.
  std::vector<SceneLabel> labels;

  /// Adds another scene with its corner at `at`, and grows to hold it.
  void add(const Scene& other, Pixel at);
};

/// Arranges the scenes in rows, with `across` scenes in each.
Scene tiled(const std::vector<Scene>& scenes, std::size_t across, double gap);

double letter_size(LabelRole role);
bool is_bold(LabelRole role);

/// An upper bound on the label's width in the usual fonts.
double label_width(std::string_view text, LabelRole role = LabelRole::tick);
/// The room that a label takes.
Frame box_of(const SceneLabel& label);
/// `text` in lines that are at most `width` wide. A longer word is broken.
std::vector<std::string> label_lines(std::string_view text, double width,
                                     LabelRole role = LabelRole::tick);

/// Draws the scene for a page.
Svg svg_of(const Scene& scene, const std::string& title, const std::string& description);

}  // namespace flatline::report
