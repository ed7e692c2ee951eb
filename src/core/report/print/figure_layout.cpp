// Computes the axes, legend and panel positions of a printed figure, for both SVG and pgfplots.
#include "report/print/figure_layout.hpp"

#include <algorithm>
#include <cmath>

#include "base/text.hpp"
#include "conclusion/curves/joining.hpp"
#include "report/drawing/chart_layout.hpp"
#include "report/text/columns.hpp"

namespace flatline::report {
namespace {

PrintAxis axis_over(const std::vector<double>& values, bool has_whole_decades) {
  constexpr double kRoom = 1.15;
  PrintAxis axis;
  if (values.empty()) return axis;
  const auto [least, most] = std::minmax_element(values.begin(), values.end());
  axis.lo = *least / kRoom;
  axis.hi = *most * kRoom;
  if (!has_whole_decades) return axis;
  axis.lo = std::pow(10.0, std::floor(std::log10(axis.lo)));
  axis.hi = std::pow(10.0, std::ceil(std::log10(axis.hi)));
  return axis;
}

std::vector<Tick> decades_of(const PrintAxis& axis) {
  constexpr int kMostLabels = 6;
  const auto first = static_cast<int>(std::lround(std::log10(axis.lo)));
  const auto last = static_cast<int>(std::lround(std::log10(axis.hi)));
  const int step = 1 + (last - first) / (kMostLabels + 1);
  std::vector<Tick> ticks;
  for (int power = first; power <= last; ++power)
    ticks.push_back({std::pow(10.0, power), power % step == 0 ? "^" + std::to_string(power) : ""});
  return ticks;
}

// The ticks of a scale whose values are those of `axis` plus `shift`. Rounder values get their
// labels first.
std::vector<Tick> ticks_along(const PrintAxis& axis, double shift, double width) {
  constexpr double kGap = 14;
  const Scale scale(true, axis.lo, axis.hi, 0, width);
  const double lo = axis.lo + shift, hi = axis.hi + shift;
  std::vector<double> values;
  for (const double digit : {1, 2, 5, 3, 4, 7, 6, 8, 9}) {
    for (auto power = static_cast<int>(std::floor(std::log10(lo))); power <= std::log10(hi);
         ++power)
      values.push_back(digit * std::pow(10.0, power));
  }
  std::erase_if(values, [&](double value) { return value < lo || value > hi; });
  if (values.size() < 3) values = linear_ticks(lo, hi, 4);
  std::vector<Tick> ticks;
  LabelSpacing spacing(kGap);
  for (const double value : values) {
    const std::string label = format_number(value, 4);
    const bool is_free = spacing.reserve(scale.at(value - shift), print_width(label));
    ticks.push_back({value - shift, is_free ? label : ""});
  }
  std::sort(ticks.begin(), ticks.end(),
            [](const Tick& a, const Tick& b) { return a.value < b.value; });
  return ticks;
}

PanelLayout layout_of(const Figure& figure, const FigurePanel& panel, double width) {
  std::vector<double> xs, ys;
  for (const FigurePanel& other : figure.panels) {
    for (const FigureLine& line : other.lines) {
      std::vector<FigurePoint> points = line.points;
      points.insert(points.end(), line.curve.begin(), line.curve.end());
      for (const FigurePoint& point : points) {
        xs.push_back(point.x);
        if (other.y_name != panel.y_name) continue;
        if (height_of(point) > 0) ys.push_back(height_of(point));
        if (figure.has_bands && point.is_joined && std::isfinite(point.y.hi) && point.y.hi > 0)
          ys.push_back(point.y.hi);
        if (point.formula > 0 && point.y.has_mean()) ys.push_back(point.formula);
      }
    }
  }
  PanelLayout out{axis_over(xs, false), axis_over(ys, true), {}};
  out.x.ticks = ticks_along(out.x, 0, width);
  out.y.ticks = decades_of(out.y);
  if (!panel.top_name.empty()) out.top = ticks_along(out.x, panel.top_shift, width);
  return out;
}

// Puts the items into columns of equal width. Returns the height of the legend.
double place_legend(std::vector<LegendItem>& legend, double width) {
  double widest = 0, bottom = 0;
  for (const LegendItem& item : legend) widest = std::max(widest, print_width(item.name));
  const auto fitting = static_cast<std::size_t>(width / (widest + FigureLayout::kLegendSample + 6));
  const std::size_t columns = std::max<std::size_t>(1, std::min(fitting, legend.size()));
  for (std::size_t i = 0; i < legend.size(); ++i) {
    if (i % columns == 0) bottom += FigureLayout::kLegendRow;
    legend[i].left = static_cast<double>(i % columns) / static_cast<double>(columns);
    legend[i].bottom = bottom;
  }
  return bottom + 2;
}

}  // namespace

const PrintStyle& print_style(std::size_t series) {
  static constexpr std::array<PrintStyle, Figure::kMostSeries> kStyles{{
      {"000000", "", 0, 0},
      {"0B6BB8", "4 2", 4, 45},
      {"C8500A", "1 1.5", 3, 0},
      {"0A7F5A", "5 1.5 1 1.5", 4, 0},
      {"A2398F", "8 2", 3, 180},
      {"8A6D00", "2 2", 5, 0},
      {"5B4BC4", "5 1.5 1 1.5 1 1.5", 3, 90},
      {"B0243A", "1 3", 3, 270},
      {"4D5B66", "8 2 3 2", 6, 0},
      {"007C8C", "3 4", 5, 180},
  }};
  return kStyles.at(series);
}

double print_width(std::string_view text) {
  constexpr double kLetter = 4.3;
  return kLetter * static_cast<double>(width_of(text));
}

FigureLayout::FigureLayout(const Figure& figure)
    : width(figure.is_wide ? kTwoColumns : kOneColumn) {
  const double plot_width = width / static_cast<double>(figure.across) - kLeft - kRight;
  // Four rows of panels fit onto a page.
  const bool is_tall = figure.panels.size() > 3 * figure.across;
  plot_height = std::clamp(plot_width * 0.55, 62.0, is_tall ? 76.0 : 104.0);
  bool has_top = false, has_title = false, has_bounds = false, has_formulas = false;
  for (const FigurePanel& panel : figure.panels) {
    panels.push_back(layout_of(figure, panel, plot_width));
    has_top = has_top || !panel.top_name.empty();
    has_title = has_title || !panel.title.empty();
    for (const FigureLine& line : panel.lines) {
      const PrintedLine printed = printed_line(line, panels.back().y);
      has_bounds = has_bounds || !printed.bounds.empty();
      has_formulas = has_formulas || !printed.formulas.empty();
    }
  }
  above = 6 + (has_top ? kTopAxis : 0) + (has_title ? kTitle : 0);
  for (std::size_t i = 0; i < figure.series.size(); ++i)
    legend.push_back({figure.series[i].name, LegendItem::Kind::series, i});
  if (has_bounds)
    legend.push_back({figure.is_estimated ? "upper bound" : "none seen", LegendItem::Kind::bound});
  if (has_formulas) legend.push_back({"formula", LegendItem::Kind::formula});
  height = place_legend(legend, width);
  for (std::size_t i = 0; i < panels.size(); ++i) {
    if (i % figure.across == 0) height += above + plot_height + kBelow;
    panels[i].left = static_cast<double>(i % figure.across) / static_cast<double>(figure.across);
    panels[i].plot_top = height - kBelow - plot_height;
  }
}

PrintedLine printed_line(const FigureLine& line, const PrintAxis& y) {
  PrintedLine out;
  const auto within = [&](double value) { return std::clamp(value, y.lo, y.hi); };
  for (const FigurePoint& point : line.points) {
    (point.y.has_mean() ? out.seen : out.bounds).emplace_back(point.x, within(height_of(point)));
    if (point.formula >= y.lo && point.formula <= y.hi)
      out.formulas.emplace_back(point.x, point.formula);
  }
  const FigurePoint* before = nullptr;
  for (const FigurePoint& point : line.curve.empty() ? line.points : line.curve) {
    if (!point.y.has_mean() || !point.is_joined) continue;
    if (before == nullptr || (line.curve.empty() && !conclusion::may_join(before->x, before->y.mean,
                                                                          point.x, point.y.mean)))
      out.pieces.emplace_back();
    before = &point;
    auto& [joined, band] = out.pieces.back();
    // The band runs along the upper ends, and back along the lower ones. Where a confidence
    // interval has no end, it reaches the edge of the plot.
    band.insert(band.begin() + std::ssize(joined),
                {{point.x, point.y.has_hi() ? within(point.y.hi) : y.hi},
                 {point.x, point.y.has_lo() ? within(point.y.lo) : y.lo}});
    joined.emplace_back(point.x, point.y.mean);
  }
  return out;
}

}  // namespace flatline::report
