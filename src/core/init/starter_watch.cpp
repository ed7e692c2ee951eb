// Writes the scenarios of `flatline init --watch`. Each protocol gets two periods and five waits.
// One wait is long enough to meet the targets with headroom, and the time limit leaves room for it.

#include "init/starter_watch.hpp"

#include <algorithm>
#include <array>
#include <bit>
#include <cmath>
#include <vector>

#include "base/failure.hpp"
#include "base/text.hpp"
#include "base/words.hpp"
#include "init/starter_parts.hpp"

namespace flatline::init {
namespace {

constexpr std::string_view kClusterText = R"(  "name": "my cluster",
  "nodes": {"node": <nodes>},
<watch>

  // Delays vary, and a link loses 0.5 % of messages.
  "link": {
    // Take "tcp" for WebSockets, HTTP, gRPC or MQTT, and "udp" for datagrams.
    "transport": <transport>,
    "delay": {"lognormal": {"median": <delay>, "sigma": 0.6}},
    "loss": 0.005
  },

  "faults": [
    // Pauses, such as garbage collections. Most are short, a few are long.
    {"stall": {"nodes": "node", "mean_time_between": "2h",
               "length": {"lognormal": {"median": <pause>, "sigma": 1}}}},
    // Crashes are what the cluster has to notice.
    {"crash": {"nodes": "node", "mean_time_between": "7d", "down": <down>}}
  ],
<detectors>
  // The grid: <grid>.
  "sweep": {
<axes>
  },

  // What you want: how soon 99 % of crashes are noticed, and how rarely a
  // healthy node is taken for dead.
  "targets": ["detection_time p99 <= <within>",
              "false_alarms <= 1 per node-month"],
)";

constexpr std::string_view kByDetectors = "timeout", kWaitOfPull = "/watch/pull/timeout";
constexpr std::int64_t kFewestMembers = 3, kMostMembers = 1000;
constexpr std::int64_t kRaftBeats = 5;  // etcd refuses an election timeout of fewer heartbeats
constexpr std::size_t kWaitsOfWay = 5;

/// A protocol as `init` writes it.
struct WayForm {
  std::string_view name;
  std::string_view comment;
  std::string_view keys;  ///< With the blanks "<period>" and "<wait>", and a break for long lines.
  std::string_view period_axis, wait_axis;
  std::int64_t periods_in_wait;  ///< By default.
  std::int64_t nodes;            ///< By default.
};

constexpr std::array kWayForms{
    WayForm{"push", "Every node sends heartbeats to the monitor.",
            R"("from": "node", "to": "monitor", "interval": <period>)", "interval", kByDetectors, 3,
            10},
    WayForm{"pull", "The monitor pings every node, and marks it dead after five failures.",
            "\"from\": \"monitor\", \"to\": \"node\", \"interval\": <period>,\n"
            R"("timeout": <wait>, "fall": 5, "rise": 1)",
            "interval", kWaitOfPull, 3, 10},
    WayForm{"all_to_all", "Every node sends heartbeats to all others.",
            "\"members\": \"node\", \"interval\": <period>,\n"
            R"("jitter": {"ratio": 0.1})",
            "interval", kByDetectors, 3, 5},
    WayForm{"ring", "Every node sends heartbeats to the next two in a ring.",
            "\"members\": \"node\", \"interval\": <period>,\n"
            R"("successors": 2, "jitter": {"ratio": 0.1})",
            "interval", kByDetectors, 3, 10},
    WayForm{"gossip", "As in Cassandra, nodes pass on the heartbeats of all others.",
            "\"members\": \"node\", \"interval\": <period>,\n"
            R"("style": "cassandra", "fan_out": 1)",
            "interval", kByDetectors, 10, 6},
    WayForm{"swim", "Nodes probe each other. A suspect has some time to contradict.",
            "\"members\": \"node\", \"period\": <period>,\n"
            R"("suspicion": <wait>, "indirect": 3)",
            "period", "suspicion", 5, 10},
    WayForm{"raft", "As in etcd, nodes elect a new leader when the old one falls silent.",
            "\"members\": \"node\", \"heartbeat_interval\": <period>,\n"
            R"("election_timeout": <wait>, "product": "etcd")",
            "heartbeat_interval", "election_timeout", 10, 5}};

/// A protocol with the user's times.
struct StartedWay {
  const WayForm* form = nullptr;
  Duration period{}, wait{};
  Duration patient{};  ///< This wait meets the target for false alarms, with headroom.

  [[nodiscard]] bool is(std::string_view name) const { return form->name == name; }
  [[nodiscard]] Times periods() const { return {period, round_near(period * 2)}; }
  /// Each wait of a team needs a run of its own.
  [[nodiscard]] bool is_team() const { return is("swim") || is("raft"); }
};
using StartedWays = std::vector<StartedWay>;

StartedWays ways_named(const std::string& watch) {
  std::vector<std::string> known;
  known.reserve(kWayForms.size());
  for (const WayForm& form : kWayForms) known.emplace_back(form.name);
  const auto refuse = [&](const std::string& name, const std::string& why) {
    fail(kUsage, "--watch " + watch + ": \"" + name + "\" " + why);
  };
  StartedWays out;
  for (std::size_t first = 0, last = 0; first <= watch.size(); first = last + 1) {
    last = std::min(watch.find(',', first), watch.size());
    const std::string name = watch.substr(first, last - first);
    const auto form = std::ranges::find(kWayForms, name, &WayForm::name);
    if (name == "ping") refuse(name, "is called \"pull\" here");
    if (form == kWayForms.end())
      refuse(name, "is no protocol that init writes; expected one of " + joined(known, ", "));
    if (std::ranges::count(out, &*form, &StartedWay::form) > 0)
      refuse(name, "is given twice; expected each protocol once");
    out.push_back({&*form});
  }
  return out;
}

void set_times(StartedWays& ways, const Starter& starter) {
  std::int64_t periods_in_wait = 1;
  for (const StartedWay& way : ways)
    periods_in_wait = std::max(periods_in_wait, way.form->periods_in_wait);
  for (StartedWay& way : ways) {
    way.period = way.is("raft") ? milliseconds(100) : seconds(1);
    if (starter.timeout)
      way.period = std::clamp(round_near(*starter.timeout / periods_in_wait), kShortestInterval,
                              kLongestInterval);
    way.period = starter.interval.value_or(way.period);
    way.wait = starter.timeout.value_or(way.period * way.form->periods_in_wait);
    if (way.is("raft") && way.wait < way.period * kRaftBeats)
      fail(kUsage, "--timeout " + format_duration(way.wait) +
                       " is too short for raft; expected at least five heartbeats, which is " +
                       format_duration(way.period * kRaftBeats));
  }
}

// The periods in which news reaches all members.
std::int64_t rounds_among(std::int64_t nodes) {
  return static_cast<std::int64_t>(std::bit_width(static_cast<std::uint64_t>(nodes)));
}

// With headroom, a node has 540 pauses a month, and half a pause a month lasts over 7 s. A monitor
// that pauses suspects those that it watches, so the pauses of several nodes count for each.
Duration patient_wait(const StartedWay& way, std::int64_t nodes, std::int64_t calmer, bool tcp) {
  constexpr double kLongPause = 7e9;
  constexpr std::int64_t kLostInARow = 7;
  const bool all_watch = way.is("all_to_all") || way.is("gossip");
  const auto pausing = static_cast<double>(all_watch ? nodes : way.is("ring") ? 3 : 1);
  const Duration pause{std::llround(kLongPause * std::sqrt(std::sqrt(pausing))) / calmer};
  const std::int64_t spread = way.is("gossip") || way.is("swim") ? rounds_among(nodes) : 0;
  return round_above(
      std::max({pause + way.period * (spread + 1), way.period * (spread + kLostInARow),
                tcp ? kSeveralResends : Duration{}}));
}

// About how long 99 % of detections take at most. An election may need a second round.
Duration slowest_detection(const StartedWay& way, std::int64_t nodes) {
  const Duration wait = std::max(way.wait, way.patient);
  if (way.is("raft")) return wait * 4;
  if (way.is("swim")) return wait + way.period * (rounds_among(nodes) + 7);
  if (way.is("gossip")) return wait + way.period * (rounds_among(nodes) + 2);
  return wait + way.period * (way.is("pull") ? 6 : 1);
}

// The protocols that the detectors judge share their timeouts.
Times waits_of(const StartedWays& ways, const StartedWay& own) {
  Times kept{own.wait};
  Duration patient = own.patient;
  for (const StartedWay& way : ways) {
    if (way.form->wait_axis == own.form->wait_axis) patient = std::max(patient, way.patient);
  }
  if (patient != own.wait) kept.push_back(patient);
  const Duration least = own.is("raft") ? own.period * kRaftBeats : own.period * 2;
  return axis_between(std::max(least, std::min(own.wait, patient) * 2 / 5),
                      std::max(patient, own.wait * 2), kept, kWaitsOfWay);
}

// The messages of a second in all runs of one period of 1 s, weighed by what they cost.
std::int64_t load_of(const StartedWay& way, std::int64_t nodes) {
  constexpr std::int64_t kInTeam = 8;
  if (way.is_team()) return nodes * kInTeam * static_cast<std::int64_t>(kWaitsOfWay);
  if (way.is("gossip")) return nodes * nodes * 4;
  return way.is("all_to_all") ? nodes * nodes : nodes * (way.is("pull") ? kInTeam : 2);
}

std::string as_lines(const std::vector<std::string>& members) {
  std::string out;
  for (const std::string& member : members) out += (out.empty() ? "" : ",\n") + member;
  return out;
}

std::string entry_of(const StartedWay& way, const std::string& before) {
  const std::string start = before + "{\"" + std::string(way.form->name) + "\": {";
  std::string keys(way.form->keys);
  for (const auto& [blank, value] : Blanks{{"<period>", json_time(way.period)},
                                           {"<wait>", json_time(way.wait)},
                                           {"\n", "\n" + std::string(start.size(), ' ')}}) {
    if (const std::size_t at = keys.find(blank); at != std::string::npos)
      keys.replace(at, blank.size(), value);
  }
  return start + keys + "}}";
}

std::string watch_lines(const StartedWays& ways) {
  const auto comment = [](const StartedWay& way) {
    return "  // " + std::string(way.form->comment) + "\n";
  };
  if (ways.size() == 1)
    return comment(ways.front()) + entry_of(ways.front(), "  \"watch\": ") + ",";
  std::vector<std::string> entries;
  entries.reserve(ways.size());
  for (const StartedWay& way : ways) entries.push_back("  " + comment(way) + entry_of(way, "    "));
  return "  \"watch\": [\n" + as_lines(entries) + "\n  ],";
}

bool has_way(const StartedWays& ways, std::string_view name) {
  return std::ranges::any_of(ways, [&](const StartedWay& way) { return way.is(name); });
}

// The first protocol that the detectors judge, or null.
const StartedWay* judged_way(const StartedWays& ways) {
  const auto found = std::ranges::find_if(
      ways, [](const StartedWay& way) { return way.form->wait_axis == kByDetectors; });
  return found == ways.end() ? nullptr : &*found;
}

std::string detector_lines(const StartedWays& ways) {
  const StartedWay* const judged = judged_way(ways);
  if (judged == nullptr) return {};
  const std::string timeout = R"({"fixed_timeout": {"timeout": )" + json_time(judged->wait) + "}}";
  if (!has_way(ways, "gossip")) return "\n  \"detectors\": [" + timeout + "],\n";
  return "\n  // Both detectors judge the same heartbeats. Phi adapts to the gaps it sees.\n"
         "  \"detectors\": [\n    " +
         timeout + ",\n    " + R"({"phi_exponential": {"threshold": 8, "window": 100}})" +
         "\n  ],\n";
}

std::string grid_lines(const StartedWays& ways) {
  std::vector<std::string> names, lines, where;
  const auto add = [&](std::string_view axis, const Times& times) {
    const std::string name(axis);
    if (std::ranges::contains(names, name)) return;
    names.push_back(name);
    lines.push_back(axis_lines(name, times, "]"));
  };
  for (const StartedWay& way : ways) {
    add(way.form->period_axis, way.periods());
    add(way.form->wait_axis, waits_of(ways, way));
  }
  if (const StartedWay* const judged = judged_way(ways)) {
    where.emplace_back("timeout > interval");
    if (has_way(ways, "gossip"))
      lines.push_back("    \"threshold\": [" +
                      thresholds_beside(waits_of(ways, *judged), judged->period) + "]");
  }
  if (has_way(ways, "raft"))
    where.push_back("election_timeout >= " + std::to_string(kRaftBeats) + " * heartbeat_interval");
  if (!where.empty()) lines.push_back(R"(    "where": ")" + joined(where, " and ") + "\"");
  return as_lines(lines);
}

Started start_cluster(StartedWays ways, const Starter& starter) {
  const std::int64_t nodes = starter.nodes;
  if (nodes < kFewestMembers || nodes > kMostMembers)
    fail(kUsage, "--nodes " + std::to_string(nodes) + " is too " +
                     (nodes < kFewestMembers ? "few" : "many") +
                     " for this --watch; expected a number from " + std::to_string(kFewestMembers) +
                     " to " + std::to_string(kMostMembers));
  set_times(ways, starter);
  Duration pace{};
  for (const StartedWay& way : ways)
    pace = std::max({pace, way.period, way.wait / way.form->periods_in_wait});
  const std::int64_t calmer = calmer_at(pace, kUsualBeat);
  const bool tcp = starter.tcp.value_or(ways.size() == 1 && ways.front().is("raft"));
  for (StartedWay& way : ways) way.patient = patient_wait(way, nodes, calmer, tcp);
  Duration within{}, longest{}, length = Duration::max();
  for (const StartedWay& way : ways) {
    const Duration wait = waits_of(ways, way).back();
    within = std::max(within, round_above(slowest_detection(way, nodes)));
    longest = std::max(longest, wait);
    length = std::min(length, run_length(way.periods(), load_of(way, nodes), wait));
  }
  const bool has_monitor = has_way(ways, "push") || has_way(ways, "pull");
  const Blanks blanks{{"<nodes>", std::to_string(nodes) + (has_monitor ? R"(, "monitor": 1)" : "")},
                      {"<watch>", watch_lines(ways)},
                      {"<transport>", tcp ? R"("tcp")" : R"("udp")"},
                      {"<delay>", json_time(milliseconds(20) / calmer)},
                      {"<pause>", json_time(milliseconds(200) / calmer)},
                      {"<down>", time_down(longest)},
                      {"<detectors>", detector_lines(ways)},
                      {"<grid>", ways.size() == 1 ? "every period with every wait"
                                                  : "each protocol takes the axes of its own keys"},
                      {"<axes>", grid_lines(ways)},
                      {"<within>", format_duration(within)},
                      {"<duration>", json_time(length)}};
  return {starter_text(kClusterText, calmer, blanks), remark_on_calm(calmer), !starter.tcp && !tcp};
}

}  // namespace

Started start_with(const std::string& watch, Starter starter, std::optional<std::int64_t> nodes) {
  const StartedWays ways = ways_named(watch);
  starter.ping = watch == "pull";
  if (starter.ping || watch == "push") {
    starter.nodes = nodes.value_or(starter.nodes);
    return {starter_scenario(starter), remark_on_starter(starter), !starter.ping && !starter.tcp};
  }
  for (const StartedWay& way : ways) starter.nodes = std::min(starter.nodes, way.form->nodes);
  starter.nodes = nodes.value_or(starter.nodes);
  // Only a detector's timeout has to outlast the time between two heartbeats.
  starter.ping = judged_way(ways) == nullptr;
  require_sense(starter);
  return start_cluster(ways, starter);
}

}  // namespace flatline::init
