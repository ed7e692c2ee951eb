#include "flatline/study/starter.hpp"

#include <algorithm>
#include <cmath>
#include <string_view>
#include <utility>
#include <vector>

#include "flatline/base/layout.hpp"
#include "flatline/base/text.hpp"
#include "flatline/study/failure.hpp"

namespace flatline::study {
namespace {

constexpr std::string_view kStarterText =
    R"(// Your cluster, what goes wrong in it, and the settings to compare.
// The troubles are examples, not measurements: replace them with your own.
<scaled>// To look up a key: flatline explain scenario KEY
{
  "name": "my cluster",

  // Every worker sends heartbeats to the monitor, each up to 10 % off its time.
  "nodes": {"worker": <nodes>, "monitor": 1},
  "watch": {"push": {"from": "worker", "to": "monitor",
                     "interval": <interval>, "jitter": {"ratio": 0.1}}},

  // Delays vary. A link loses 0.5 % of all messages, and 70 % in a burst that
  // comes about once an hour.
  "link": {
    "delay": {"lognormal": {"median": <delay>, "sigma": 0.6}},
    "loss": {"gilbert_elliott": {"good_mean": "1h", "loss_good": 0.005,
                                 "bad_mean": <burst>, "loss_bad": 0.7}}
  },

  "faults": [
    // Pauses, such as garbage collections. Most are short, a few are long.
    {"stall": {"nodes": "worker", "mean_time_between": "2h",
               "length": {"lognormal": {"median": <pause>, "sigma": 1}}}},
    // Partitions cut all workers off from the monitor.
    {"partition": {"a": "worker", "b": "monitor", "mean_time_between": "30d",
                   "length": {"lognormal": {"median": <cut>, "sigma": 0.8}}}},
    // Crashes are what a detector has to notice.
    {"crash": {"nodes": "worker", "mean_time_between": "7d",
               "down": {"exponential": {"mean": <down>}}}}
  ],

  // Both detectors judge the same heartbeats. Phi adapts to the gaps it sees.
  "detectors": [
    {"fixed_timeout": {"timeout": <timeout>}},
    {"phi_exponential": {"threshold": 8, "window": <window>}}
  ],

  // The grid: every interval with every timeout, and with every threshold.
  "sweep": {
<intervals>
<timeouts>
    "threshold": [1, 1.5, 2, 3, 4, 6, 8, 12, 16],
    "where": "<where>"
  },

  // What you want: how soon 99 % of crashes are noticed, and how rarely a
  // healthy worker is taken for dead.
  "targets": ["detection_time p99 <= <within>",
              "false_alarms <= 1 per node-month"],

  // One run of this length measures detection times. False alarms are
  // estimated beyond it, down to this rate.
  "duration": <duration>,
  "down_to": "1/year"
}
)";

using Times = std::vector<Duration>;

constexpr Duration kShortestInterval = milliseconds(1), kLongestInterval = hours(1);
constexpr Duration kLongestTimeout = hours(24);
constexpr std::int64_t kMostWorkers = 100'000;
constexpr std::int64_t kUsualMisses = 3, kMostMisses = 1000;
constexpr std::int64_t kMostBeatsTried = 50;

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

Duration round_near(Duration time) {
  return *std::min_element(usual_times().begin(), usual_times().end(), [&](Duration a, Duration b) {
    return ratio_between(a, time) < ratio_between(b, time);
  });
}

Duration round_above(Duration time) {
  const auto found = std::lower_bound(usual_times().begin(), usual_times().end(), time);
  return found == usual_times().end() ? usual_times().back() : *found;
}

// The values of an axis: `kept`, and the round times from `least` to `most`. While there are too
// many, the value whose neighbours are closest together is dropped.
Times axis_between(Duration least, Duration most, const Times& kept) {
  constexpr std::size_t kMostValues = 10;
  constexpr double kTooClose = 1.15;
  Times out = kept;
  for (const Duration time : usual_times()) {
    const auto is_close = [&](Duration other) { return ratio_between(time, other) < kTooClose; };
    if (time >= least && time <= most && std::none_of(kept.begin(), kept.end(), is_close))
      out.push_back(time);
  }
  std::sort(out.begin(), out.end());
  while (out.size() > kMostValues) {
    const auto gap_without = [&](std::size_t i) {
      const bool is_kept = std::find(kept.begin(), kept.end(), out[i]) != kept.end();
      return is_kept ? HUGE_VAL : ratio_between(out[i - 1], out[i + 1]);
    };
    std::size_t closest = 1;
    for (std::size_t i = 2; i + 1 < out.size(); ++i) {
      if (gap_without(i) < gap_without(closest)) closest = i;
    }
    out.erase(out.begin() + static_cast<std::ptrdiff_t>(closest));
  }
  return out;
}

// The length of a run that takes about a second.
Duration run_length(const Times& intervals, std::int64_t nodes, Duration longest_timeout) {
  constexpr double kHeartbeats = 4e6;
  double per_second = 0;
  for (const Duration interval : intervals)
    per_second += static_cast<double>(nodes) / interval.seconds();
  const double wanted = std::min(kHeartbeats / per_second, days(365).seconds());
  const Duration least = std::min(intervals.back() * 10, longest_timeout * 2);
  return round_near(std::max(Duration{static_cast<std::int64_t>(wanted * 1e9)}, least));
}

std::string json_time(Duration time) {
  const bool is_days = time >= days(1) && time.ns % days(1).ns == 0;
  return "\"" + (is_days ? std::to_string(time.ns / days(1).ns) + "d" : format_duration(time)) +
         "\"";
}

std::string axis_lines(const std::string& name, const Times& times) {
  std::string values;
  for (const Duration time : times) values += (values.empty() ? "" : ", ") + json_time(time);
  std::string lines =
      layout::paragraph(values + "],", layout::kUsualWidth, "    \"" + name + "\": [");
  lines.pop_back();
  return lines;
}

void require_sense(const Starter& starter) {
  const auto& [interval, timeout, nodes] = starter;
  if (interval && (*interval < kShortestInterval || *interval > kLongestInterval))
    fail(kUsage, "--interval " + format_duration(*interval) + " is too " +
                     (*interval < kShortestInterval ? "short" : "long") +
                     " for a heartbeat; expected a time from 1ms to 1h");
  if (timeout && (*timeout <= kShortestInterval || *timeout > kLongestTimeout))
    fail(kUsage, "--timeout " + format_duration(*timeout) + " is too " +
                     (*timeout > kLongestTimeout ? "long" : "short") +
                     "; expected a time above 1ms, up to 24h");
  if (interval && timeout && *timeout <= *interval)
    fail(kUsage, "--timeout " + format_duration(*timeout) +
                     " ends before the next heartbeat comes; expected a time above --interval " +
                     format_duration(*interval));
  if (interval && timeout && *timeout > *interval * kMostMisses)
    fail(kUsage, "--timeout " + format_duration(*timeout) + " waits for more than " +
                     std::to_string(kMostMisses) + " heartbeats of --interval " +
                     format_duration(*interval) +
                     "; expected a shorter timeout or a longer interval");
  if (nodes < 1 || nodes > kMostWorkers)
    fail(kUsage, "--nodes " + std::to_string(nodes) + " is too " + (nodes < 1 ? "few" : "many") +
                     "; expected a number from 1 to " + std::to_string(kMostWorkers));
}

Duration interval_of(const Starter& starter) {
  if (starter.interval || !starter.timeout) return starter.interval.value_or(seconds(1));
  return std::clamp(round_near(*starter.timeout / kUsualMisses), kShortestInterval,
                    kLongestInterval);
}

// The factor by which the example delays and troubles are shortened. A short interval suggests a
// fast network and calm machines.
std::int64_t calmer_for(Duration interval) {
  return interval >= milliseconds(300) ? 1 : interval >= milliseconds(30) ? 10 : 100;
}

}  // namespace

std::string remark_on_starter(const Starter& starter) {
  const std::int64_t calmer = calmer_for(interval_of(starter));
  if (calmer == 1) return {};
  return "For this fast network, delays and troubles are " + std::to_string(calmer) +
         " times shorter than usual.";
}

std::string starter_scenario(const Starter& starter) {
  require_sense(starter);
  const Duration interval = interval_of(starter);
  const Duration timeout = starter.timeout.value_or(interval * kUsualMisses);
  const std::int64_t calmer = calmer_for(interval);
  // Some setting of the grid meets the targets: it outlasts most troubles, and several losses.
  const Duration within = round_above(std::max(timeout * 3, seconds(10) / calmer));
  const Times intervals{round_near(interval / 2), interval, round_near(interval * 2)};
  // A timeout of very many heartbeats is of little use, and its false alarms take long to estimate.
  const std::int64_t beats =
      std::max(kMostBeatsTried, (timeout.ns + interval.ns - 1) / interval.ns);
  const Times timeouts =
      axis_between(std::max(intervals.front() * 3 / 2, timeout / 5),
                   std::min(round_above(within * 2), intervals.back() * beats), {timeout});
  std::string where =
      timeout * 2 >= interval * 3 ? "timeout >= 1.5 * interval" : "timeout > interval";
  if (timeouts.back() > intervals.front() * beats)
    where += " and timeout <= " + std::to_string(beats) + " * interval";
  // Phi fills its window before the run is measured, which takes long with many nodes.
  const int window = starter.nodes <= 300 ? 1000 : starter.nodes <= 5000 ? 100 : 10;
  const std::string remark = remark_on_starter(starter);
  const std::vector<std::pair<std::string_view, std::string>> values{
      {"<scaled>", remark.empty() ? "" : "// " + remark + "\n"},
      {"<nodes>", std::to_string(starter.nodes)},
      {"<interval>", json_time(interval)},
      {"<timeout>", json_time(timeout)},
      {"<delay>", json_time(milliseconds(20) / calmer)},
      {"<burst>", json_time(seconds(1) / calmer)},
      {"<pause>", json_time(milliseconds(200) / calmer)},
      {"<cut>", json_time(seconds(3) / calmer)},
      {"<down>", json_time(round_above(std::max(minutes(3), timeouts.back() * 5)))},
      {"<window>", std::to_string(window)},
      {"<intervals>", axis_lines("interval", intervals)},
      {"<timeouts>", axis_lines("timeout", timeouts)},
      {"<where>", where},
      {"<within>", format_duration(within)},
      {"<duration>", json_time(run_length(intervals, starter.nodes, timeouts.back()))}};
  std::string text(kStarterText);
  for (const auto& [name, value] : values) text.replace(text.find(name), name.size(), value);
  return text;
}

}  // namespace flatline::study
