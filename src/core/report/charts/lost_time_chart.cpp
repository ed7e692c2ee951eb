#include "report/charts/lost_time_chart.hpp"

#include <algorithm>
#include <cmath>

#include "base/words.hpp"
#include "conclusion/choice/shortlist.hpp"
#include "conclusion/grid/grid_roles.hpp"
#include "report/text/cost_words.hpp"
#include "report/text/grid_words.hpp"
#include "report/text/robustness_words.hpp"

namespace flatline::report {
namespace {

using conclusion::LostTime;

// A short wait can lose a thousand times as much as the choice. So a curve ends at the height
// `top`, and the chart keeps the range in which the decision lies.
void cut_at(double top, ChartSeries& series) {
  ChartSeries out{.name = series.name, .style = series.style, .x = {}, .y = {}};
  for (std::size_t i = 0; i < series.x.size(); ++i) {
    const double x = series.x[i], y = series.y[i];
    if (i > 0 && (series.y[i - 1] - top) * (y - top) < 0) {
      out.x.push_back(std::lerp(x, series.x[i - 1], (top - y) / (series.y[i - 1] - y)));
      out.y.push_back(top);
    }
    out.x.push_back(x);
    out.y.push_back(y <= top ? y : kAbsent);
  }
  series = std::move(out);
}

}  // namespace

std::optional<LineChart> lost_time_chart(const Conclusion& c) {
  constexpr double kHeight = 2.5, kHighestCurrent = 6, kAboveCurrent = 1.1;
  if (!c.choice.is_by_costs) return std::nullopt;
  const MeasuredSetting& best = *c.choice.best;
  const std::optional<std::size_t> dial = c.grid.detectors[best.detector].dial;
  const std::vector<MeasuredSetting> line = settings_on_line(c.grid, best);
  if (!dial || line.size() < 2 || !std::isfinite(c.grid.value_of(best, *dial).number))
    return std::nullopt;
  const auto wait_of = [&](const MeasuredSetting& one) {
    return value_in(c.grid, one, *dial).number;
  };
  const ShortRow* const now = row_with(c.alternatives.shortlist, Role::now);
  const bool shows_now = now != nullptr && !keeps_current(c) && now->at.detector == best.detector &&
                         now->at.lost.all() < kHighestCurrent * best.lost.all();
  const double top =
      100 * std::min(1.0, std::max(kHeight * best.lost.all(),
                                   shows_now ? kAboveCurrent * now->at.lost.all() : 0));

  const conclusion::Weighing& weighing = *c.weighing;
  const results::Parameter& parameter = c.grid.table.parameters[*dial];
  const std::string whose = weighing.is_of_cluster ? "the cluster's" : "a node's";
  LineChart chart{.file = "lost_time.svg",
                  .heading = "The choice loses " +
                             share_said(c.chosen()->lost.all(), c.chosen()->lost.is_bound()) +
                             " of the time",
                  .caption = "It assumes that " + costs_said(weighing) + ".",
                  .x = {.name = parameter.name, .seconds = parameter.is_time},
                  .y = {.name = "% of " + whose + " time"},
                  .series = {},
                  .beyond_text = {}};
  const auto add_curve = [&](const std::string& name, const auto& share) {
    ChartSeries& series = chart.series.emplace_back(ChartSeries{.name = name, .x = {}, .y = {}});
    for (const MeasuredSetting& one : line) {
      if (one.lost.to_crashes * 100 > top) break;
      series.x.push_back(wait_of(one));
      series.y.push_back(100 * share(one.lost));
    }
    cut_at(top, series);
  };
  add_curve("all lost time", [](const LostTime& lost) { return lost.all(); });
  add_curve("to undetected crashes", [](const LostTime& lost) { return lost.to_crashes; });
  add_curve("to " + costly_alarms_word(c), [](const LostTime& lost) { return lost.to_alarms; });
  if (weighing.has_headroom()) {
    add_curve("all, with headroom", [](const LostTime& lost) { return lost.with_headroom; });
    chart.caption +=
        " With headroom, " + format_worse_faults(weighing.headroom, weighing.headroom.asked) + ".";
  }
  const auto add_mark = [&](const std::string& name, const MeasuredSetting& at) {
    chart.series.push_back({.name = name + ": " + name_beside_choice(c, at),
                            .style = LineStyle::points,
                            .x = {wait_of(at)},
                            .y = {100 * at.lost.all()}});
  };
  add_mark("recommended", *c.chosen());
  if (shows_now) {
    add_mark("current", now->at);
  } else if (now != nullptr && !keeps_current(c) && std::isfinite(now->at.lost.all())) {
    chart.caption +=
        " The current setting, " + name_beside_choice(c, now->at) + ", is off the chart.";
  }
  return chart;
}

}  // namespace flatline::report
