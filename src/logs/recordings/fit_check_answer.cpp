// The comparison of a fitted scenario with a replay, in words, in charts and as JSON.

#include <algorithm>
#include <cmath>
#include <format>

#include "base/shell.hpp"
#include "base/shell_path.hpp"
#include "base/text.hpp"
#include "base/words.hpp"
#include "recordings/column_options.hpp"
#include "recordings/fit_charts.hpp"
#include "recordings/fit_check.hpp"
#include "recordings/fit_parts.hpp"

namespace flatline::study {
namespace {

bool has_fewer(const ComparedPoint& point) {
  return point.expected < static_cast<double>(point.recorded);
}

std::string value_text(const ComparedCurve& curve, const ComparedPoint& point) {
  return is_phi(curve) ? format_number(point.value, 3) : exact_time(point.value, 4);
}

// "fewer false alarms from a timeout of 3 s on and more from 8 s on (up to 20 s)". REQUIRES: some
// differ.
std::string difference_text(const ComparedCurve& curve) {
  const std::vector<ComparedPoint> points = widely_differing(curve);
  const bool fewer = has_fewer(points.front());
  std::string out = std::format("{} false alarms from a {} of {} on", fewer ? "fewer" : "more",
                                curve.parameter, value_text(curve, points.front()));
  const auto other =
      std::ranges::find_if(points, [&](const auto& one) { return has_fewer(one) != fewer; });
  if (other != points.end())
    out += std::format(" and {} from {} on", fewer ? "more" : "fewer", value_text(curve, *other));
  const auto end = std::ranges::find_if(
      curve.points, [&](const auto& one) { return one.value > points.back().value; });
  if (end != curve.points.end()) out += " (up to " + value_text(curve, *end) + ")";
  return out;
}

std::string verdict_of(const FitCheck& comparison) {
  const ComparedCurve &timeouts = comparison.timeouts, &phi = comparison.phi;
  if (!comparison.why_not.empty())
    return "The fitted scenario was not compared with a replay, because " + comparison.why_not +
           ".";
  if (!comparison.differs_widely() && comparison.detection_differs())
    return "The fitted scenario does not agree with a replay of the recording on detection times, "
           "though it does on false alarms, so take these times from flatline replay.";
  if (!comparison.differs_widely()) {
    return std::format(
        "The fitted scenario agrees with a replay of the recording, for timeouts from {} on{}.",
        value_text(timeouts, timeouts.points.front()),
        phi.points.empty() ? " (phi could not be replayed)" : " and for phi");
  }
  const bool only_phi = widely_differing(timeouts).empty();
  return std::format(
      "The fitted scenario does not agree with a replay of the recording{}: it has {}, so judge {} "
      "with flatline replay on the recording itself.",
      only_phi ? " for phi, though it does for timeouts" : "",
      difference_text(only_phi ? phi : timeouts), only_phi ? "phi" : "such settings");
}

// The largest difference, in the dangerous direction if there is one.
std::string details_of(const ComparedCurve& curve) {
  const std::vector<ComparedPoint> points = widely_differing(curve);
  const auto weight = [](const ComparedPoint& point) {
    const double ratio = (static_cast<double>(point.recorded) + 1) / (point.expected + 1);
    return std::pair(has_fewer(point), std::max(ratio, 1 / ratio));
  };
  const ComparedPoint& worst = *std::ranges::max_element(
      points, [&](const auto& a, const auto& b) { return weight(a) < weight(b); });
  std::string out = std::format(
      "{} {} of {}, the count is {} in the recording and {} in as much time of the scenario, which "
      "makes that setting look {} than it is.",
      is_phi(curve) ? "For phi with a" : "With a", curve.parameter, value_text(curve, worst),
      readable_count(static_cast<double>(worst.recorded)), plain_number(worst.expected),
      has_fewer(worst) ? "safer" : "worse");
  const auto may_be_chance = [&](const ComparedPoint& point) {
    return point.recorded > 0 && point.hourly.lo * curve.hours <= point.expected &&
           point.expected <= point.hourly.hi * curve.hours;
  };
  if (std::ranges::all_of(points, may_be_chance))
    out += " The recorded false alarms come in clusters, so chance may explain this.";
  return out;
}

std::string detection_text(const ComparedCurve& curve, const ComparedDetection& detection) {
  return std::format(
      "With a timeout of {}, 99 % of crashes are detected within {} in the recording and within {} "
      "in the scenario.",
      value_text(curve, curve.points[detection.point]), exact_time(detection.recorded_s, 3),
      exact_time(detection.expected_s, 3));
}

std::string replay_command(const FitRequest& request, const ComparedCurve& curve) {
  const TraceInput& input = request.input;
  std::string out = "flatline replay " + path_for_shell(input.path);
  for (const std::string& path : request.rotated) out += " " + path_for_shell(path);
  for (const auto& [name, value] : given_options(input))
    out += std::format(" --{} {}", name, for_shell(value));
  if (input.clocks != "auto") out += " --clocks " + input.clocks;
  out += " --detector " + curve.detector;
  for (const std::string& setting : curve.settings) out += " --set " + setting;
  if (is_phi(curve)) return out + " --axis " + axis_of(curve);
  const auto time = [](const ComparedPoint& point) {
    return rough_duration({std::llround(point.value * 1e9)});
  };
  return out + std::format(" --axis timeout=log:{}:{}:16", time(curve.points.front()),
                           time(curve.points.back()));
}

report::LineChart curves_chart(const ComparedCurve& curve, const std::string& heading) {
  report::LineChart chart =
      chart_of("replay_" + curve.parameter + ".svg", heading,
               std::format("False alarms of {}{}{} in a replay of the recording, and in the fitted "
                           "scenario. A curve ends where it has none.",
                           curve.detector, curve.settings.empty() ? "" : " with ",
                           joined_by(curve.settings, " and ")));
  chart.x = {curve.parameter, true, !is_phi(curve)};
  chart.y = {"false alarms an hour",
             curve.points.front().recorded > 0 || curve.points.front().expected > 0, false};
  chart.series = {{"recording", report::LineStyle::points, {}, {}},
                  {"fitted scenario", report::LineStyle::line, {}, {}}};
  for (const ComparedPoint& point : curve.points) {
    for (report::ChartSeries& series : chart.series) series.x.push_back(point.value);
    chart.series[0].y.push_back(static_cast<double>(point.recorded) / curve.hours);
    chart.series[1].y.push_back(point.expected / curve.hours);
  }
  return chart;
}

nlohmann::ordered_json curve_json(const ComparedCurve& curve) {
  if (curve.points.empty()) return nullptr;
  const std::string unit = is_phi(curve) ? "" : "_s";
  const std::vector<ComparedPoint> points = widely_differing(curve);
  nlohmann::ordered_json out{
      {"detector", curve.detector}, {"settings", curve.settings}, {"agrees", points.empty()}};
  out["differs_from" + unit] = number(points.empty() ? kAbsent : points.front().value);
  out["differs_to" + unit] = number(points.empty() ? kAbsent : points.back().value);
  out["watched_s"] = curve.hours * 3600;
  for (const ComparedPoint& point : curve.points) {
    out["points"].push_back({{curve.parameter + unit, point.value},
                             {"recording", point.recorded},
                             {"scenario", number(point.expected)},
                             {"agrees", point.agrees}});
  }
  return out;
}

}  // namespace

void add_comparison(const FitCheck& comparison, const FitRequest& request, report::ChartPage& page,
                    report::ChartPage& screen) {
  std::vector<std::string> sentences{verdict_of(comparison)};
  if (comparison.why_not.empty()) {
    for (const ComparedCurve* curve : {&comparison.timeouts, &comparison.phi}) {
      const std::size_t before = sentences.size();
      if (!widely_differing(*curve).empty()) sentences.push_back(details_of(*curve));
      if (curve->detection && !curve->detection->agrees())
        sentences.push_back(detection_text(*curve, *curve->detection));
      if (sentences.size() == before) continue;
      if (page.closing.empty())
        page.closing = {"To judge settings on the recording itself:  " +
                        replay_command(request, *curve)};
    }
    if (const std::vector<ComparedPoint> points = widely_differing(comparison.timeouts);
        !points.empty()) {
      if (points.front().value < comparison.rounded_up_to.seconds())
        sentences.push_back(
            "The times are whole seconds, so rounding alone can make false alarms below " +
            rough_duration(comparison.rounded_up_to) + ".");
    }
  }
  screen.summary.insert(screen.summary.begin(), sentences.begin(), sentences.end());
  screen.closing = page.closing;
  if (comparison.why_not.empty()) {
    sentences.emplace_back(
        "Counts agree if they are within a factor of 2, or within chance. Small shifts of a curve, "
        "by up to 5 % of the timeout, do not count.");
    if (!comparison.phi.points.empty())
      page.charts.insert(page.charts.begin(),
                         curves_chart(comparison.phi, "Recording and scenario: phi"));
    page.charts.insert(page.charts.begin(),
                       curves_chart(comparison.timeouts, "Recording and scenario: timeouts"));
    page.charts.front().beyond = comparison.longest_silence.seconds();
    page.charts.front().beyond_text = "no silence was as long";
  }
  page.summary.insert(page.summary.begin(), sentences.begin(), sentences.end());
}

nlohmann::ordered_json json_of(const FitCheck& comparison) {
  nlohmann::ordered_json out{{"agrees", nullptr}, {"verdict", verdict_of(comparison)}};
  if (!comparison.why_not.empty()) return out;
  out["agrees"] = !comparison.differs_widely() && !comparison.detection_differs();
  out["longest_silence_s"] = comparison.longest_silence.seconds();
  out["timeouts"] = curve_json(comparison.timeouts);
  out["phi"] = curve_json(comparison.phi);
  out["detection_time_p99"] = nullptr;
  if (const auto& detection = comparison.timeouts.detection)
    out["detection_time_p99"] = {{"timeout_s", comparison.timeouts.points[detection->point].value},
                                 {"recording_s", detection->recorded_s},
                                 {"scenario_s", number(detection->expected_s)},
                                 {"agrees", detection->agrees()}};
  return out;
}

}  // namespace flatline::study
