#pragma once
// The layout that a figure's SVG and pgfplots forms share: sizes in points, ranges, ticks and
// styles.

#include <array>
#include <cstdint>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "report/drawing/scale.hpp"
#include "report/print/figure.hpp"

namespace flatline::report {

/// Columns of ACM and IEEE are 241 and 252 pt wide, and both together 506 and 516 pt.
inline constexpr double kOneColumn = 240, kTwoColumns = 504;

struct PrintStyle {
  std::string_view colour;  ///< RRGGBB
  std::string_view dashes;  ///< Lengths on and off, in points; empty: solid.
  int corners;              ///< The number of corners of the mark; 0 for a circle.
  int turned;               ///< Rotation in degrees; at 0 a corner points up.
};
const PrintStyle& print_style(std::size_t series);

/// The option of TikZ for PrintStyle::dashes, after a comma; empty for a solid line.
std::string dash_pattern(std::string_view dashes);

/// Wraps a picture into a file that works with \input, and with pdflatex alone.
std::string tex_figure(const std::string& picture, const std::string& caption, bool is_wide);

struct PrintAxis {
  double lo = 1, hi = 10;
  std::vector<Tick> ticks;  ///< The label "^-3" means ten to the power of -3.
};

struct PanelLayout {
  PrintAxis x, y;
  std::vector<Tick> top;  ///< The ticks of the upper axis, with the values of the lower axis.
  double left = 0;        ///< Of the panel's cell, as a share of the figure's width.
  double plot_top = 0;    ///< Of the plotting area, below the top of the figure.
};

struct LegendItem {
  enum class Kind : std::uint8_t { series, bound, formula };

  std::string name;
  Kind kind = Kind::series;
  std::size_t series = 0;  ///< For print_style().
  double left = 0;         ///< As a share of the figure's width.
  double bottom = 0;       ///< Of its row, below the top of the figure.
};

struct FigureLayout {
  /// Room for ticks and names around a plotting area.
  static constexpr double kLeft = 38, kRight = 7, kBelow = 28;
  static constexpr double kLegendRow = 11, kLegendSample = 26, kTopAxis = 24, kTitle = 12;

  explicit FigureLayout(const Figure& figure);

  double width = 0, height = 0;
  /// The heights of a panel's plotting area and of the margin above it.
  double plot_height = 0, above = 0;
  std::vector<PanelLayout> panels;
  std::vector<LegendItem> legend;  ///< The series, then the marks of bounds and of formulas.
};

/// The approximate width of a text in letters of 8 pt.
double print_width(std::string_view text);

/// The value at which a point is drawn: its mean, or else its upper bound. 0 is the lower edge.
inline double height_of(const FigurePoint& point) {
  return point.y.has_mean() ? point.y.mean : point.y.hi;
}

using PrintPath = std::vector<std::pair<double, double>>;

/// Points that are joined, and their confidence band. The band of one point is an upright stroke.
struct PrintedPiece {
  PrintPath joined, band;
};

/// The parts of a line: its pieces, and the marks of measured values, of upper bounds and of
/// formulas.
struct PrintedLine {
  std::vector<PrintedPiece> pieces;
  PrintPath seen, bounds, formulas;
};

PrintedLine printed_line(const FigureLine& line, const PrintAxis& y);

}  // namespace flatline::report
