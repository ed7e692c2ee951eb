#include "report/text/grid_words.hpp"

#include <algorithm>
#include <cmath>

#include "base/rates.hpp"
#include "base/text.hpp"
#include "conclusion/choice/choosing.hpp"
#include "conclusion/other_states.hpp"
#include "report/text/alarm_words.hpp"
#include "report/text/scope_words.hpp"

namespace flatline::report {
namespace {

struct TimePart {
  std::string_view crashes, column;
};

TimePart time_part(Measure measure) {
  switch (measure) {
    case Measure::detection_mean:
      return {"a crash on average", "mean"};
    case Measure::detection_p50:
      return {"half of crashes", "p50"};
    case Measure::detection_p90:
      return {"90 % of crashes", "p90"};
    case Measure::detection_p999:
      return {"99.9 % of crashes", "p99.9"};
    case Measure::detection_max:
      return {"all simulated crashes", "max"};
    default:
      return {"99 % of crashes", "p99"};
  }
}

}  // namespace

std::string limit_words(const Grid& grid, const Limit& limit) {
  const std::string state = limit.state.empty() ? "" : " (state " + limit.state + ")";
  if (!limit.is_rate()) {
    const std::string crashes(time_part(limit.measure).crashes);
    const std::string within = " within " + exact_time(limit.most);
    const char* const result =
        consequence_in(grid, limit.state.empty() ? grid.time_state : limit.state).result;
    return result != nullptr ? result + within + " after " + crashes : crashes + within + state;
  }
  if (!limit.said.empty()) return "a " + alarm_word(grid) + " at most " + limit.said + state;
  const bool of_cluster = limit.measure == Measure::alarms_of_cluster;
  return "a " + alarm_word(grid) + " at most " + limit_said(limit.most * unit_of(limit)) +
         (of_cluster ? " in the cluster" : "") + state;
}

std::string time_words(const Grid& grid, const std::string& time, bool is_plural) {
  return consequence_in(grid, grid.time_state)
      .within(std::string(time_part(grid.time_measure).crashes), time, is_plural);
}

std::string time_heading(const Grid& grid, const std::string& gap) {
  const char* const heading = consequence_in(grid, grid.time_state).heading;
  return (heading != nullptr ? heading + gap + "within" : "detection" + gap + "time") + " (" +
         percentile_name(grid) + ")";
}

std::string rate_unit(const Grid& grid) {
  if (grid.is_of_cluster || is_of_leader(grid)) return "the cluster";
  const auto is_of_pair = [](const MeasuredSetting& point) { return point.is_of_pair; };
  return std::any_of(grid.points.begin(), grid.points.end(), is_of_pair) ? "one pair" : "one node";
}

std::string time_cell(const MeasuredSetting& point) {
  return format_detection_time(point.time.mean, kAbsent);
}

std::size_t only_counted(const Grid& grid) {
  return static_cast<std::size_t>(
      std::count_if(grid.points.begin(), grid.points.end(),
                    [](const MeasuredSetting& point) { return point.counted_because != 0; }));
}

bool has_two_states(const Grid& grid) {
  return std::any_of(grid.points.begin(), grid.points.end(),
                     [](const MeasuredSetting& point) { return point.has_two_states; });
}

std::string missing_axis(const Parameter& parameter, const std::string& value) {
  if (parameter.name != "setting" || parameter.varies || value != "0") return "";
  return "The program " + parameter.label +
         " ran only with the setting 0. Sweep others with --axis " + parameter.label +
         ".setting=A,B.";
}

std::string rate_cell(const Grid& grid, const MeasuredSetting& point) {
  if (point.never_trusts) return std::isnan(point.no_leader_share) ? "never trusted" : "no leader";
  if (point.always_suspects) return point.time.mean > 0 ? "too often" : "all the time";
  if (!point.rate.has_mean() && point.rate.has_hi() && !point.is_estimated) return "none seen";
  return rate_figure(grid.period, point.rate);
}

GridValue value_in(const Grid& grid, const MeasuredSetting& point, std::size_t parameter) {
  if (!point.named || point.named->numbers.empty()) return grid.value_of(point, parameter);
  const std::string text = format_number(point.named->numbers[parameter]);
  return {text, point.named->numbers[parameter],
          parameter_value(grid.table.parameters[parameter], text)};
}

std::string figure_clause(const Conclusion& c, const MeasuredSetting& point, std::size_t limit) {
  const Limit& own = c.asked.limits[limit];
  const conclusion::Figure& figure = point.by_limit[limit];
  if (!figure.has_mean() && !figure.has_hi()) return "";
  const std::string lead = scope_lead(c.grid, figure) + "it ";
  if (!own.is_rate())
    return lead + consequence_in(c.grid, figure.state())
                      .within(std::string(time_part(own.measure).crashes),
                              format_detection_time(figure, own.most), false);
  return lead + "makes a " + alarm_word(c.grid) + " " + rate_phrase(own.period, figure) +
         (own.measure == Measure::alarms_of_cluster ? " in the cluster" : "");
}

std::string unseen_miss_sentence(const Conclusion& c, const MeasuredSetting& point) {
  const Limit* const limit = unseen_miss(c, point);
  if (limit == nullptr) return "";
  const std::string figure = figure_clause(c, point, point.judged.target);
  return (point.judged.verdict == Verdict::missed ? "It misses a limit: "
                                                  : "One limit is not proved: ") +
         (figure.empty() ? limit_words(c.grid, *limit) : figure) + ".";
}

std::string load_words(const std::vector<const MeasuredSetting*>& points) {
  constexpr double kAlike = 1.1;
  if (points.empty()) return "";
  const auto [least, most] = std::ranges::minmax(points, {}, &MeasuredSetting::messages);
  if (!(least->messages > 0)) return "";
  return messages_cell(*least) +
         (most->messages > kAlike * least->messages ? " to " + messages_cell(*most) : "") +
         " msg/s";
}

std::string messages_cell(const MeasuredSetting& point) {
  constexpr int kDigits = 2;
  return plain_number(in_digits(point.messages, kDigits));
}

std::string capitalised(std::string text) {
  if (!text.empty() && text[0] >= 'a' && text[0] <= 'z')
    text[0] = static_cast<char>(text[0] - 'a' + 'A');
  return text;
}

std::string_view verdict_name(Verdict standing) {
  return standing == Verdict::beyond_evidence ? "unproven" : name_of(standing);
}

std::string format_detection_time(double seconds, double limit_s) {
  if (std::isnan(seconds)) return "unknown";
  const bool is_just_within = std::isfinite(limit_s) && seconds <= limit_s &&
                              time_rounded_up(limit_s) == time_rounded_up(seconds);
  return is_just_within ? exact_time(limit_s) : time_rounded_up(seconds);
}

std::string format_detection_time(const Estimate& seconds, double limit_s) {
  constexpr double kNarrow = 1.04;  // two bins of the histogram of detection times
  const std::string about = "about " + format_detection_time(seconds.mean, limit_s);
  if (!seconds.has_hi() && seconds.has_lo()) return about + " (no upper bound is known)";
  if (!(seconds.hi > kNarrow * seconds.mean)) return format_detection_time(seconds.mean, limit_s);
  if (std::isinf(seconds.hi)) return about + " (too few crashes to be sure)";
  return about + " (at most " + time_rounded_up(seconds.hi) + ")";
}

std::string time_cell(const Conclusion& conclusion, const MeasuredSetting& point) {
  return format_detection_time(point.time.mean, time_limit(conclusion.grid, conclusion.asked));
}

std::string percentile_name(const Grid& grid) {
  return percentile_name(grid.time_measure);
}

std::string percentile_name(Measure measure) {
  return std::string(time_part(measure).column);
}

}  // namespace flatline::report
