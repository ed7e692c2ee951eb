#pragma once
// A figure for print: panels with two logarithmic axes, as SVG and for pgfplots. Lines differ by
// dashes and marks, so that they need no colour.

#include <cstddef>
#include <optional>
#include <string>
#include <vector>

#include "base/units.hpp"

namespace flatline::report {

struct FigurePoint {
  double x = 0;
  /// Without a mean, no event was seen and `hi` is drawn. A `hi` of 0 is drawn on the lower edge.
  Estimate y;
  bool is_joined = true;  ///< The line and its band pass through this point.
  double formula = kAbsent;
};

struct FigureLine {
  std::size_t series = 0;               ///< In Figure::series.
  std::vector<FigurePoint> points;      ///< By ascending x.
  std::vector<FigurePoint> curve = {};  ///< If it has any, the line joins these instead.
};

/// In the names of axes, "_" makes the next letter a subscript.
struct FigurePanel {
  std::string title;  ///< Plain text; may be empty.
  std::string x_name, y_name;
  /// A second axis at the top. Its values are those of the lower axis plus `top_shift`.
  std::string top_name;
  double top_shift = 0;
  std::vector<FigureLine> lines;
};

struct FigureSeries {
  std::string name;   ///< In the legend.
  std::string label;  ///< In the results.
};

/// Panels with the same y_name have the same range.
struct Figure {
  /// More series than this cannot be told apart.
  static constexpr std::size_t kMostSeries = 10;

  bool is_wide = false;    ///< The figure spans two columns of a paper, not one.
  std::size_t across = 1;  ///< Panels side by side.
  std::vector<FigureSeries> series;
  std::vector<FigurePanel> panels;
  std::string caption;
  bool has_bands = true;      ///< Confidence intervals are drawn.
  bool is_estimated = false;  ///< Some rates are estimated, not counted.
};

/// The figure at its printed size, with letters of 8 pt.
std::string figure_svg(const Figure& figure);

/// A pgfplots picture that contains its data and is as wide as \linewidth. The file works with
/// \input, and with pdflatex alone.
std::string figure_tex(const Figure& figure);

/// Escapes text so that LaTeX prints it literally.
std::string tex_text(std::string_view text);

}  // namespace flatline::report
