// Draws a figure for print as SVG. Lengths are points.

#include <cmath>
#include <numbers>

#include "report/drawing/chart_layout.hpp"
#include "report/drawing/svg.hpp"
#include "report/print/figure_layout.hpp"

namespace flatline::report {
namespace {

constexpr double kFigureLetters = 8;

Pen rule_pen() {
  return {"000000", "", 0.4};
}

// "T_D" has the subscript D.
PrintedText with_subscript(const std::string& name) {
  const std::size_t mark = name.find('_');
  if (mark == std::string::npos) return {name};
  return {name.substr(0, mark), name.substr(mark + 1, 1), 1.5, name.substr(mark + 2)};
}

// "^-3" is a power of ten.
PrintedText with_exponent(const std::string& label) {
  if (!label.starts_with('^')) return {label};
  return {"10", label[1] == '-' ? "\u2212" + label.substr(2) : label.substr(1), -3};
}

class FigureSvg {
 public:
  explicit FigureSvg(const Figure& figure)
      : figure_(figure), layout_(figure), svg_(layout_.width, layout_.height, figure.caption, "") {}

  std::string text() {
    for (const LegendItem& item : layout_.legend) add_legend_item(item);
    const double cell = layout_.width / static_cast<double>(figure_.across);
    for (std::size_t i = 0; i < figure_.panels.size(); ++i) {
      const PanelLayout& axes = layout_.panels[i];
      const double left = layout_.width * axes.left;
      add_panel(figure_.panels[i], axes,
                {left + FigureLayout::kLeft, axes.plot_top, left + cell - FigureLayout::kRight,
                 axes.plot_top + layout_.plot_height});
    }
    return svg_.print_file_text(1, false);
  }

 private:
  void add_text(Pixel at, const PrintedText& text, Anchor anchor, double degrees = 0) {
    svg_.print_text(at, text, {kFigureLetters}, anchor, degrees);
  }

  void add_rule(Pixel from, Pixel to, bool is_grid = false) {
    svg_.print_shape({{from, to}}, is_grid ? Pen{"DDDDDD", "", 0.3} : rule_pen());
  }

  void add_line(const std::vector<Pixel>& points, const PrintStyle& style, double width = 0.8) {
    svg_.print_shape({points},
                     {std::string(style.colour), "", width, 1, std::string(style.dashes)});
  }

  void add_mark(Pixel at, const PrintStyle& style, bool is_hollow) {
    const std::string colour(style.colour);
    const Pen pen{colour, is_hollow ? "FFFFFF" : colour, 0.5};
    if (style.corners == 0) {
      svg_.print_shape({{at}, true, 1.5}, pen);
      return;
    }
    std::vector<Pixel> corners;
    for (int i = 0; i < style.corners; ++i) {
      const double angle = (style.turned + 360.0 * i / style.corners) * std::numbers::pi / 180;
      corners.push_back({at.x - 2 * std::sin(angle), at.y - 2 * std::cos(angle)});
    }
    svg_.print_shape({corners, true}, pen);
  }

  void add_cross(Pixel at) {
    constexpr double kArm = 2.6;
    add_rule({at.x - kArm, at.y - kArm}, {at.x + kArm, at.y + kArm});
    add_rule({at.x - kArm, at.y + kArm}, {at.x + kArm, at.y - kArm});
  }

  void add_legend_item(const LegendItem& item) {
    const double x = 2 + layout_.width * item.left;
    const Pixel middle{x + 11, item.bottom - 4.5};
    const PrintStyle& style = print_style(item.series);
    if (item.kind == LegendItem::Kind::series) add_line({{x, middle.y}, {x + 22, middle.y}}, style);
    if (item.kind == LegendItem::Kind::formula) {
      add_cross(middle);
    } else {
      add_mark(middle, style, item.kind == LegendItem::Kind::bound);
    }
    add_text({x + FigureLayout::kLegendSample, item.bottom - 2}, {item.name}, Anchor::start);
  }

  void add_axes(const PanelLayout& axes, const Frame& frame, const Scale& x, const Scale& y) {
    const auto length = [](const Tick& tick) { return tick.label.empty() ? 1.5 : 3; };
    for (const Tick& tick : axes.y.ticks) {
      const double at = y.at(tick.value);
      add_rule({frame.left, at}, {frame.right, at}, true);
      add_rule({frame.left, at}, {frame.left + length(tick), at});
      if (!tick.label.empty())
        add_text({frame.left - 22, at + 3}, with_exponent(tick.label), Anchor::start);
    }
    for (const Tick& tick : axes.x.ticks) {
      const double at = x.at(tick.value);
      if (!tick.label.empty()) add_rule({at, frame.top}, {at, frame.bottom}, true);
      add_rule({at, frame.bottom}, {at, frame.bottom - length(tick)});
      if (!tick.label.empty()) add_text({at, frame.bottom + 10}, {tick.label}, Anchor::middle);
    }
    for (const Tick& tick : axes.top) {
      const double at = x.at(tick.value);
      add_rule({at, frame.top}, {at, frame.top + length(tick)});
      if (!tick.label.empty()) add_text({at, frame.top - 4}, {tick.label}, Anchor::middle);
    }
    svg_.print_shape({corners_of(frame), true}, rule_pen());
  }

  void add_panel(const FigurePanel& panel, const PanelLayout& axes, const Frame& frame) {
    const Scale x(true, axes.x.lo, axes.x.hi, frame.left, frame.right);
    const Scale y(true, axes.y.lo, axes.y.hi, frame.bottom, frame.top);
    const auto placed = [&](const PrintPath& path) {
      std::vector<Pixel> out;
      out.reserve(path.size());
      for (const auto& [across, up] : path) out.push_back({x.at(across), y.at(up)});
      return out;
    };
    svg_.begin_group("panel", "");
    add_axes(axes, frame, x, y);
    const double middle = (frame.left + frame.right) / 2;
    add_text({middle, frame.bottom + 21}, with_subscript(panel.x_name), Anchor::middle);
    add_text({frame.left - 29, (frame.top + frame.bottom) / 2}, with_subscript(panel.y_name),
             Anchor::middle, -90);
    if (!panel.top_name.empty())
      add_text({middle, frame.top - 15}, with_subscript(panel.top_name), Anchor::middle);
    if (!panel.title.empty())
      svg_.print_text({middle, frame.top - layout_.above + FigureLayout::kTitle}, {panel.title},
                      {kFigureLetters, "000000", true}, Anchor::middle);
    for (const FigureLine& line : panel.lines) {
      const PrintStyle& style = print_style(line.series);
      const PrintedLine printed = printed_line(line, axes.y);
      svg_.begin_group("", figure_.series[line.series].label);
      const std::string colour(style.colour);
      for (const auto& [joined, band] : printed.pieces) {
        if (figure_.has_bands)
          svg_.print_shape({placed(band), true},
                           joined.size() == 1 ? Pen{colour, "", 2, 0.3} : Pen{"", colour, 0, 0.12});
        if (joined.size() > 1) add_line(placed(joined), style, line.curve.empty() ? 0.5 : 1);
      }
      for (const Pixel& at : placed(printed.formulas)) add_cross(at);
      for (const Pixel& at : placed(printed.seen)) add_mark(at, style, false);
      for (const Pixel& at : placed(printed.bounds)) add_mark(at, style, true);
      svg_.end_group();
    }
    svg_.end_group();
  }

  const Figure& figure_;
  FigureLayout layout_;
  Svg svg_;
};

}  // namespace

std::string figure_svg(const Figure& figure) {
  return FigureSvg(figure).text();
}

}  // namespace flatline::report
