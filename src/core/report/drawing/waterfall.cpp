#include "report/drawing/waterfall.hpp"

#include <algorithm>

namespace flatline::report {
namespace {

constexpr double kFallEdge = 24;
constexpr double kFallLeft = 110;               // Beside the names.
constexpr double kFallNotes = 84;               // Room for the notes.
constexpr double kFallRow = 30;
constexpr double kFallBar = 14;
constexpr double kFallTop = 16;
constexpr double kFallFoot = 50;
constexpr int kFallTicks = 4;

void draw_step(Svg& svg, const WaterfallStep& step, std::size_t place, const Scale& scale,
               double width) {
  const double middle = kFallTop + kFallRow * (static_cast<double>(place) + 0.5);
  svg.text({kFallEdge, middle + 4}, step.name, "label");
  svg.text({width - kFallEdge, middle + 4}, step.note, "tick", Anchor::end);
  const double from = scale.at(step.from_s);
  svg.line({from, middle}, {scale.at(step.latest_s), middle}, "axis");
  // What is there is seen, however short it is.
  svg.rect({from, middle - kFallBar / 2}, std::max(scale.at(step.to_s) - from, 1.0), kFallBar,
           "s" + std::to_string(place % static_cast<std::size_t>(kSeriesCount)) + " dot", {},
           step.name + ": " + step.note);
}

Svg draw_steps(const Waterfall& waterfall, double width) {
  const double right = width - kFallNotes;
  double latest = 0;
  for (const WaterfallStep& step : waterfall.steps) latest = std::max(latest, step.latest_s);
  const double bottom = kFallTop + kFallRow * static_cast<double>(waterfall.steps.size());
  Svg svg(width, bottom + kFallFoot, waterfall.heading, waterfall.caption);
  const Scale scale(false, 0, latest, kFallLeft, right);
  for (const double value :
       linear_ticks(0, latest, width < kHalfWidth ? kFallTicks - 2 : kFallTicks)) {
    const double x = scale.at(value);
    svg.line({x, kFallTop}, {x, bottom}, value == 0 ? "axis" : "grid");
    svg.text({x, bottom + 18}, tick_label(value, TickText::seconds), "tick", Anchor::middle);
  }
  svg.text({(kFallLeft + right) / 2, bottom + 40}, "time since the crash", "name", Anchor::middle);
  for (std::size_t i = 0; i < waterfall.steps.size(); ++i)
    draw_step(svg, waterfall.steps[i], i, scale, width);
  const double verdict = scale.at(waterfall.verdict_s);
  svg.line({verdict, kFallTop}, {verdict, bottom}, "limit");
  return svg;
}

}  // namespace

Chart draw_waterfall(const Waterfall& waterfall) {
  return {waterfall.file, waterfall.heading, waterfall.caption, draw_steps(waterfall, kHalfWidth),
          draw_steps(waterfall, kPhoneWidth)};
}

}  // namespace flatline::report
