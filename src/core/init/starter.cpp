// Writes the scenario of `flatline init` for heartbeats or pings.
#include "init/starter.hpp"

#include <algorithm>
#include <cmath>
#include <string_view>
#include <utility>
#include <vector>

#include "base/failure.hpp"
#include "base/text.hpp"
#include "init/examples.hpp"
#include "init/starter_grid.hpp"
#include "init/starter_parts.hpp"

namespace flatline::init {
namespace {

constexpr std::string_view kPushText = R"(  "name": "my cluster",
  // Every worker sends heartbeats to the monitor, each up to 10 % off its time.
  "nodes": {"worker": <nodes>, "monitor": 1},
  "watch": {"push": {"from": "worker", "to": "monitor",
                     "interval": <interval>, "jitter": {"ratio": 0.1}}},
<sample>
<link>
  "faults": [
    // Pauses, such as garbage collections. Most are short, a few are long.
    {"stall": {"nodes": "worker", "mean_time_between": <pauses>,
               "length": <pause>}},
    // Partitions cut all workers off from the monitor.
    {"partition": {"a": "worker", "b": "monitor", "mean_time_between": <cuts>,
                   "length": <cut>}},
    // Crashes are what a detector has to notice.
    {"crash": {"nodes": "worker", "mean_time_between": <crashes>,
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
    "threshold": [<thresholds>]<where>
  },

  // What you want: how soon 99 % of crashes are noticed, and how rarely a
  // healthy worker is taken for dead.
  "targets": ["detection_time p99 <= <within>",
              "false_alarms <= 1 per node-month"],
)";

constexpr std::string_view kPingText = R"(  "name": "my service",
  // The server pings every client, and gives it up if no answer comes within
  // "timeout". With "next": "after_reply", the interval counts from the answer.
  "nodes": {"client": <nodes>, "server": 1},
  "watch": {"pull": {"from": "server", "to": "client", "next": "on_grid",
                     "interval": <interval>,
                     "timeout": <timeout>, "fall": 1, "rise": 1}},
<sample>
<link>
  "faults": [
    // Pauses, such as a busy browser tab. Most are short, a few are long.
    {"stall": {"nodes": "client", "mean_time_between": <pauses>,
               "length": <pause>}},
    // Each client loses its link by itself, like a phone in a tunnel. For a
    // range of lengths, write "length": {"uniform": ["10s", "60s"]}.
    {"partition": {"a": "client", "b": "server", "each": true,
                   "mean_time_between": <cuts>,
                   "length": <cut>}},
    // Clients that vanish without a goodbye are what the pings have to notice.
    {"crash": {"nodes": "client", "mean_time_between": <crashes>,
               "down": {"exponential": {"mean": <down>}}}}
  ],

  // The grid: every interval with every wait for the answer.
  "sweep": {
<intervals>
<falls><timeouts>
  },

  // What you want: how soon 99 % of vanished clients are noticed, and how
  // rarely a healthy client is given up.
  "targets": ["detection_time p99 <= <within>",
              "false_alarms <= 1 per node-month"],
)";

constexpr std::string_view kLinkText =
    R"(  // Delays vary. A link loses 0.5 % of messages, and 70 % in hourly bursts.
  "link": {
    // Take "tcp" for WebSockets, HTTP, gRPC or MQTT, and "udp" for datagrams.
    "transport": <transport>,
    "delay": <delay>,
    "loss": {"gilbert_elliott": {"good_mean": <calm>, "loss_good": <loss>,
                                 "bad_mean": <burst>, "loss_bad": <burst_loss>}}
  },
)";

constexpr std::string_view kSampleComment =
    "  // Only so many are simulated. The answer counts the whole fleet.\n";

constexpr std::string_view kFallLines =
    R"(    // Over UDP a lost ping stays lost, so also try several failures in a row.
    "fall": [1, 3, 5],
)";

constexpr Duration kLongestTimeout = hours(24);
constexpr std::int64_t kMostWorkers = 100'000;
constexpr std::int64_t kMostMisses = 1000;
constexpr std::int64_t kLargeFleet = 1000, kSampledNodes = 200;
constexpr Duration kUsualPingInterval = seconds(25), kUsualWait = seconds(20);
constexpr Duration kLongestWait = hours(1);
Duration interval_of(const Starter& starter) {
  if (starter.ping) return starter.interval.value_or(starter.timeout.value_or(kUsualPingInterval));
  if (starter.interval || !starter.timeout) return starter.interval.value_or(seconds(1));
  return std::clamp(round_near(*starter.timeout / kUsualMisses), kShortestInterval,
                    kLongestInterval);
}

std::int64_t calmer_for(const Starter& starter) {
  return calmer_of(interval_of(starter), starter.timeout.value_or(Duration{}), starter.ping);
}

bool is_over_tcp(const Starter& starter) {
  return starter.tcp.value_or(starter.ping);
}

std::int64_t simulated_of(const Starter& starter) {
  return starter.nodes >= kLargeFleet ? kSampledNodes : starter.nodes;
}

Blanks push_blanks(const Starter& starter) {
  const Duration interval = interval_of(starter);
  const Duration timeout = starter.timeout.value_or(interval * kUsualMisses);
  const std::int64_t simulated = simulated_of(starter);
  const PushGrid grid = push_grid(interval, timeout, is_over_tcp(starter), std::nullopt);
  const auto& [intervals, timeouts, where, within] = grid;
  // Phi fills its window before the run is measured, which takes long with many nodes.
  const int window = simulated <= 300 ? 1000 : 100;
  return {{"<timeout>", json_time(timeout)},
          {"<down>", time_down(timeouts.back())},
          {"<intervals>", axis_lines("interval", intervals)},
          {"<window>", std::to_string(window)},
          {"<timeouts>", axis_lines("timeout", timeouts)},
          {"<thresholds>", thresholds_beside(timeouts, intervals.front())},
          {"<where>", where.empty() ? "" : ",\n    \"where\": \"" + where + "\""},
          {"<within>", format_duration(within)},
          {"<duration>", json_time(run_length(intervals, simulated, timeouts.back()))}};
}

Blanks ping_blanks(const Starter& starter) {
  const Duration interval = interval_of(starter);
  const Duration wait = starter.timeout.value_or(starter.interval.value_or(kUsualWait));
  const std::int64_t simulated = simulated_of(starter);
  const bool is_tcp = is_over_tcp(starter);
  const auto [intervals, waits, within, pings] = ping_grid(interval, wait, is_tcp, std::nullopt);
  const Duration length = run_length(intervals, simulated, waits.back(), pings);
  return {{"<timeout>", json_time(wait)},
          {"<down>", time_down(std::max(waits.back(), within))},
          {"<intervals>", axis_lines("interval", intervals)},
          {"<falls>", is_tcp ? "" : std::string(kFallLines)},
          {"<timeouts>", axis_lines("timeout", waits, "]")},
          {"<within>", format_duration(within)},
          {"<duration>", json_time(length)}};
}

std::string json_of(const Lognormal& time) {
  return R"({"lognormal": {"median": )" + json_time(time.median) + R"(, "sigma": )" +
         format_number(time.sigma) + "}}";
}

Blanks common_blanks(const Starter& starter) {
  const Examples examples = examples_for(starter.ping, calmer_for(starter));
  const std::string sample =
      std::string(kSampleComment) + "  \"sample_nodes\": " + std::to_string(kSampledNodes) + ",\n";
  return {{"<nodes>", std::to_string(starter.nodes)},
          {"<sample>", simulated_of(starter) < starter.nodes ? sample : ""},
          {"<link>", std::string(kLinkText)},
          {"<delay>", json_of(examples.delay)},
          {"<calm>", json_time(examples.good_mean)},
          {"<loss>", format_number(examples.loss_good)},
          {"<burst>", json_time(examples.bad_mean)},
          {"<burst_loss>", format_number(examples.loss_bad)},
          {"<pauses>", json_time(examples.pauses.mean_time_between)},
          {"<pause>", json_of(examples.pauses.length)},
          {"<cuts>", json_time(examples.partitions.mean_time_between)},
          {"<cut>", json_of(examples.partitions.length)},
          {"<crashes>", json_time(examples.between_crashes)},
          {"<transport>", is_over_tcp(starter) ? R"("tcp")" : R"("udp")"},
          {"<interval>", json_time(interval_of(starter))}};
}

}  // namespace

void require_sense(const Starter& starter) {
  const std::optional<Duration>&interval = starter.interval, &timeout = starter.timeout;
  const std::int64_t nodes = starter.nodes;
  const Duration longest = starter.ping ? kLongestWait : kLongestTimeout;
  if (interval && (*interval < kShortestInterval || *interval > kLongestInterval))
    fail(kUsage, "--interval " + format_duration(*interval) + " is too " +
                     (*interval < kShortestInterval ? "short" : "long") +
                     " for a heartbeat; expected a time from 1ms to 1h");
  if (timeout && (*timeout <= kShortestInterval || *timeout > longest))
    fail(kUsage, "--timeout " + format_duration(*timeout) + " is too " +
                     (*timeout > longest ? "long" : "short") +
                     "; expected a time above 1ms, up to " + (starter.ping ? "1h" : "24h"));
  if (interval && timeout && *timeout > *interval * kMostMisses)
    fail(kUsage, "--timeout " + format_duration(*timeout) + " waits for more than " +
                     std::to_string(kMostMisses) + " heartbeats of --interval " +
                     format_duration(*interval) +
                     "; expected a shorter timeout or a longer interval");
  if (nodes < 1 || nodes > kMostWorkers)
    fail(kUsage, "--nodes " + std::to_string(nodes) + " is too " + (nodes < 1 ? "few" : "many") +
                     "; expected a number from 1 to " + std::to_string(kMostWorkers));
}

std::string remark_on_starter(const Starter& starter) {
  std::string calm = remark_on_calm(calmer_for(starter));
  if (starter.ping || !starter.timeout || *starter.timeout > interval_of(starter)) return calm;
  return calm + (calm.empty() ? "" : " ") +
         "Your timeout ends before the next heartbeat comes. If it is the wait for the answer to a "
         "ping, add --ping.";
}

std::string starter_scenario(const Starter& starter) {
  require_sense(starter);
  Blanks blanks = common_blanks(starter);
  for (auto& blank : starter.ping ? ping_blanks(starter) : push_blanks(starter))
    blanks.push_back(std::move(blank));
  return starter_text(starter.ping ? kPingText : kPushText, calmer_for(starter), blanks);
}

}  // namespace flatline::init
