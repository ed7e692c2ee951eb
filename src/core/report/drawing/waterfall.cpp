#include "report/drawing/waterfall.hpp"

#include <algorithm>

namespace flatline::report {
namespace {

constexpr double kFallEdge = 24;
constexpr double kFallLeft = 110;               // Beside the names.
constexpr double kFallRight = kHalfWidth - 84;  // Room for the notes.
constexpr double kFallRow = 30;
constexpr double kFallBar = 14;
constexpr double kFallTop = 16;
constexpr double kFallFoot = 50;
constexpr int kFallTicks = 4;

void draw_step(Svg& svg, const WaterfallStep& step, std::size_t place, const Scale& scale) {
  const double middle = kFallTop + kFallRow * (static_cast<double>(place) + 0.5);
  svg.text({kFallEdge, middle + 4}, step.name, "label");
  svg.text({kHalfWidth - kFallEdge, middle + 4}, step.note, "tick", Anchor::end);
  const double from = scale.at(step.from_s);
  svg.line({from, middle}, {scale.at(step.latest_s), middle}, "axis");
  // What is there is seen, however short it is.
  svg.rect({from, middle - kFallBar / 2}, std::max(scale.at(step.to_s) - from, 1.0), kFallBar,
           "s" + std::to_string(place % static_cast<std::size_t>(kSeriesCount)) + " dot", {},
           step.name + ": " + step.note);
}

}  // namespace

Chart draw_waterfall(const Waterfall& waterfall) {
  Chart out{waterfall.file, waterfall.heading, waterfall.caption, {}};
  double latest = 0;
  for (const WaterfallStep& step : waterfall.steps) latest = std::max(latest, step.latest_s);
  const double bottom = kFallTop + kFallRow * static_cast<double>(waterfall.steps.size());
  Svg svg(kHalfWidth, bottom + kFallFoot, waterfall.heading, out.caption);
  const Scale scale(false, 0, latest, kFallLeft, kFallRight);
  for (const double value : linear_ticks(0, latest, kFallTicks)) {
    const double x = scale.at(value);
    svg.line({x, kFallTop}, {x, bottom}, value == 0 ? "axis" : "grid");
    svg.text({x, bottom + 18}, tick_label(value, TickText::seconds), "tick", Anchor::middle);
  }
  svg.text({(kFallLeft + kFallRight) / 2, bottom + 40}, "time since the crash", "name",
           Anchor::middle);
  for (std::size_t i = 0; i < waterfall.steps.size(); ++i)
    draw_step(svg, waterfall.steps[i], i, scale);
  const double verdict = scale.at(waterfall.verdict_s);
  svg.line({verdict, kFallTop}, {verdict, bottom}, "limit");
  out.svg = std::move(svg);
  return out;
}

}  // namespace flatline::report
