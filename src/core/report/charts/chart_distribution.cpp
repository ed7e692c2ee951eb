#include <algorithm>
#include <cmath>
#include <map>
#include <tuple>

#include "base/text.hpp"
#include "report/charts/charts.hpp"
#include "report/drawing/scene.hpp"
#include "report/drawing/thinning.hpp"

namespace flatline::report {
namespace {

constexpr std::size_t kMostCurves = 8;
constexpr std::size_t kMostPointsOfCurve = 120;

Problem bad_detection(int line, std::string column, std::string message) {
  Problem problem;
  problem.file = "detection.csv";
  problem.line = line;
  problem.pointer = std::move(column);
  problem.message = std::move(message);
  problem.expected = "cell,label,state,detection_time_ns,cumulative_ns,total_ns";
  return problem;
}

using Key = std::tuple<std::int64_t, std::string, std::string>;

Key key_of(const Row& row) {
  return {row.cell, row.label, row.state};
}

// A crash just before a send may be noticed at once: a share too small to see must not stretch the
// axis over decades.
void cut_invisible_start(Curve& curve) {
  constexpr double kVisible = 0.002;
  std::size_t first = 0;
  while (first + 1 < curve.share.size() && curve.share[first + 1] < kVisible) ++first;
  curve.seconds.erase(curve.seconds.begin(),
                      curve.seconds.begin() + static_cast<std::ptrdiff_t>(first));
  curve.share.erase(curve.share.begin(), curve.share.begin() + static_cast<std::ptrdiff_t>(first));
}

// Keeps the first and the last point and those where the share has moved most in between.
void thin(Curve& curve) {
  const std::size_t n = curve.seconds.size();
  if (n <= kMostPointsOfCurve) return;
  std::vector<double> seconds;
  std::vector<double> share;
  for (std::size_t k = 0; k < kMostPointsOfCurve; ++k) {
    const std::size_t i = k * (n - 1) / (kMostPointsOfCurve - 1);
    seconds.push_back(curve.seconds[i]);
    share.push_back(curve.share[i]);
  }
  curve.seconds = std::move(seconds);
  curve.share = std::move(share);
}

// At most `most` of these, spread evenly, in rising order.
std::vector<std::size_t> spread_over(std::vector<std::size_t> all, std::size_t most) {
  std::sort(all.begin(), all.end());
  if (all.size() <= most || most < 2) {
    all.resize(std::min(all.size(), most));
    return all;
  }
  std::vector<std::size_t> out;
  for (std::size_t k = 0; k < most; ++k) out.push_back(all[k * (all.size() - 1) / (most - 1)]);
  return out;
}

Svg draw(const Chart& chart, const std::vector<Curve>& curves, double width) {
  constexpr double kPlotHeight = 260, kLegendLine = 16;
  Svg svg(width, 0, chart.heading, chart.caption);
  std::vector<double> times;
  double top = 0;
  for (std::size_t k = 0; k < curves.size(); ++k) {
    svg.begin_key(static_cast<int>(k));
    svg.marker({10, top + 12}, static_cast<int>(k), "dot");
    for (const std::string& line : label_lines(curves[k].name, width - 24))
      svg.text({22, top += kLegendLine}, line, "entry");
    svg.end_group();
    top += 2;
    times.insert(times.end(), curves[k].seconds.begin(), curves[k].seconds.end());
  }
  const Frame f{76, top + 18, width - 24, top + 18 + kPlotHeight};
  svg.set_height(f.bottom + 52);
  const double longest = *std::max_element(times.begin(), times.end());
  double shortest = longest;
  for (const double t : times) {
    if (t > 0) shortest = std::min(shortest, t);
  }
  const bool logarithmic = shortest > 0 && longest / shortest > 20;
  const Scale x = logarithmic ? log_scale_over(times, f.left, f.right)
                              : Scale(false, 0, longest > 0 ? longest * 1.03 : 1, f.left, f.right);
  const Scale y(false, 0, 1, f.bottom, f.top);
  draw_axes(svg, f, x, TickText::seconds, "detection time T_D", y, TickText::percent,
            "share of crashes detected");
  for (std::size_t k = 0; k < curves.size(); ++k) {
    const Curve& curve = curves[k];
    std::vector<Pixel> line{{x.at(curve.seconds.front()), f.bottom}};
    for (std::size_t i = 0; i < curve.seconds.size(); ++i) {
      line.push_back({x.at(curve.seconds[i]), y.at(curve.share[i])});
    }
    const std::string series = "s" + std::to_string(k % kSeriesCount);
    svg.polyline(without_straights(line), series + " curve");
    // A shape on the line at its middle tells the curves apart without colour.
    const auto middle = std::lower_bound(curve.share.begin(), curve.share.end(), 0.5);
    const auto at = static_cast<std::size_t>(
        std::min<std::ptrdiff_t>(middle - curve.share.begin(), std::ssize(curve.share) - 1));
    svg.marker({x.at(curve.seconds[at]), y.at(curve.share[at])}, static_cast<int>(k), "dot",
               curve.name);
  }
  return svg;
}

}  // namespace

std::vector<std::size_t> rows_with_curves(const Rows& rows,
                                          const std::vector<MeasuredSetting>& settings) {
  std::vector<std::size_t> all;
  for (const MeasuredSetting& point : settings) {
    if (const auto row = row_of(rows, point)) all.push_back(*row);
  }
  const bool has_all =
      std::find(rows.states.begin(), rows.states.end(), "all") != rows.states.end();
  const std::vector<std::size_t> chosen = spread_over(all, has_all ? kMostCurves / 2 : kMostCurves);
  if (!has_all) return chosen;
  // Beside when the first knows of a crash, when all do.
  std::vector<std::size_t> out;
  for (const std::size_t row : chosen) {
    out.push_back(row);
    for (std::size_t i = row + 1; i < rows.rows.size() && rows.rows[i].cell == rows.rows[row].cell;
         ++i)
      if (rows.rows[i].state == "all" && rows.rows[i].label == rows.rows[row].label)
        out.push_back(i);
  }
  return out;
}

CurveReader::CurveReader(const Rows& rows, const std::vector<std::size_t>& wanted) : rows_(rows) {
  for (const std::size_t i : wanted) wanted_.emplace(key_of(rows.rows[i]), &rows.rows[i]);
}

Result<std::monostate> CurveReader::add(const results::Table& lot) {
  const std::vector<std::string> columns{"cell",          "label",   "state", "detection_time_ns",
                                         "cumulative_ns", "total_ns"};
  if (lot.columns != columns)
    return bad_detection(1, "", "the columns are not those of a distribution");
  for (const std::vector<results::Cell>& fields : lot.rows) {
    ++line_;
    double numbers[4] = {};
    const std::size_t places[4] = {0, 3, 4, 5};
    for (std::size_t k = 0; k < 4; ++k) {
      const std::optional<double> value = results::cell_number(fields[places[k]]);
      if (!value) return bad_detection(line_, columns[places[k]], "the field is not a number");
      numbers[k] = *value;
    }
    if (!(numbers[3] > 0)) continue;
    const auto found =
        wanted_.find(Key{static_cast<std::int64_t>(numbers[0]), results::cell_text(fields[1]),
                         results::cell_text(fields[2])});
    if (found == wanted_.end()) continue;
    const Row& row = *found->second;
    if (curves_.empty() || curves_.back().cell != row.cell || curves_.back().label != row.label ||
        curves_.back().state != row.state) {
      const std::string setting = setting_text(rows_, row);
      const std::string state = row.state != rows_.states.front() ? " (" + row.state + ")" : "";
      curves_.push_back({row.cell,
                         row.label,
                         row.state,
                         name_of(rows_, row) + (setting.empty() ? "" : ": " + setting) + state,
                         {},
                         {}});
    }
    curves_.back().seconds.push_back(numbers[1] * 1e-9);
    curves_.back().share.push_back(std::min(1.0, numbers[2] / numbers[3]));
  }
  return std::monostate{};
}

bool CurveReader::skips(std::string_view line) {
  if (skipped_.empty() || !line.starts_with(skipped_)) {
    std::size_t key = 0;
    for (int field = 0; field < 3; ++field) {
      key = line.find(',', key) + 1;
      if (key == 0) return false;
    }
    const Result<std::int64_t> cell = parse_count(line.substr(0, line.find(',')));
    if (!cell) return false;
    const auto next = wanted_.lower_bound({cell.value(), "", ""});
    if (next != wanted_.end() && std::get<0>(next->first) == cell.value()) return false;
    skipped_ = line.substr(0, key);
  }
  if (!results::are_counts(line.substr(skipped_.size()), 3)) return false;
  ++line_;
  return true;
}

std::vector<Curve> CurveReader::take() {
  for (Curve& curve : curves_) {
    cut_invisible_start(curve);
    thin(curve);
  }
  return std::move(curves_);
}

Chart distribution_chart(const std::vector<Curve>& curves, std::size_t in_all) {
  Chart chart{"detection_time.svg", "How long detection takes", "", {}};
  if (curves.empty()) {
    chart.caption = "The results hold no distribution of the detection time.";
    return chart;
  }
  chart.caption =
      "Share of crash instants after which suspicion had come within the time on the horizontal "
      "axis.";
  if (curves.size() < in_all) {
    chart.caption +=
        " Drawn: " + std::to_string(curves.size()) + " distributions; detection.csv has all.";
  }
  chart.svg = draw(chart, curves, kWholeWidth);
  chart.phone = draw(chart, curves, kPhoneWidth);
  return chart;
}

}  // namespace flatline::report
