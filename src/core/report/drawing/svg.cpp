#include "report/drawing/svg.hpp"

#include <algorithm>

#include "base/layout.hpp"
#include "base/text.hpp"
#include "base/units.hpp"
#include "base/utf8.hpp"
#include "report/drawing/chart_layout.hpp"
#include "report/html/page_assets.hpp"
#include "report/text/columns.hpp"

namespace flatline::report {
namespace {

constexpr double kMiddleWidth = 800;  // A narrower chart is not stretched over the page.

// Pixels with at most two decimals.
std::string px(double v) {
  std::string text = fixed(v, 2);
  while (text.back() == '0') text.pop_back();
  if (text.back() == '.') text.pop_back();
  return text;
}

std::string attribute(std::string_view name, std::string_view value) {
  return " " + std::string(name) + "=\"" + std::string(value) + "\"";
}

std::string series_class(int series) {
  return "s" + std::to_string(series % kSeriesCount);
}

std::string list_of_points(const std::vector<Pixel>& points) {
  std::string list;
  for (const Pixel& p : points) list += (list.empty() ? "" : " ") + px(p.x) + "," + px(p.y);
  return list;
}

std::string centre_and_radius(Pixel at, double radius) {
  return attribute("cx", px(at.x)) + attribute("cy", px(at.y)) + attribute("r", px(radius));
}

std::string place_of_text(Pixel at, Anchor anchor, double degrees) {
  static constexpr std::string_view kAnchors[] = {"start", "middle", "end"};
  std::string out = attribute("x", px(at.x)) + attribute("y", px(at.y));
  if (anchor != Anchor::start) {
    out += attribute("text-anchor", kAnchors[static_cast<std::size_t>(anchor)]);
  }
  if (degrees != 0) {
    out += attribute("transform", "rotate(" + px(degrees) + " " + px(at.x) + " " + px(at.y) + ")");
  }
  return out;
}

std::string attributes_of(const Pen& pen) {
  std::string out = attribute("fill", pen.fill.empty() ? "none" : "#" + pen.fill);
  if (!pen.stroke.empty()) {
    out += attribute("stroke", "#" + pen.stroke) + attribute("stroke-width", px(pen.width));
  }
  if (pen.opacity < 1) out += attribute("opacity", px(pen.opacity));
  if (!pen.dashes.empty()) out += attribute("stroke-dasharray", pen.dashes);
  return out;
}

std::string path_of(const std::vector<Pixel>& points, Pixel at) {
  std::string d;
  for (const Pixel& p : points) {
    d += (d.empty() ? "M" : "L") + px(at.x + p.x) + " " + px(at.y + p.y);
  }
  return d + "Z";
}

}  // namespace

// One shape per series, so that colour is never the only difference.
const std::vector<Pixel>& marker_shape(int series) {
  static const std::vector<std::vector<Pixel>> shapes{
      {},                                          // circle
      {{-4, -4}, {4, -4}, {4, 4}, {-4, 4}},        // square
      {{0, -5.5}, {5.5, 0}, {0, 5.5}, {-5.5, 0}},  // diamond
      {{0, -5}, {5, 4}, {-5, 4}},                  // triangle
      {{-5, -4}, {5, -4}, {0, 5}},                 // triangle, point down
      {{-2, -5},
       {2, -5},
       {2, -2},
       {5, -2},
       {5, 2},
       {2, 2},
       {2, 5},
       {-2, 5},
       {-2, 2},
       {-5, 2},
       {-5, -2},
       {-2, -2}},                                                         // plus
      {{-5, -2.5}, {0, -5.5}, {5, -2.5}, {5, 2.5}, {0, 5.5}, {-5, 2.5}},  // hexagon
      {{0, -6},
       {1.6, -1.9},
       {5.7, -1.9},
       {2.4, 0.8},
       {3.5, 4.9},
       {0, 2.5},
       {-3.5, 4.9},
       {-2.4, 0.8},
       {-5.7, -1.9},
       {-1.6, -1.9}}};  // star
  return shapes[static_cast<std::size_t>(series % kSeriesCount)];
}

std::string escaped(std::string_view text) {
  std::string out;
  out.reserve(text.size());
  for (const char c : valid_utf8(text)) {
    switch (c) {
      case '&':
        out += "&amp;";
        break;
      case '<':
        out += "&lt;";
        break;
      case '>':
        out += "&gt;";
        break;
      case '"':
        out += "&quot;";
        break;
      case '\'':
        out += "&#39;";
        break;
      default:
        out += static_cast<unsigned char>(c) < 0x20 && c != '\n' && c != '\t' ? ' ' : c;
        // XML forbids U+FFFE and U+FFFF, so they become U+FFFD.
        if (out.ends_with("\xEF\xBF\xBE") || out.ends_with("\xEF\xBF\xBF")) out.back() = '\xBD';
    }
  }
  return out;
}

Svg::Svg(double width, double height, std::string title, std::string description)
    : width_(width),
      height_(height),
      title_(std::move(title)),
      description_(std::move(description)) {}

void Svg::close_shape(std::string_view name, std::string_view tip) {
  if (tip.empty()) {
    body_ += "/>\n";
  } else {
    body_ += "><title>" + escaped(tip) + "</title></" + std::string(name) + ">\n";
  }
}

void Svg::line(Pixel a, Pixel b, std::string_view css) {
  body_ += "<line" + attribute("class", css) + attribute("x1", px(a.x)) + attribute("y1", px(a.y)) +
           attribute("x2", px(b.x)) + attribute("y2", px(b.y)) + "/>\n";
}

void Svg::polyline(const std::vector<Pixel>& points, std::string_view css) {
  body_ +=
      "<polyline" + attribute("class", css) + attribute("points", list_of_points(points)) + "/>\n";
}

void Svg::area(const std::vector<Pixel>& points, std::string_view css) {
  if (points.empty()) return;
  body_ += "<path" + attribute("class", css) + attribute("d", path_of(points, {0, 0})) + "/>\n";
}

void Svg::strokes(const std::vector<double>& x, double top, double bottom, std::string_view css) {
  if (x.empty()) return;
  std::string d;
  for (const double at : x) d += "M" + px(at) + " " + px(top) + "v" + px(bottom - top);
  body_ += "<path" + attribute("class", css) + attribute("d", d) + "/>\n";
}

void Svg::begin_key(int series) {
  body_ += "<g class=\"key\" data-series=\"" + series_class(series) + "\">\n";
}

void Svg::begin_group(std::string_view css, std::string_view tip) {
  body_ += "<g" + (css.empty() ? "" : attribute("class", css)) + ">" +
           (tip.empty() ? "" : "<title>" + escaped(tip) + "</title>") + "\n";
}

void Svg::end_group() {
  body_ += "</g>\n";
}

void Svg::plane(const Frame& f, const TickedAxis& x, const TickedAxis& y) {
  static constexpr std::string_view kUnits[] = {"number", "seconds", "percent"};
  const auto axis = [](const TickedAxis& a, double from, double to) {
    const std::string kind = a.scale.is_logarithmic() ? "log " : "linear ";
    return kind + format_number(a.scale.lo(), 9) + " " + format_number(a.scale.hi(), 9) + " " +
           px(from) + " " + px(to) + " " + std::string(kUnits[static_cast<std::size_t>(a.text)]);
  };
  body_ += "<rect class=\"plane\"" + attribute("x", px(f.left)) + attribute("y", px(f.top)) +
           attribute("width", px(f.right - f.left)) + attribute("height", px(f.bottom - f.top)) +
           attribute("data-x", axis(x, f.left, f.right)) +
           attribute("data-y", axis(y, f.bottom, f.top)) + "/>\n";
}

void Svg::rect(Pixel corner, double width, double height, std::string_view css,
               std::string_view fill, std::string_view tip) {
  body_ += "<rect" + attribute("class", css) + attribute("x", px(corner.x)) +
           attribute("y", px(corner.y)) + attribute("width", px(width)) +
           attribute("height", px(height));
  if (!fill.empty()) body_ += attribute("fill", fill);
  close_shape("rect", tip);
}

void Svg::text(Pixel at, std::string_view text, std::string_view css, Anchor anchor,
               double degrees) {
  body_ += "<text" + attribute("class", css) + place_of_text(at, anchor, degrees) + ">" +
           escaped(text) + "</text>\n";
}

void Svg::print_text(Pixel at, const PrintedText& text, const Lettering& lettering, Anchor anchor,
                     double degrees) {
  constexpr double kScriptSize = 0.75;
  body_ += "<text" + place_of_text(at, anchor, degrees) +
           attribute("font-size", px(lettering.size)) + attribute("fill", "#" + lettering.colour) +
           (lettering.is_bold ? attribute("font-weight", "bold") : "") + ">" + escaped(text.text);
  if (!text.script.empty()) {
    body_ += "<tspan" + attribute("font-size", px(kScriptSize * lettering.size)) +
             attribute("dy", px(text.script_drop)) + ">" + escaped(text.script) + "</tspan>";
  }
  if (!text.rest.empty()) {
    body_ +=
        "<tspan" + attribute("dy", px(-text.script_drop)) + ">" + escaped(text.rest) + "</tspan>";
  }
  body_ += "</text>\n";
}

void Svg::print_shape(const Outline& outline, const Pen& pen) {
  if (outline.points.empty()) return;
  if (outline.radius > 0) {
    body_ += "<circle" + centre_and_radius(outline.points.front(), outline.radius);
  } else {
    body_ += (outline.is_closed ? "<polygon" : "<polyline") +
             attribute("points", list_of_points(outline.points));
  }
  body_ += attributes_of(pen) + "/>\n";
}

void Svg::circle(Pixel at, double radius, std::string_view css, std::string_view tip) {
  body_ += "<circle" + attribute("class", css) + centre_and_radius(at, radius);
  close_shape("circle", tip);
}

void Svg::marker(Pixel at, int series, std::string_view css, std::string_view tip, double size) {
  const std::string both = series_class(series) + " " + std::string(css);
  std::vector<Pixel> shape = marker_shape(series);
  if (shape.empty()) return circle(at, kMarkerRadius * size, both, tip);
  for (Pixel& corner : shape) corner = {corner.x * size, corner.y * size};
  body_ += "<path" + attribute("class", both) + attribute("d", path_of(shape, at));
  close_shape("path", tip);
}

void Svg::dots(const std::vector<DotRun>& runs, std::string_view css) {
  std::string d;
  for (const DotRun& run : runs) {
    d += "M" + px(run.at.x) + " " + px(run.at.y) + "h" + px(run.length);
  }
  body_ += "<path" + attribute("class", css) + attribute("d", d) + "/>\n";
}

void Svg::hatch(Pixel corner, double width, double height, double spacing) {
  std::string d;
  for (double s = spacing; s < width + height; s += spacing) {
    // The line on which the way right plus the way down is s, from its lower to its upper end.
    const double low = std::min(s, height);
    const double high = std::max(0.0, s - width);
    d += "M" + px(corner.x + s - low) + " " + px(corner.y + low) + "L" + px(corner.x + s - high) +
         " " + px(corner.y + high);
  }
  if (!d.empty()) body_ += "<path" + attribute("class", "hatch") + attribute("d", d) + "/>\n";
}

std::string Svg::opening(double top, std::string_view attributes) const {
  return "<svg" + std::string(attributes) + " class=\"chart" +
         (is_narrow()             ? " half"
          : width_ < kMiddleWidth ? " middle"
                                  : "") +
         (palette_ == Palette::lines       ? ""
          : palette_ == Palette::detectors ? " detectors"
                                           : " others") +
         "\" viewBox=\"0 " + px(-top) + " " + px(width_) + " " + px(height_ + top) +
         "\" role=\"img\" aria-label=\"" + escaped(title_ + ". " + description_) + "\">\n";
}

bool Svg::is_narrow() const {
  constexpr double kNarrow = 600;
  return width_ < kNarrow;
}

std::string Svg::inline_text() const {
  return opening(0, "") + body_ + "</svg>\n";
}

std::string Svg::file_text() const {
  const std::string attributes = " xmlns=\"http://www.w3.org/2000/svg\" width=\"" + px(width_) +
                                 "\" height=\"" + px(height_ + kTitleHeight) + "\"";
  return "<?xml version=\"1.0\" encoding=\"UTF-8\"?>\n" + opening(kTitleHeight, attributes) + "<title>" +
         escaped(title_) + "</title>\n<desc>" + escaped(description_) + "</desc>\n<style>\n" +
         std::string(chart_css()) + "</style>\n<rect class=\"paper\" x=\"0\" y=\"" + px(-kTitleHeight) +
         "\" width=\"" + px(width_) + "\" height=\"" + px(height_ + kTitleHeight) +
         "\"/>\n<text class=\"title\" x=\"16\" y=\"-14\">" + escaped(title_) + "</text>\n" + body_ +
         "</svg>\n";
}

std::string Svg::print_file_text(double points_per_pixel, bool has_round_joins) const {
  const std::string width = fixed(width_, 0), height = fixed(height_, 0);
  return R"(<svg xmlns="http://www.w3.org/2000/svg" xml:space="preserve" role="img")" +
         attribute("width", fixed(width_ * points_per_pixel, 0) + "pt") +
         attribute("height", fixed(height_ * points_per_pixel, 0) + "pt") +
         attribute("viewBox", "0 0 " + width + " " + height) +
         attribute("font-family", "Times New Roman,Times,Liberation Serif,serif") +
         (has_round_joins ? attribute("stroke-linejoin", "round") : "") +
         "><!-- Made by flatline figure. -->\n<title>" + escaped(title_) + "</title>\n<rect" +
         attribute("width", width) + attribute("height", height) + attribute("fill", "#fff") +
         "/>\n" + body_ + "</svg>\n";
}

std::string icon_svg(std::string_view path) {
  return "<svg viewBox=\"0 0 19 19\"><path" + attribute("d", path) + "/></svg>";
}

double text_width(std::string_view text) {
  return static_cast<double>(width_of(text)) * 7.2;
}

std::string shortened(std::string_view text, std::size_t characters) {
  const std::string_view front = layout::front_within(text, characters);
  return std::string(front) + (front.size() < text.size() ? "…" : "");
}

std::string shortened_in_middle(std::string_view text, std::size_t characters) {
  const std::size_t width = layout::width_of(text), in_front = characters / 3;
  if (width <= characters) return std::string(text);
  const std::size_t cut = layout::front_within(text, width - (characters - in_front - 1)).size();
  return shortened(text, in_front) + std::string(text.substr(cut));
}

void draw_axes(Svg& svg, const Frame& f, const TickedAxis& x, const TickedAxis& y) {
  LabelSpacing across(6), upright(14);
  for (const Tick& tick : x.ticks) {
    const double at = x.scale.at(tick.value);
    svg.line({at, f.top}, {at, f.bottom}, tick.label.empty() ? "grid minor" : "grid");
    if (tick.label.empty() || !across.reserve(at, text_width(tick.label))) continue;
    svg.text({at, f.bottom + 19}, tick.label, "tick", Anchor::middle);
  }
  for (const Tick& tick : y.ticks) {
    const double at = y.scale.at(tick.value);
    svg.line({f.left, at}, {f.right, at}, tick.label.empty() ? "grid minor" : "grid");
    if (tick.label.empty() || !upright.reserve(at)) continue;
    svg.text({f.left - 8, at + 4}, tick.label, "tick", Anchor::end);
  }
  svg.line({f.left, f.bottom}, {f.right, f.bottom}, "axis");
  svg.line({f.left, f.top}, {f.left, f.bottom}, "axis");
  svg.text({(f.left + f.right) / 2, f.bottom + 44}, x.name, "name", Anchor::middle);
  svg.text({18, (f.top + f.bottom) / 2}, y.name, "name", Anchor::middle, -90);
  svg.plane(f, x, y);
}

void draw_axes(Svg& svg, const Frame& f, const Scale& x, TickText x_text, std::string_view x_name,
               const Scale& y, TickText y_text, std::string_view y_name) {
  draw_axes(svg, f, {x, x.ticks(x_text), x_name, x_text}, {y, y.ticks(y_text), y_name, y_text});
}

}  // namespace flatline::report
