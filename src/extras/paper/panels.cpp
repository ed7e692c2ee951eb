// Lays out `flatline figure`: a row of panels for each condition, and a line for each detector.
#include "paper/panels.hpp"

#include <algorithm>
#include <cmath>
#include <map>
#include <optional>
#include <set>

#include "base/evenly.hpp"
#include "base/failure.hpp"
#include "base/rates.hpp"
#include "base/words.hpp"
#include "conclusion/curves/lines.hpp"
#include "qos/pareto.hpp"
#include "report/charts/grid_panels.hpp"
#include "report/text/text.hpp"

namespace flatline::study {
namespace {

using report::Figure;
using PointList = std::vector<const PaperPoint*>;

constexpr std::size_t kConditionsOfFigure = 4, kMostFigures = 10;
// More lines than this are hard to follow.
constexpr std::size_t kFewLines = 7;
// TeX has memory for only a few thousand points.
constexpr std::size_t kPointsOfFigure = 2400;

struct PanelMeasure {
  const char* name;
  Estimate PaperPoint::* value;
  double Formula::* formula;
};
constexpr PanelMeasure kMistakeRate{"mistake rate \u03bb_M (1/s)", &PaperPoint::rate,
                                    &Formula::mistake_rate};
constexpr PanelMeasure kInaccuracy{"1 \u2212 P_A", &PaperPoint::inaccuracy, &Formula::inaccuracy};

// The dial is the parameter with the most values. It varies along a line.
std::string dial_among(const PointList& points) {
  std::map<std::string, std::set<std::string>> values;
  for (const PaperPoint* point : points) {
    for (const auto& [name, value] : point->knobs) values[name].insert(value);
  }
  const auto has_fewer = [](const auto& a, const auto& b) {
    return a.second.size() < b.second.size();
  };
  return values.empty() ? "" : std::max_element(values.begin(), values.end(), has_fewer)->first;
}

// The points that belong to one entry of the legend.
struct PaperSeries {
  report::FigureSeries names;
  PointList points;
  bool is_curve = true;  // If false, several parameters vary, and only the best points are joined.
};

std::vector<PaperSeries> series_of(const PaperPoints& all) {
  std::vector<PaperSeries> whole(all.detectors.size()), split;
  for (const PaperPoint& point : all.points) whole[point.detector].points.push_back(&point);
  for (std::size_t d = 0; d < whole.size(); ++d) {
    const PaperDetector& detector = all.detectors[d];
    const std::string dial = dial_among(whole[d].points);
    std::map<std::string, std::size_t> places;
    for (const PaperPoint* point : whole[d].points) {
      const std::string rest = point->setting(dial);
      const auto [place, is_new] = places.try_emplace(rest, split.size());
      if (is_new) split.push_back({{detector.name + ", " + rest, detector.label}, {}});
      split[place->second].points.push_back(point);
    }
    whole[d].names = {detector.name, detector.label};
    whole[d].is_curve = places.size() == 1;
    if (whole[d].is_curve) split.back().names = whole[d].names;
  }
  return split.size() <= kFewLines ? split : whole;
}

// If there are too many lines for one panel, gives each detector its own panels, with a line for
// each combination of its other parameters. Returns nothing if that does not help.
std::optional<PaperPoints> by_detector(const PaperPoints& all) {
  const std::vector<PaperSeries> series = series_of(all);
  if (std::all_of(series.begin(), series.end(),
                  [](const PaperSeries& one) { return one.is_curve; }))
    return std::nullopt;
  PaperPoints out{{}, {}, {}, all.state, {}, all.is_estimated, all.lines};
  for (const std::string& condition : all.conditions) {
    for (const PaperDetector& detector : all.detectors)
      out.conditions.push_back(detector.name + (condition.empty() ? "" : ", " + condition));
  }
  std::set<std::string> rests;
  for (const PaperSeries& one : series) {
    const std::string dial = dial_among(one.points);
    for (const PaperPoint* point : one.points) rests.insert(point->setting(dial));
  }
  std::map<std::string, std::size_t> lines;
  for (const PaperSeries& one : series) {
    const std::string dial = dial_among(one.points);
    for (const PaperPoint* point : one.points) {
      std::string rest = point->setting(dial);
      // A detector with only a window shares the marks of the others' windows.
      if (rest.empty() && rests.contains(point->setting())) rest = point->setting();
      if (rest.empty()) rest = one.names.name;
      const auto [line, is_new] = lines.try_emplace(rest, lines.size());
      if (lines.size() > Figure::kMostSeries) return std::nullopt;
      if (is_new) out.detectors.push_back({rest, rest});
      PaperPoint& moved = out.points.emplace_back(*point);
      moved.condition = point->condition * all.detectors.size() + point->detector;
      moved.detector = line->second;
      moved.knobs.clear();
    }
  }
  return out;
}

class PanelMaker {
 public:
  PanelMaker(const PaperPoints& all, const FigureRequest& request)
      : all_(all), request_(request), series_(series_of(all)) {}

  std::vector<Figure> figures(std::vector<std::string>& remarks) {
    if (series_.size() > Figure::kMostSeries) {
      remarks.push_back("the figure shows the first " + std::to_string(Figure::kMostSeries) +
                        " of " + std::to_string(series_.size()) +
                        " detectors; --only label=NAME chooses others");
      series_.resize(Figure::kMostSeries);
    }
    const std::size_t shown = std::min(all_.conditions.size(), kConditionsOfFigure * kMostFigures);
    if (shown < all_.conditions.size())
      remarks.push_back("the figures show the first " + std::to_string(shown) + " of " +
                        std::to_string(all_.conditions.size()) + " conditions, up to " +
                        all_.conditions[shown - 1] + "; --only NAME=VALUE chooses others");
    std::vector<Figure> out;
    for (std::size_t first = 0; first < shown; first += kConditionsOfFigure)
      out.push_back(figure_of(first, std::min(shown, first + kConditionsOfFigure)));
    if (drawn_ == 0)
      fail(kInvalid,
           "no row has a detection time and a rate to draw; expected a scenario in which crashes "
           "are detected. A protocol such as swim needs crashes among its faults for that");
    if (unplaced_ > 0)
      remarks.push_back(report::plural(unplaced_, "point") +
                        " without a place on logarithmic axes: see figure.csv");
    return out;
  }

 private:
  [[nodiscard]] double time_of(const PaperPoint& point) const {
    return request_.time_from == TimeFrom::crash ? point.from_crash.mean : point.from_heartbeat;
  }

  report::FigureLine line_of(std::size_t series, std::size_t condition,
                             const PanelMeasure& measured, std::size_t most) {
    report::FigureLine line{series, {}};
    for (const PaperPoint* point : series_[series].points) {
      if (point->condition != condition) continue;
      Estimate y = point->*measured.value;
      // Without a mistake, the duration of mistakes is unknown. The bound on 1 - P_A is then close
      // to 1 and useless, so the point goes on the lower edge.
      if (!y.has_mean() && measured.value == kInaccuracy.value) y.hi = 0;
      has_bounds_ = has_bounds_ || !y.has_mean();
      const double height = y.has_mean() ? y.mean : y.hi, x = time_of(*point);
      if (!(x > 0 && height >= 0 && std::isfinite(x) && std::isfinite(height))) {
        ++unplaced_;
        continue;
      }
      line.points.push_back(
          {x, y, true, point->formula ? *point->formula.*measured.formula : kAbsent});
    }
    std::stable_sort(line.points.begin(), line.points.end(),
                     [](const auto& a, const auto& b) { return a.x < b.x; });
    if (!series_[series].is_curve) join_best(line);
    if (measured.value == kMistakeRate.value)
      line.curve = curve_of(series_[series].points, condition, 2 * most);
    if (line.points.size() > most) thin_out(line, most);
    drawn_ += line.points.size();
    return line;
  }

  // Empty unless the points under this condition are the listed settings of one measured line.
  std::vector<report::FigurePoint> curve_of(PointList points, std::size_t condition,
                                            std::size_t most) {
    std::erase_if(points, [&](const PaperPoint* point) { return point->condition != condition; });
    const auto line_through = [&](const PaperPoint* point) {
      conclusion::MeasuredSetting listed;
      listed.cell = point->cell;
      return measured_line(all_.lines[point->folder], listed);
    };
    const conclusion::MeasuredLine* line = points.empty() ? nullptr : line_through(points.front());
    if (line == nullptr || line != line_through(points.back()) || line->state != all_.state ||
        line->listed().size() != points.size() || line->points.size() > most)
      return {};
    const double shift = time_of(*points.back()) - points.back()->from_crash.mean;
    constexpr double kUnit = kOnceAMonth;
    std::vector<report::FigurePoint> out;
    for (const conclusion::MeasuredSetting& point : line->points) {
      const auto [mean, lo, hi] =
          points[0]->average ? conclusion::scaled_by(point.node_rate, 1 / kUnit) : point.monthly;
      if (mean > 0 && point.mean_s + shift > 0 && std::isfinite(point.mean_s))
        out.push_back({point.mean_s + shift, {mean * kUnit, lo * kUnit, hi * kUnit}});
    }
    has_curves_ = true;
    return out;
  }

  void join_best(report::FigureLine& line) {
    std::vector<qos::CostPair> costs;
    costs.reserve(line.points.size());
    for (const report::FigurePoint& point : line.points)
      costs.push_back({point.x, point.y.has_mean() ? point.y.mean : 0});
    const std::vector<bool> best = qos::pareto_front(costs);
    for (std::size_t i = 0; i < best.size(); ++i) line.points[i].is_joined = best[i];
    joins_best_ = true;
  }

  // Keeps at most `most` points, and prefers the points that the line joins.
  void thin_out(report::FigureLine& line, std::size_t most) {
    std::vector<report::FigurePoint> kept;
    for (const bool is_joined : {true, false}) {
      std::vector<report::FigurePoint> some;
      std::copy_if(line.points.begin(), line.points.end(), std::back_inserter(some),
                   [&](const auto& point) { return point.is_joined == is_joined; });
      for (const std::size_t i : evenly(some.size(), most - kept.size())) kept.push_back(some[i]);
    }
    std::stable_sort(kept.begin(), kept.end(),
                     [](const auto& a, const auto& b) { return a.x < b.x; });
    line.points = std::move(kept);
    is_thinned_ = true;
  }

  // Names the axes of time. The time from the last heartbeat gets the upper axis if it exceeds the
  // time from the crash by the same amount at all points.
  void name_times(report::FigurePanel& panel, std::size_t condition, bool is_narrow) const {
    const std::string from_crash =
        is_narrow ? "mean T_D from crash (s)" : "mean detection time T_D from the crash (s)";
    const std::string from_beat = is_narrow ? "mean T_D from heartbeat (s)"
                                            : "mean detection time T_D from the last heartbeat (s)";
    panel.x_name = request_.time_from == TimeFrom::crash ? from_crash : from_beat;
    // A relative error of this size is narrower than a mark.
    constexpr double kUnseen = 0.03;
    double least = 0, most = kLongestTime.seconds();
    for (const PaperPoint& point : all_.points) {
      if (point.condition != condition || !std::isfinite(point.from_crash.mean)) continue;
      if (request_.time_from != TimeFrom::crash || std::isnan(point.from_heartbeat)) return;
      least = std::max(least, point.from_heartbeat * (1 - kUnseen) - point.from_crash.mean);
      most = std::min(most, point.from_heartbeat * (1 + kUnseen) - point.from_crash.mean);
    }
    if (least > most || most == kLongestTime.seconds()) return;
    panel.top_name = from_beat;
    panel.top_shift = (least + most) / 2;
  }

  Figure figure_of(std::size_t first, std::size_t end) {
    Figure figure;
    figure.is_wide = request_.is_wide.value_or(all_.conditions.size() > 1);
    figure.has_bands = request_.has_bands;
    figure.is_estimated = all_.is_estimated;
    figure.across = figure.is_wide || all_.conditions.size() > 1 ? 2 : 1;
    for (const PaperSeries& series : series_) figure.series.push_back(series.names);
    const std::size_t most = kPointsOfFigure / (2 * (end - first) * series_.size());
    joins_best_ = is_thinned_ = has_bounds_ = false;
    for (std::size_t condition = first; condition < end; ++condition) {
      for (const PanelMeasure& measured : {kMistakeRate, kInaccuracy}) {
        report::FigurePanel& panel = figure.panels.emplace_back();
        const bool is_narrow = !figure.is_wide && figure.across > 1;
        panel.title = all_.conditions[condition];
        panel.y_name = measured.name;
        if (is_narrow && measured.value == kMistakeRate.value) panel.y_name = "\u03bb_M (1/s)";
        name_times(panel, condition, is_narrow);
        for (std::size_t series = 0; series < series_.size(); ++series)
          panel.lines.push_back(line_of(series, condition, measured, most));
      }
    }
    figure.caption = caption();
    return figure;
  }

  [[nodiscard]] std::string caption() const {
    std::string out =
        "Mistake rate and the share of time under false suspicion against mean detection time. "
        "Each point is one setting";
    out += request_.has_bands ? ", and bands are 95 % confidence intervals." : ".";
    if (all_.state != "suspected")
      out += " A node counts as suspected when " + report::state_in_words(all_.state) + ".";
    if (all_.is_estimated) out += " Mistake rates are estimated, not counted.";
    out += all_.remark_on_groups();
    if (has_bounds_ && all_.is_estimated)
      out +=
          " A hollow mark shows an upper bound of the rate. In the other panel it lies on the "
          "lower edge, because the ordinary run had no mistake.";
    else if (has_bounds_)
      out +=
          " Hollow marks had no mistake: they show the upper bound of the rate, and lie on the "
          "lower edge of the other panel.";
    if (has_curves_) out += " The lines of the mistake rate are measured between the points too.";
    out += std::string(has_curves_ ? " Other lines" : " Lines") + " join " +
           (joins_best_ ? "the best settings of each detector" : "points") +
           " only if their times are within 5 %, or their values within a factor of 2.";
    if (is_thinned_) out += " Of many settings an even sample is drawn.";
    std::set<std::string> sources;
    for (const PaperPoint& point : all_.points) {
      if (point.formula && point.formula->mistake_rate >= 0) sources.insert(point.formula->source);
    }
    if (!sources.empty()) out += " Formulas: " + joined({sources.begin(), sources.end()}, " and ");
    return out.ends_with('.') ? out : out + ".";
  }

  const PaperPoints& all_;
  const FigureRequest& request_;
  std::vector<PaperSeries> series_;
  std::size_t drawn_ = 0, unplaced_ = 0;
  bool joins_best_ = false, is_thinned_ = false, has_bounds_ = false, has_curves_ = false;
};

}  // namespace

std::vector<report::Figure> panels_of(const PaperPoints& all, const FigureRequest& request,
                                      std::vector<std::string>& remarks) {
  const auto has_heartbeats = [](const PaperPoint& point) { return point.from_heartbeat > 0; };
  if (request.time_from == TimeFrom::heartbeat &&
      std::none_of(all.points.begin(), all.points.end(), has_heartbeats))
    fail(kUsage,
         "--time-from heartbeat: it is known only for the state suspected, where nodes push "
         "heartbeats and clocks are right; expected crash");
  const std::optional<PaperPoints> apart = by_detector(all);
  return PanelMaker(apart ? *apart : all, request).figures(remarks);
}

}  // namespace flatline::study
