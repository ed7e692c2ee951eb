// Detectors side by side, as papers draw them.

#include <algorithm>
#include <cmath>
#include <string>
#include <utility>
#include <vector>

#include "qos/pareto.hpp"
#include "report/html/page.hpp"

namespace flatline::report {
namespace {

constexpr std::size_t kFewestSettings = 3;  // a line through two says nothing of its shape

/// What a figure has on its upright axis.
struct Quality {
  Measure measure;
  double scale;      ///< Its unit, in that of the measure.
  bool more_is_bad;  ///< Else less is.
};

using Points = std::vector<const TradePoint*>;

Points points_of(const Rows& rows, const TradeGroup& group, const std::string& name) {
  Points points;
  for (const TradePoint& p : group.points) {
    if (name_of(rows, rows.rows[p.row]) == name) points.push_back(&p);
  }
  return points;
}

// The label, and the kind where it differs.
std::string series_name(const Rows& rows, const std::string& label) {
  for (const Row& row : rows.rows) {
    if (row.label == label) return row.kind == label ? label : label + " (" + row.kind + ")";
  }
  return label;
}

// The settings of one detector that no other one of its own beats, fastest first.
ChartSeries best_line_of(const Rows& rows, const std::string& label, const Points& points,
                         const Quality& quality) {
  std::vector<qos::CostPair> costs;
  for (const TradePoint* p : points) {
    const double value = rows.rows[p->row].of(quality.measure).mean;
    costs.push_back({p->latency.mean, quality.more_is_bad ? value : -value});
  }
  const std::vector<bool> best = qos::pareto_front(costs);
  Points front;
  for (std::size_t i = 0; i < points.size(); ++i) {
    if (best[i]) front.push_back(points[i]);
  }
  std::stable_sort(front.begin(), front.end(), [](const TradePoint* a, const TradePoint* b) {
    return a->latency.mean < b->latency.mean;
  });
  ChartSeries line{series_name(rows, label), LineStyle::line, {}, {}};
  for (const TradePoint* p : front) {
    const Estimate& value = rows.rows[p->row].of(quality.measure);
    line.x.push_back(p->latency.mean);
    line.y.push_back(value.mean * quality.scale);
    line.intervals.push_back({line.y.back(), value.lo * quality.scale, value.hi * quality.scale});
  }
  return line;
}

LineChart chart_without_lines(bool is_rate) {
  LineChart chart;
  chart.file = is_rate ? "detectors_mistakes.svg" : "detectors_accuracy.svg";
  chart.heading = is_rate ? "Mistake rate of each detector" : "Query accuracy of each detector";
  chart.caption =
      is_rate
          ? "How often a healthy node is suspected, against how soon a crash is detected. Lower "
            "and further left is better. Settings that made no mistake have no point."
          : "The share of time in which a healthy node is not suspected (P_A), against how soon "
            "a crash is detected. Higher and further left is better.";
  chart.caption +=
      " Each line joins the best settings of one detector; upright strokes are 95 % "
      "intervals.";
  chart.x = {"mean detection time T_D", true, true};
  chart.y = {is_rate ? "mistakes per second" : "query accuracy P_A", is_rate, false};
  return chart;
}

std::vector<LineChart> charts_under(const Rows& rows, const TradeGroup& group) {
  constexpr double kPerSecond = 1.0 / 3600;
  std::vector<LineChart> charts;
  for (const Quality& quality : {Quality{Measure::mistake_rate, kPerSecond, true},
                                 Quality{Measure::query_accuracy, 1, false}}) {
    LineChart chart = chart_without_lines(quality.more_is_bad);
    for (const std::string& name : rows.names) {
      const Points points = points_of(rows, group, name);
      if (points.size() < kFewestSettings) continue;
      chart.series.push_back(best_line_of(rows, name, points, quality));
      ChartSeries dots = chart.series.back();
      dots.name.clear();
      dots.style = LineStyle::points;
      dots.intervals.clear();
      chart.series.push_back(std::move(dots));
    }
    constexpr std::size_t kTwoDetectors = 4;  // a line and its dots each
    if (chart.series.size() < kTwoDetectors) return {};
    charts.push_back(std::move(chart));
  }
  return charts;
}

}  // namespace

std::vector<LineChart> detector_charts(const Rows& rows, const std::vector<TradeGroup>& groups) {
  constexpr std::size_t kMostConditions = 6;
  std::vector<LineChart> charts;
  for (std::size_t i = 0; i < std::min(groups.size(), kMostConditions); ++i) {
    for (LineChart& chart : charts_under(rows, groups[i])) {
      if (i > 0) chart.file.insert(chart.file.find('.'), "_" + std::to_string(i + 1));
      if (groups.size() > 1) chart.heading += ", with " + groups[i].condition;
      if (groups.size() > kMostConditions)
        chart.caption += " The page has these charts for the first " +
                         std::to_string(kMostConditions) + " of " + std::to_string(groups.size()) +
                         " conditions; flatline figure draws others.";
      charts.push_back(std::move(chart));
    }
  }
  return charts;
}

}  // namespace flatline::report
