// A figure as SVG with plain attributes and no style sheet, which every converter and editor reads.

#include <cmath>
#include <numbers>

#include "figure_layout.hpp"
#include "svg.hpp"

namespace flatline::report {
namespace {

std::string attribute(std::string_view name, double value) {
  return " " + std::string(name) + "=\"" + fixed(value, 2) + "\"";
}

std::string small_text(std::string_view text, const char* shift) {
  return R"(<tspan font-size="6" dy=")" + std::string(shift) + "\">" + escaped(text) + "</tspan>";
}

std::string name_svg(std::string_view name) {
  const std::size_t mark = name.find('_');
  if (mark == std::string_view::npos) return escaped(name);
  return escaped(name.substr(0, mark)) + small_text(name.substr(mark + 1, 1), "1.5") +
         R"(<tspan dy="-1.5">)" + escaped(name.substr(mark + 2)) + "</tspan>";
}

std::string tick_svg(const std::string& label) {
  if (!label.starts_with('^')) return label;
  return "10" + small_text(label[1] == '-' ? "\u2212" + label.substr(2) : label.substr(1), "-3");
}

class FigureSvg {
 public:
  explicit FigureSvg(const Figure& figure) : figure_(figure), layout_(figure) {}

  std::string text() {
    const double legend_height = add_legend();
    const double cell = layout_.width / static_cast<double>(figure_.across);
    double bottom = legend_height;
    for (std::size_t i = 0; i < figure_.panels.size(); ++i) {
      const std::size_t row = i / figure_.across;
      const double left = cell * static_cast<double>(i % figure_.across);
      const double top =
          legend_height + layout_.row_height() * static_cast<double>(row) + layout_.above;
      add_panel(figure_.panels[i], layout_.panels[i],
                {left + FigureLayout::kLeft, top, left + cell - FigureLayout::kRight,
                 top + layout_.plot_height});
      bottom = top + layout_.plot_height + FigureLayout::kBelow;
    }
    const std::string width = fixed(layout_.width, 0), height = fixed(bottom, 0);
    return R"(<svg xmlns="http://www.w3.org/2000/svg" xml:space="preserve" role="img" width=")" +
           width + "pt\" height=\"" + height + "pt\" viewBox=\"0 0 " + width + " " + height +
           R"(" font-family="Times New Roman,Times,Liberation Serif,serif" font-size="8">)" +
           "<!-- Made by flatline figure. -->\n<title>" + escaped(figure_.caption) +
           "</title>\n<rect width=\"" + width + "\" height=\"" + height + "\" fill=\"#fff\"/>\n" +
           body_ + "</svg>\n";
  }

 private:
  void add_text(Pixel at, const std::string& markup, const char* anchor, bool is_upright = false) {
    const std::string place = fixed(at.x, 2) + " " + fixed(at.y, 2);
    body_ += "<text" + attribute("x", at.x) + attribute("y", at.y) + " text-anchor=\"" + anchor +
             (is_upright ? "\" transform=\"rotate(-90 " + place + ")" : "") + "\">" + markup +
             "</text>\n";
  }

  void add_shape(const char* name, const std::vector<Pixel>& points, const std::string& look) {
    if (points.empty()) return;
    body_.append("<").append(name).append(" points=\"");
    for (const Pixel& point : points) body_ += fixed(point.x, 2) + "," + fixed(point.y, 2) + " ";
    body_.back() = '"';
    body_ += " " + look + "/>\n";
  }

  void add_rule(Pixel from, Pixel to, bool is_grid = false) {
    add_shape(
        "polyline", {from, to},
        is_grid ? R"(stroke="#ddd" stroke-width=".3")" : R"(stroke="#000" stroke-width=".4")");
  }

  void add_line(const std::vector<Pixel>& points, const PrintStyle& style) {
    add_shape("polyline", points,
              R"(fill="none" stroke-width=".8" stroke="#)" + std::string(style.colour) +
                  (style.dashes.empty() ? "" : "\" stroke-dasharray=\"") +
                  std::string(style.dashes) + "\"");
  }

  void add_mark(Pixel at, const PrintStyle& style, bool is_hollow) {
    const std::string colour = "#" + std::string(style.colour);
    const std::string look = "fill=\"" + (is_hollow ? "#fff" : colour) + "\" stroke=\"" + colour +
                             R"(" stroke-width=".5")";
    if (style.corners == 0) {
      body_ +=
          "<circle" + attribute("cx", at.x) + attribute("cy", at.y) + " r=\"1.5\" " + look + "/>\n";
      return;
    }
    std::vector<Pixel> corners;
    for (int i = 0; i < style.corners; ++i) {
      const double angle = (style.turned + 360.0 * i / style.corners) * std::numbers::pi / 180;
      corners.push_back({at.x - 2 * std::sin(angle), at.y - 2 * std::cos(angle)});
    }
    add_shape("polygon", corners, look);
  }

  void add_cross(Pixel at) {
    constexpr double kArm = 2.6;
    add_rule({at.x - kArm, at.y - kArm}, {at.x + kArm, at.y + kArm});
    add_rule({at.x - kArm, at.y + kArm}, {at.x + kArm, at.y - kArm});
  }

  // Returns its height.
  double add_legend() {
    const double cell = layout_.width / static_cast<double>(layout_.legend_columns);
    double y = 0;
    for (std::size_t i = 0; i < layout_.legend.size(); ++i) {
      if (i % layout_.legend_columns == 0) y += FigureLayout::kLegendRow;
      const double x = 2 + cell * static_cast<double>(i % layout_.legend_columns);
      const Pixel middle{x + 11, y - 4.5};
      if (i < figure_.series.size()) {
        add_line({{x, middle.y}, {x + 22, middle.y}}, print_style(i));
        add_mark(middle, print_style(i), false);
      } else if (i == figure_.series.size() && layout_.has_bounds) {
        add_mark(middle, print_style(0), true);
      } else {
        add_cross(middle);
      }
      add_text({x + FigureLayout::kLegendSample, y - 2}, escaped(layout_.legend[i]), "start");
    }
    return y + 2;
  }

  void add_axes(const PanelLayout& axes, const Frame& frame, const Scale& x, const Scale& y) {
    const auto length = [](const Tick& tick) { return tick.label.empty() ? 1.5 : 3; };
    for (const Tick& tick : axes.y.ticks) {
      const double at = y.at(tick.value);
      add_rule({frame.left, at}, {frame.right, at}, true);
      add_rule({frame.left, at}, {frame.left + length(tick), at});
      if (!tick.label.empty()) add_text({frame.left - 22, at + 3}, tick_svg(tick.label), "start");
    }
    for (const Tick& tick : axes.x.ticks) {
      const double at = x.at(tick.value);
      if (!tick.label.empty()) add_rule({at, frame.top}, {at, frame.bottom}, true);
      add_rule({at, frame.bottom}, {at, frame.bottom - length(tick)});
      if (!tick.label.empty()) add_text({at, frame.bottom + 10}, tick.label, "middle");
    }
    for (const Tick& tick : axes.top) {
      const double at = x.at(tick.value);
      add_rule({at, frame.top}, {at, frame.top + length(tick)});
      if (!tick.label.empty()) add_text({at, frame.top - 4}, tick.label, "middle");
    }
    add_shape("polygon",
              {{frame.left, frame.top},
               {frame.right, frame.top},
               {frame.right, frame.bottom},
               {frame.left, frame.bottom}},
              R"(fill="none" stroke="#000" stroke-width=".4")");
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
    body_ += "<g class=\"panel\">\n";
    add_axes(axes, frame, x, y);
    const double middle = (frame.left + frame.right) / 2;
    add_text({middle, frame.bottom + 21}, name_svg(panel.x_name), "middle");
    add_text({frame.left - 29, (frame.top + frame.bottom) / 2}, name_svg(panel.y_name), "middle",
             true);
    if (!panel.top_name.empty())
      add_text({middle, frame.top - 15}, name_svg(panel.top_name), "middle");
    if (!panel.title.empty())
      add_text({middle, frame.top - layout_.above + FigureLayout::kTitle},
               "<tspan font-weight=\"bold\">" + escaped(panel.title) + "</tspan>", "middle");
    for (const FigureLine& line : panel.lines) {
      const PrintStyle& style = print_style(line.series);
      PrintedLine printed = printed_line(line, axes.y);
      if (!figure_.has_bands) printed.band.clear();
      body_ += "<g><title>" + escaped(figure_.series[line.series].label) + "</title>\n";
      const std::string colour = "\"#" + std::string(style.colour) + "\"";
      // The band of a single point is a stroke.
      add_shape("polygon", placed(printed.band),
                printed.joined.size() == 1 ? R"(opacity=".3" stroke-width="2" stroke=)" + colour
                                           : R"(opacity=".12" fill=)" + colour);
      add_line(placed(printed.joined), style);
      for (const Pixel& at : placed(printed.seen)) add_mark(at, style, false);
      for (const Pixel& at : placed(printed.bounds)) add_mark(at, style, true);
      for (const Pixel& at : placed(printed.formulas)) add_cross(at);
      body_ += "</g>\n";
    }
    body_ += "</g>\n";
  }

  const Figure& figure_;
  FigureLayout layout_;
  std::string body_;
};

}  // namespace

std::string figure_svg(const Figure& figure) {
  return FigureSvg(figure).text();
}

}  // namespace flatline::report
