#pragma once
// The one writer of SVG, for pages and for print. Output depends on the calls alone, so equal
// results give equal files.

#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "report/drawing/scale.hpp"

namespace flatline::report {

/// `text` with & < > " ' as entities and characters that XML forbids replaced: safe in text and in
/// quotes.
std::string escaped(std::string_view text);

/// Number of colours and marker shapes; series k wears class "s<k % kSeriesCount>".
inline constexpr int kSeriesCount = 8;

/// What the series of a chart are. Each kind has its own colours, so a page can show several.
enum class Palette { lines, detectors, others };

enum class Anchor { start, middle, end };

struct Pixel {
  double x;
  double y;
};

/// A small dot, or a row of dots so close that they touch: as one stroke of this length.
struct DotRun {
  Pixel at;
  double length = 0;
};

/// Where a chart's plotting area lies.
struct Frame {
  double left;
  double top;
  double right;
  double bottom;
};

/// An axis with the ticks it shows.
struct TickedAxis {
  const Scale& scale;
  std::vector<Tick> ticks;
  std::string_view name;
  TickText text = TickText::number;  ///< How the page's script writes a value.
};

/// How a shape is printed. Colours are RRGGBB; an empty colour is not drawn.
struct Pen {
  std::string stroke, fill;
  double width = 0, opacity = 1;
  std::string dashes = {};  ///< Lengths on and off; empty: solid.
};

/// A line, a polygon, or a circle around the first point.
struct Outline {
  std::vector<Pixel> points;
  bool is_closed = false;
  double radius = 0;  ///< Above 0 for a circle.
};

/// A line of text, which may have one subscript or superscript.
struct PrintedText {
  std::string text;
  std::string script = {};
  double script_drop = 0;  ///< Below the base line; negative for a superscript.
  std::string rest = {};   ///< After the script.
};

struct Lettering {
  double size = 0;
  std::string colour = "000000";
  bool is_bold = false;
};

/// Builds one chart. On a page, colours come from classes (see chart_css), so a chart follows the
/// light or dark scheme. For print, each shape has its own attributes, because some converters and
/// editors ignore a style sheet.
class Svg {
 public:
  /// A chart as a file has its title in a band of this height above it.
  static constexpr double kTitleHeight = 40;

  /// `title` names the chart; `description` tells what it shows to who cannot see it.
  Svg(double width, double height, std::string title, std::string description);

  void line(Pixel a, Pixel b, std::string_view css);
  void polyline(const std::vector<Pixel>& points, std::string_view css);
  /// What lies between the points, without a line around it.
  void area(const std::vector<Pixel>& points, std::string_view css);
  /// Upright strokes of one height, as one shape.
  void strokes(const std::vector<double>& x, double top, double bottom, std::string_view css);
  /// `fill` overrides the class; `tip` becomes the tool tip.
  void rect(Pixel corner, double width, double height, std::string_view css,
            std::string_view fill = {}, std::string_view tip = {});
  void text(Pixel at, std::string_view text, std::string_view css, Anchor anchor = Anchor::start,
            double degrees = 0);
  /// The shape of series `series`, in its colour.
  void marker(Pixel at, int series, std::string_view css, std::string_view tip = {},
              double size = 1);
  void circle(Pixel at, double radius, std::string_view css, std::string_view tip = {});
  /// Many points as one shape without tool tips.
  void dots(const std::vector<DotRun>& runs, std::string_view css);
  /// Slanted lines all over a rectangle.
  void hatch(Pixel corner, double width, double height, double spacing);

  /// For print. An outline without points draws nothing.
  void print_shape(const Outline& outline, const Pen& pen);
  void print_text(Pixel at, const PrintedText& text, const Lettering& lettering, Anchor anchor,
                  double degrees = 0);

  /// Begins the legend's entry of a series: a click on it hides the series.
  void begin_key(int series);
  /// Either argument may be empty.
  void begin_group(std::string_view css, std::string_view tip);
  /// Ends a group or a key.
  void end_group();
  /// The plotting area, from which the page's script reads values under the pointer.
  void plane(const Frame& frame, const TickedAxis& x, const TickedAxis& y);

  void set_palette(Palette palette) { palette_ = palette; }
  /// For a chart whose height is known only when it is drawn.
  void set_height(double height) { height_ = height; }

  /// Whether two of it fit side by side.
  [[nodiscard]] bool is_narrow() const;
  /// The chart for a page that has chart_css() already.
  [[nodiscard]] std::string inline_text() const;
  /// The chart as a file of its own, with title and styles.
  [[nodiscard]] std::string file_text() const;
  /// The chart as a file for print, without a style sheet.
  [[nodiscard]] std::string print_file_text(double points_per_pixel, bool has_round_joins) const;

 private:
  [[nodiscard]] std::string opening(double top, std::string_view attributes) const;
  void close_shape(std::string_view name, std::string_view tip);

  double width_;
  double height_;
  std::string title_;
  std::string description_;
  std::string body_;
  Palette palette_ = Palette::lines;
};

/// An icon for a page: one path in a square of 19 pixels.
std::string icon_svg(std::string_view path);

/// The corners of the mark of a series around its centre; none for a circle.
const std::vector<Pixel>& marker_shape(int series);
inline constexpr double kMarkerRadius = 4.5;

/// Draws the grid, both axes with their ticks, and their names.
void draw_axes(Svg& svg, const Frame& frame, const TickedAxis& x, const TickedAxis& y);
void draw_axes(Svg& svg, const Frame& frame, const Scale& x, TickText x_text,
               std::string_view x_name, const Scale& y, TickText y_text, std::string_view y_name);

/// About how wide `text` is in a chart's ordinary letters, in pixels.
double text_width(std::string_view text);

/// Not longer than `characters`, with an ellipsis if cut; never cuts a UTF-8 character.
std::string shortened(std::string_view text, std::size_t characters);

/// The same with the ellipsis in the middle, for names that differ only at their ends.
std::string shortened_in_middle(std::string_view text, std::size_t characters);

}  // namespace flatline::report
