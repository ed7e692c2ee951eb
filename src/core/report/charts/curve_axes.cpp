// Draws the axes of detection times and of false-alarm rates.
#include <algorithm>
#include <cmath>

#include "base/rates.hpp"
#include "report/charts/curves.hpp"
#include "report/drawing/chart_layout.hpp"
#include "report/drawing/scene.hpp"
#include "report/text/grid_words.hpp"

namespace flatline::report {
namespace {

// Round times, the roundest first.
std::vector<double> round_times() {
  std::vector<double> out{1, 10, 60, 600, 3600, 86400, 0.1, 0.01, 1e-3, 1e-4, 1e-5, 1e-6};
  out.insert(out.end(), {5, 2, 30, 20, 300, 120, 1800, 21600});
  for (const double digit : {5, 2}) {
    for (const double power : {0.1, 0.01, 1e-3, 1e-4, 1e-5}) out.push_back(digit * power);
  }
  return out;
}

// "once a day", but "10 a day" and "1 in 10 years".
std::string short_rate(double per_second) {
  const std::vector<double> once_a_unit{1,          1.0 / 60,    kOnceAnHour, kOnceADay,
                                        kOnceAWeek, kOnceAMonth, kOnceAYear};
  return std::ranges::contains(once_a_unit, per_second) ? limit_said(per_second)
                                                        : count_said({per_second});
}

constexpr double kAxisLine = 16;

void add_rate_label(Scene& scene, const Frame& plot, const std::string& text, double y) {
  // On a phone "once a" stands above "month".
  std::vector<std::string> lines = label_lines(text, plot.left - 7);
  double base = y + 4 - 7.5 * static_cast<double>(lines.size() - 1);
  for (const std::string& line : lines) {
    scene.labels.push_back({LabelRole::tick, {plot.left - 6, base}, line, Anchor::end});
    base += 15;
  }
}

void add_rate_axis(Scene& scene, const Curves& curves, const PanelFrames& frames,
                   const Scale& upright) {
  constexpr double kTwoLines = 31;
  const Frame &plot = frames.plot, &strip = frames.strip;
  const bool has_strip = strip.bottom > strip.top;
  const double strip_middle = (strip.top + strip.bottom) / 2;
  for (const Tick& tick : rate_ticks(upright, frames.is_narrow ? kTwoLines : 20)) {
    const double y = upright.at(tick.value);
    scene.shapes.push_back({ShapeRole::grid, {{plot.left, y}, {plot.right, y}}});
    // A label of two lines must not reach the heading, the strip's label or the times.
    const double half = 7.5 * static_cast<double>(label_lines(tick.label, plot.left - 7).size());
    const double lowest = has_strip ? strip_middle - (frames.is_narrow ? 16 : 9) : plot.bottom + 3;
    if (y - half > plot.top - 8 && y + half < lowest) add_rate_label(scene, plot, tick.label, y);
  }
  if (has_strip)
    add_rate_label(scene, plot, curves.grid->is_estimated ? "rarer" : "none seen", strip_middle);
}

void add_time_axis(Scene& scene, const Curves& curves, const PanelFrames& frames,
                   const Scale& across) {
  const Frame &plot = frames.plot, &strip = frames.strip;
  for (const Tick& tick : time_ticks(across)) {
    const double x = across.at(tick.value);
    scene.shapes.push_back({ShapeRole::grid, {{x, plot.top}, {x, strip.bottom}}});
    const SceneLabel label{
        LabelRole::tick, {x, strip.bottom + kAxisLine}, tick.label, Anchor::middle};
    if (box_of(label).right <= scene.width) scene.labels.push_back(label);
  }
  scene.shapes.push_back(
      {ShapeRole::axis,
       {{plot.left, plot.top}, {plot.left, plot.bottom}, {plot.right, plot.bottom}}});
  scene.height = strip.bottom + kTimeAxisHeight;
  scene.labels.push_back({LabelRole::tick,
                          {(plot.left + plot.right) / 2, scene.height - 6},
                          capitalised(time_heading(*curves.grid, " ")) +
                              curves.scope_of(&MeasuredSetting::time).heading(),
                          Anchor::middle});
}

}  // namespace

std::vector<std::string> strip_note(const Curves& curves, const ShownPanel& panel,
                                    const Frame& plot) {
  if (std::isnan(panel.greatest_bound)) return {};
  const std::string bound = times_said(Estimate{kAbsent, kAbsent, panel.greatest_bound});
  const bool is_counted = !curves.grid->is_estimated && !(curves.most > 0);
  return label_lines(
      curves.is_in_doubt(panel.least_bound)      ? "proves only: " + bound + ", not the target"
      : curves.is_in_doubt(panel.greatest_bound) ? "not all of these prove the target"
                                                 : (is_counted ? "proves only: " : "") + bound,
      plot.right - plot.left - 10);
}

Frame add_axes(Scene& scene, const Curves& curves, const ShownPanel& panel,
               const PanelFrames& frames) {
  const Frame &plot = frames.plot, &strip = frames.strip;
  const Scale across{true, curves.time_lo, curves.time_hi, plot.left, plot.right};
  const Scale upright{true, curves.rate_lo, curves.rate_hi, plot.bottom, plot.top};
  const bool has_strip = strip.bottom > strip.top;
  if (has_strip) {
    scene.shapes.push_back(
        {curves.is_in_doubt(panel.least_bound) ? ShapeRole::doubt : ShapeRole::strip,
         corners_of(strip)});
    double y = strip.top - 2;
    for (const std::string& line : strip_note(curves, panel, plot))
      scene.labels.push_back({LabelRole::tick, {strip.left + 5, y += kAxisLine}, line});
  }
  Frame wanted{};
  if (!curves.wanted.empty()) {
    wanted = {plot.left, curves.most > 0 ? upright.at(curves.most) : plot.top,
              curves.within > 0 ? across.at(curves.within) : plot.right, plot.bottom};
    scene.shapes.push_back({ShapeRole::wanted, corners_of(wanted)});
    // The shading extends into the strip only if the strip's bound meets the limit on the rate.
    if (has_strip && !curves.is_in_doubt(panel.greatest_bound))
      scene.shapes.push_back(
          {ShapeRole::wanted, corners_of({wanted.left, strip.top, wanted.right, strip.bottom})});
  }
  add_rate_axis(scene, curves, frames, upright);
  add_time_axis(scene, curves, frames, across);
  return wanted;
}

std::vector<Tick> time_ticks(const Scale& seconds) {
  std::vector<double> values = round_times();
  std::erase_if(values, [&](double value) { return value < seconds.lo() || value > seconds.hi(); });
  constexpr int kFewest = 4;
  if (std::ssize(values) < kFewest) {
    for (const double value : linear_ticks(seconds.lo(), seconds.hi(), 2 * kFewest))
      values.push_back(value);
  }
  // The fastest points need a tick too.
  if (const double first = in_digits(seconds.lo() * 1.3, 1);
      first >= seconds.lo() &&
      std::ranges::all_of(values, [&](double value) { return first < value; }))
    values.push_back(first);
  constexpr double kBetweenTicks = 10;
  LabelSpacing spacing(kBetweenTicks);
  std::vector<Tick> out;
  for (const double value : values) {
    const Tick tick{value, exact_time(value, 4)};
    if (spacing.reserve(seconds.at(value), label_width(tick.label))) out.push_back(tick);
  }
  return out;
}

std::vector<Tick> rate_ticks(const Scale& per_second, double gap) {
  std::vector<Tick> out;
  LabelSpacing spacing(gap);
  const auto add = [&](std::initializer_list<double> values, double room) {
    spacing.set_gap(room);
    for (const double value : values) {
      if (value >= per_second.lo() && value <= per_second.hi() &&
          spacing.reserve(per_second.at(value)))
        out.push_back({value, short_rate(value)});
    }
  };
  add({kOnceAMonth, kOnceADay, kOnceAnHour, kOnceAYear, 1.0 / 60, 1, kOnceAWeek, kOnceAYear / 10,
       kOnceAYear / 100, 100},
      gap);
  constexpr double kSparse = 48;
  add({10 * kOnceAnHour, 5 * kOnceADay, 4 * kOnceAYear, 10.0 / 60, 10}, kSparse);
  // A short axis needs finer steps, or a point would lie beyond the last tick.
  constexpr double kEmpty = 60;
  for (const double count : {10, 5, 2}) {
    for (const double unit : {kOnceAYear, kOnceAMonth, kOnceADay, kOnceAnHour, 1.0 / 60, 1.0})
      add({count * unit}, kEmpty);
  }
  return out;
}

}  // namespace flatline::report
