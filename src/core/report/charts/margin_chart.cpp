// How much worse faults and loss may be, as bars on a logarithmic scale.

#include <algorithm>

#include "base/text.hpp"
#include "report/html/page.hpp"
#include "report/text/doubt_words.hpp"

namespace flatline::report {
namespace {

constexpr double kTightMargin = 2, kLargestDrawn = 10;

std::string margin_label(const Margin& margin) {
  const std::string name = capitalised(margin.fault) + ": ";
  const std::string worse = margin.aspect == Margin::Aspect::rate     ? "more frequent"
                            : margin.aspect == Margin::Aspect::length ? "longer"
                                                                      : "higher";
  if (margin.end == Margin::End::beyond) return name + "more than " + times_as(margin);
  if (margin.end == Margin::End::found)
    return name + (margin.factor > 1 ? "up to " + times_as(margin) : "must not be " + worse);
  return name + (margin.factor > 1 ? "at least " + times_as(margin) : "not known if " + worse);
}

Svg draw_margins(const std::vector<Margin>& margins, const Chart& chart, double width) {
  constexpr double kTextHeight = 17, kBarThickness = 14, kSide = 6, kThinnest = 2;
  const Scale scale(true, 1, kLargestDrawn, kSide, width - kSide);
  const std::vector<double> ticks{1, 1.5, 2, 3, 5, kLargestDrawn};
  Svg svg(width, 0, chart.heading, chart.caption);
  double y = 0;
  for (const Margin& margin : margins) {
    const std::string label = margin_label(margin);
    for (const std::string& line : label_lines(label, width - 2 * kSide))
      svg.text({kSide, y += kTextHeight}, line, "entry");
    y += 5;
    for (const double tick : ticks)
      svg.line({scale.at(tick), y - 1}, {scale.at(tick), y + kBarThickness + 1},
               tick == 1 ? "axis" : "grid");
    const double end =
        std::max(scale.at(std::min(margin.factor, kLargestDrawn)), kSide + kThinnest);
    const bool is_tight = margin.end == Margin::End::found && margin.factor < kTightMargin;
    svg.rect({kSide, y}, end - kSide, kBarThickness,
             margin.end == Margin::End::beyond ? "s0 dot faint"
             : is_tight                        ? "s1 dot"
                                               : "s0 dot",
             {}, label);
    if (margin.end == Margin::End::unknown)
      svg.hatch({end, y}, width - kSide - end, kBarThickness, 7);
    y += kBarThickness + 6;
  }
  for (const double tick : ticks)
    svg.text({scale.at(tick), y + 12}, format_number(tick), "tick",
             tick == kLargestDrawn ? Anchor::end : Anchor::middle);
  svg.text({width / 2, y + 12 + kTextHeight}, "times as bad as in the scenario", "tick",
           Anchor::middle);
  svg.set_height(y + 2 * kTextHeight + 4);
  return svg;
}

}  // namespace

Chart margins_chart(const Conclusion& conclusion) {
  const std::vector<Margin>& margins = conclusion.margins.of_faults;
  Chart chart{
      "margins.svg",
      "How much worse faults and loss may be",
      "Each bar makes one of them worse and leaves the others as they are. Within the bar, " +
          setting_name(conclusion.grid, *conclusion.choice.best) +
          (conclusion.asked.limits.empty()
               ? " surely makes at most one false alarm per node per month."
               : " surely meets your limits.") +
          " Several that are worse at once leave less room.",
      {}};
  const auto is_unknown = [](const Margin& margin) { return margin.end == Margin::End::unknown; };
  if (std::any_of(margins.begin(), margins.end(), is_unknown))
    chart.caption +=
        " Hatched parts are unknown: they are undecided, take too long, or cannot be tried.";
  constexpr double kMarginsWidth = 720;
  chart.svg = draw_margins(margins, chart, kMarginsWidth);
  chart.phone = draw_margins(margins, chart, kPhoneWidth);
  return chart;
}

}  // namespace flatline::report
