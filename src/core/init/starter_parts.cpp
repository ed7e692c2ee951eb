// Provides the round times, axes and text frame that all scenarios of `flatline init` share.
#include "init/starter_parts.hpp"

#include <algorithm>
#include <cmath>

#include "base/layout.hpp"
#include "base/text.hpp"
#include "base/words.hpp"

namespace flatline::init {
namespace {

constexpr std::string_view kStarterHead =
    R"(// Your cluster, what goes wrong in it, and the settings to compare.
// Faults and loss are examples, not measurements: replace them with your own.
<scaled>// To look up a key: flatline explain scenario KEY
{
)";

constexpr std::string_view kStarterTail =
    R"(
  // The run measures detection times. Rare false alarms are estimated.
  "duration": <duration>, "down_to": "1/year"
}
)";

// The times that people choose, in ascending order.
const Times& usual_times() {
  static const Times all = [] {
    Times out;
    for (const int us : {500, 1000, 1500}) out.push_back(Duration{us * std::int64_t{1000}});
    for (const int ms : {2, 3, 5, 7, 10, 15, 20, 30, 50, 75, 100, 150, 200, 250, 300, 500, 750})
      out.push_back(milliseconds(ms));
    out.push_back(seconds(1));
    out.push_back(milliseconds(1500));
    for (const int s : {2, 3, 4, 5, 7, 10, 15, 20, 30, 45, 60, 90}) out.push_back(seconds(s));
    for (const int m : {2, 3, 4, 5, 7, 10, 15, 20, 30, 45, 60, 90}) out.push_back(minutes(m));
    for (const int h : {2, 3, 4, 6, 8, 12, 24}) out.push_back(hours(h));
    for (const int d : {2, 3, 5, 7, 10, 14, 20, 30, 60, 90, 180, 365}) out.push_back(days(d));
    return out;
  }();
  return all;
}

double ratio_between(Duration a, Duration b) {
  return std::max(a, b).seconds() / std::min(a, b).seconds();
}

// A time with two digits of seconds, minutes or hours. `round` makes a whole number of them.
template <typename Round>
Duration in_two_digits(Duration time, Round round) {
  std::int64_t step = 1;
  while (time.ns / step >= 100) step *= step == seconds(10).ns || step == minutes(10).ns ? 6 : 10;
  return Duration{step *
                  std::llround(round(static_cast<double>(time.ns) / static_cast<double>(step)))};
}

}  // namespace

Duration just_below(Duration time) {
  return in_two_digits(time, [](double steps) { return std::floor(steps); });
}

Duration just_above(Duration time) {
  return in_two_digits(time, [](double steps) { return std::ceil(steps); });
}

std::optional<Duration> time_limit_of(const std::vector<scenario::Target>& targets) {
  std::optional<Duration> least;
  for (const scenario::Target& target : targets) {
    const Duration limit{std::llround(std::min(target.most, days(365).seconds()) * 1e9)};
    if (!target.is_rate() && limit >= kShortestInterval && (!least || limit < *least))
      least = limit;
  }
  return least;
}

Duration round_near(Duration time) {
  const auto distance = [&](Duration usual) { return ratio_between(usual, time); };
  return *std::ranges::min_element(usual_times(), {}, distance);
}

Duration round_above(Duration time) {
  const auto found = std::lower_bound(usual_times().begin(), usual_times().end(), time);
  return found == usual_times().end() ? usual_times().back() : *found;
}

std::string thresholds_beside(const Times& timeouts, Duration shortest_interval) {
  constexpr double kLn10 = 2.3;
  constexpr std::size_t kMostThresholds = 9;
  const double unit_s = kLn10 * shortest_interval.seconds();
  std::vector<std::string> all;
  for (double threshold = 1; all.size() < kMostThresholds; threshold *= 2) {
    if (!all.empty() && threshold * unit_s > timeouts.back().seconds()) break;
    for (const double one : {threshold, 1.5 * threshold}) {
      if (one * unit_s >= timeouts.front().seconds() && all.size() < kMostThresholds)
        all.push_back(format_number(one));
    }
  }
  return joined(all, ", ");
}

Times axis_between(Duration least, Duration most, const Times& kept, std::size_t most_values) {
  constexpr double kTooClose = 1.15;
  Times out = kept;
  for (const Duration time : usual_times()) {
    const auto is_close = [&](Duration other) { return ratio_between(time, other) < kTooClose; };
    if (time >= least && time <= most && std::ranges::none_of(kept, is_close)) out.push_back(time);
  }
  std::sort(out.begin(), out.end());
  while (out.size() > most_values) {
    const auto gap_without = [&](std::size_t i) {
      return std::ranges::contains(kept, out[i]) ? HUGE_VAL : ratio_between(out[i - 1], out[i + 1]);
    };
    std::size_t closest = 1;
    for (std::size_t i = 2; i + 1 < out.size(); ++i) {
      if (gap_without(i) < gap_without(closest)) closest = i;
    }
    out.erase(out.begin() + static_cast<std::ptrdiff_t>(closest));
  }
  return out;
}

Duration run_length(const Times& intervals, std::int64_t nodes, Duration longest_timeout,
                    double heartbeats) {
  double per_second = 0;
  for (const Duration interval : intervals)
    per_second += static_cast<double>(nodes) / interval.seconds();
  const double wanted = std::min(heartbeats / per_second, days(365).seconds());
  const Duration least = std::min(intervals.back() * 10, longest_timeout * 2);
  return round_near(std::max(Duration{static_cast<std::int64_t>(wanted * 1e9)}, least));
}

std::string json_time(Duration time) {
  const bool is_days = time >= days(1) && time.ns % days(1).ns == 0;
  return "\"" + (is_days ? std::to_string(time.ns / days(1).ns) + "d" : format_duration(time)) +
         "\"";
}

std::string axis_lines(const std::string& name, const Times& times, const char* end) {
  std::string values;
  for (const Duration time : times) values += (values.empty() ? "" : ", ") + json_time(time);
  std::string lines =
      layout::paragraph(values + end, layout::kUsualWidth, "    \"" + name + "\": [");
  lines.pop_back();
  return lines;
}

std::string time_down(Duration longest_timeout) {
  return json_time(round_above(std::max(minutes(3), longest_timeout * 5)));
}

std::int64_t calmer_at(Duration interval, Duration usual) {
  return interval >= usual ? 1 : interval >= usual / 10 ? 10 : 100;
}

std::string remark_on_calm(std::int64_t calmer) {
  if (calmer == 1) return {};
  return "For this fast network, delays and faults are " + std::to_string(calmer) +
         " times shorter than usual.";
}

std::string starter_text(std::string_view body, std::int64_t calmer, Blanks blanks) {
  blanks.emplace_back("<scaled>", calmer == 1 ? "" : "// " + remark_on_calm(calmer) + "\n");
  std::string text(kStarterHead);
  text.append(body).append(kStarterTail);
  for (const auto& [name, value] : blanks) text.replace(text.find(name), name.size(), value);
  return text;
}

}  // namespace flatline::init
