#pragma once
// The whole file: nodes, places, zones, clocks, who watches whom, detectors and the sweep.

#include "scenario/axis.hpp"
#include "scenario/shapes_faults.hpp"
#include "scenario/shapes_links.hpp"

namespace flatline {

template <>
inline constexpr Takes kTakes<scenario::Target> = Takes::texts;

template <>
inline constexpr auto kShape<scenario::Evidence> = shape<scenario::Evidence>(
    {"evidence", "What is known: `evidence`",
     "The record of a real network behind the scenario. `flatline fit` writes this entry. Anything "
     "that the record cannot show is marked as assumed, such as rates rarer than "
     "`rarest_per_hour`. Intervals also include the uncertainty of the record, however long the "
     "simulation is. If slow heartbeats come together, a record is worth less than its length.",
     R"("evidence": {"record": "33m20s", "heartbeats": 20000})"},
    field("record", &scenario::Evidence::record,
          "How long one pair was watched; for several pairs recorded at once, the sum.",
          key::required, key::above(0)),
    field("worth", &scenario::Evidence::worth,
          "How long a record of independent heartbeats would be that is worth as much; absent: the "
          "record's length.",
          key::optional, key::above(0)),
    field("heartbeats", &scenario::Evidence::heartbeats, "How many heartbeats the record holds.",
          key::optional, key::from(1)),
    field("rarest_per_hour", &scenario::Evidence::rarest_per_hour,
          "The rarest rate that the record can show; absent: the rate that it rules out because it "
          "contains no such event, ln 40 / record.",
          key::optional, key::above(0)),
    field("longest_silence", &scenario::Evidence::longest_silence,
          "The longest time between two heartbeats of the record. Where the record can prove no "
          "setting, a sweep without a time limit takes the shortest wait that outlasts it.",
          key::above(0)),
    field("doubt", &scenario::Evidence::doubt,
          "Why the record, as it was read, may hide failures. No limit on false alarms is met "
          "until you remove this key.",
          key::optional),
    field("recording", &scenario::Evidence::recording,
          "The path of the recording. It is not read, but an answer that proposes `flatline tune` "
          "names it.",
          key::optional));

template <>
inline constexpr auto kShape<scenario::Costs> = shape<scenario::Costs>(
    {"costs", "Costs: `costs`",
     "With costs, a sweep chooses the setting that loses the least time to false alarms and "
     "undetected crashes. `--false-alarm-costs` and `--crashes` replace these keys.",
     R"("costs": {"false_alarm": "15m", "per": "cluster"})"},
    field("false_alarm", &scenario::Costs::false_alarm, "The time that one false alarm wastes.",
          key::required),
    field("per", &scenario::Costs::is_of_cluster,
          "node: a false alarm or an undetected crash stops only its node; cluster: it stops all.",
          key::words({{"node", false}, {"cluster", true}})),
    field("crashes_per_month", &scenario::Costs::crashes_per_month,
          "How often one node crashes; absent: as the recurring crashes among the faults.",
          key::above(0)));

template <>
inline constexpr auto kShape<scenario::ZoneSource> = shape<scenario::ZoneSource>(
    {"zones", "Zones: `zones`",
     "A message between two nodes in zones takes half of the round trip between these zones, plus "
     "`jitter`. This applies to every pair for which no entry of `links` sets a delay; all other "
     "pairs use `link.delay`. Row i and column i belong to zone i. In a file, numbers are "
     "separated by tabs, commas or blanks, and lines that begin with # are skipped. The diagonal "
     "is the round trip within a zone. A field that is empty, `-`, `nan` or negative was not "
     "measured: then the round trip of the opposite direction is used. If that is missing, too, "
     "the pair uses `link.delay`, which must be set. A node can only be in one zone; a node in no "
     "zone has the delay of its links. With `\"names\": \"rack\"` every rack is a zone.",
     R"("zones": {"round_trips": [[1, 80], [80, 1]], "names": ["eu", "us"]})"},
    row("round_trips", Takes::matrix,
        "A square matrix of round trips: a list of rows of numbers, durations or null (not "
        "measured), or a file, relative to the scenario's folder.",
        key::required),
    field("unit", &scenario::ZoneSource::unit, "Unit of the numbers in the matrix.",
          key::words({{"ns", 0}, {"us", 0}, {"ms", 0}, {"s", 0}})),
    row("names", Takes::nodes,
        "The nodes of each zone, as places or groups, in the order of the rows.", key::one_of(1)),
    row("of", Takes::nodes, "One zone for each of these nodes, in order, instead of names.",
        key::one_of(1)),
    row("jitter", Takes::law,
        "Added to half of the round trip, drawn for each message; absent: nothing."));

template <>
inline constexpr auto kShape<world::ClockRule> = shape<world::ClockRule>(
    {"clock_rule", "A clock: an entry of `clocks`",
     "Without an entry, a node's clock is right. Each key is looked up by itself, in the last "
     "entry that names the node and has the key. The node uses this clock for everything: its "
     "heartbeats, its timers, and the send times in its messages.",
     R"("clocks": [{"nodes": "worker", "drift_ppm": -20, "drift_spread_ppm": 10}])"},
    field("nodes", &world::ClockRule::nodes, "The nodes whose clocks are described.",
          key::required),
    field("drift_ppm", &world::ClockRule::drift_ppm,
          "How much too fast the clock runs, in millionths; negative: too slow.",
          key::from(-1e5, 1e5)),
    field("drift_spread_ppm", &world::ClockRule::drift_spread_ppm,
          "Standard deviation of a normally distributed error of the rate, drawn for each node.",
          key::from(0, 1e5)),
    field("wander_ppm", &world::ClockRule::wander_ppm,
          "The rate wanders as a random walk: standard deviation of its change in an hour.",
          key::from(0, 1e5)),
    field(
        "granularity", &world::ClockRule::granularity,
        "Timers fire only at whole multiples of this on the clock, never early; 0s: at any time."));

template <>
inline constexpr auto kShape<world::Reconnect> = shape<world::Reconnect>(
    {"reconnect", "New connections after a pause: `reconnect`",
     "A node that stalls for long loses its connections. When it wakes, it neither sends nor "
     "receives until it has connected again. Clients of ZooKeeper and members of Galera do that.",
     R"("reconnect": {"after": "3s", "takes": {"uniform": ["100ms", "1100ms"]}})"},
    field("after", &world::Reconnect::after, "Stalls up to this length keep the connections.",
          key::required),
    field("takes", &world::Reconnect::takes, "How long the node needs to connect again.",
          key::required));

template <>
inline constexpr auto kShape<detect::PauseGuard> = shape<detect::PauseGuard>(
    {"guard", "A guard against its own pauses: `guard`",
     "A monitor that was held up must not mistake its own pause for the silence of others. If two "
     "of its checks are further apart than `pause`, a monitor with a guard suspects no node for "
     "the time of `hold`. It reports what is due then at the first check after that. A check is "
     "one of `check_every`; without that key the monitor checks all the time, and only its own "
     "stalls count as pauses. Examples are Cassandra's local pause, and TILT in Redis Sentinel. "
     "The detector `cassandra` has its own guard, `max_local_pause`, which works together with "
     "`check_every`.",
     R"("guard": {"pause": "5s", "hold": "30s"})"},
    field("pause", &detect::PauseGuard::pause,
          "Time between two checks above which the monitor counts as held up.", key::required,
          key::above(0), key::setting),
    field("hold", &detect::PauseGuard::hold,
          "For how long after the late check it suspects no node; absent: as long as pause.",
          key::optional, key::above(0), key::setting));

template <>
inline constexpr auto kShape<scenario::DetectorEntry> = shape<scenario::DetectorEntry>(
    {"detector", "A detector: an entry of `detectors`",
     "Each entry has exactly one detector, named by its key, and may have a label, a second state "
     "and a checking interval. A detector from your own library is named in the same way "
     "([PLUGINS.md](PLUGINS.md)).",
     R"("detectors": [{"fixed_timeout": {"timeout": "3s"}, "label": "3x", "dead_after": "30s"}])"},
    field("label", &scenario::DetectorEntry::label,
          "The name used in rows and settings; absent: the detector's name.", key::optional),
    field("dead_after", &scenario::DetectorEntry::dead_after,
          "Adds rows for the state dead, which follows this long after the suspicion.",
          key::above(0), key::setting),
    field("trust_after", &scenario::DetectorEntry::trust_after,
          "The node is trusted again at this heartbeat in a row, not at the first.",
          key::from(1, 1e6), key::setting),
    field("check_every", &scenario::DetectorEntry::check_every,
          "Time between two checks of the monitor; absent: it reacts immediately.", key::above(0),
          key::setting),
    field("clock", &scenario::DetectorEntry::wall_clock,
          "Which of the monitor's clocks the detector reads; only the wall clock is set by "
          "clock_step.",
          key::words({{"monotonic", false}, {"wall", true}}), key::setting),
    field("guard", &scenario::DetectorEntry::guard,
          "How the monitor guards against its own pauses; absent: it does not.", key::setting));

}  // namespace flatline

namespace flatline::scenario {

inline constexpr auto kNodeGroup = shape<ByHand>(
    {"node_group", "A group of nodes: `nodes.NAME`",
     "Instead of the object, you can write only the number: `\"worker\": 3`.",
     R"("nodes": {"worker": {"count": 100}, "monitor": 1})"},
    row("count", Takes::count, "Number of members; they are called group/0, group/1 and so on.",
        key::required, key::from(1, kMostNodes)));

inline constexpr auto kPlace = shape<ByHand>(
    {"place", "A place: `places.NAME`",
     "A place is a named set of nodes: the nodes of a host, a rack, a region. Its value is a node, "
     "a group or a list of them. Or an object distributes nodes over several places: in the "
     "example, the places are rack/0, rack/1 and so on, with five workers each, and rack means the "
     "nodes of all of them. Places can be used wherever nodes are named, and a node may be in "
     "several places. A place cannot have the name of a group, and cannot contain another place.",
     R"("places": {"eu": ["worker/0", "worker/1"], "rack": {"of": "worker", "size": 5}})"},
    row("of", Takes::nodes, "The nodes to distribute, in their order.", key::required),
    row("size", Takes::count, "The number of nodes in each place; the last one may have fewer.",
        key::required, key::from(1, kMostNodes)));

inline constexpr auto kAxis = shape<ByHand>(
    {"axis", "A range: an object behind the name of an axis",
     "An axis is a list of values or a range.",
     R"("sweep": {"timeout": {"from": "1s", "to": "10s", "points": 7, "scale": "log"}})"},
    row("from", Takes::scalar, "The first value.", key::required),
    row("to", Takes::scalar, "The last value, if the steps reach it.", key::required),
    row("step", Takes::scalar, "Difference between two values.", key::one_of(1)),
    row("points", Takes::count, "Number of values, both ends included, instead of step.",
        key::one_of(1), key::from(2, kMostAxisValues)),
    row("scale", Takes::word,
        "How points are spaced; on a log scale they have 4 significant digits.",
        key::words({{"linear", false}, {"log", true}}), key::if_absent("\"linear\"")));

inline constexpr auto kSweep = shape<ByHand>(
    {"sweep", "The sweep: `sweep`",
     "Every other key of `sweep` is the name of an axis, a setting by name. Its value is a list of "
     "values or a range. An axis multiplies only the detectors and the protocols "
     "that have its key. An axis has at "
     "most 1 000 000 values, a sweep at most 10 000 000 combinations. A report recommends only "
     "settings that an operator can change: detectors and their parameters, the transport, and the "
     "protocol's keys except who is watched. Every other axis (delay, loss, faults, the number of "
     "nodes) is a condition: settings are only compared with each other under the same conditions.",
     R"("sweep": {"3x.timeout": ["3s", "5s"], "interval": ["1s", "2s"], "where": "3x.timeout >= 2 * interval"})"},
    row("where", Takes::text,
        "A condition on the axes; combinations that do not meet it are left out. A key without "
        "an axis stands for its value.",
        key::if_absent("\"\"")));

inline std::optional<Flaw> nameless(const Scenario& scenario) {
  if (!scenario.name.empty()) return std::nullopt;
  return Flaw{"name", "the name is empty", "a text that names the scenario"};
}

inline std::optional<Flaw> bad_down_to(const Scenario& scenario) {
  if (!scenario.down_to || *scenario.down_to == kNoEstimate) return std::nullopt;
  const Result<double> rate = parse_down_to(*scenario.down_to);
  if (rate) return std::nullopt;
  return Flaw{"down_to", rate.problems().front().message, rate.problems().front().expected};
}

inline constexpr auto kScenario = shape<Scenario>(
    {"scenario", "The whole file", "Every object of the file has a section below."},
    row("$schema", Takes::text,
        "Tells an editor where the schema of this file is; flatline does not read it."),
    field("name", &Scenario::name,
          "The name of the scenario in results and reports; absent: the name of its file.",
          key::optional),
    Rule<Scenario>{nameless},
    field("why", &Scenario::why, "The question that the scenario answers."),
    field("expect", &Scenario::expect, "The answer that its author expects."),
    field("targets", &Scenario::targets,
          "The targets for a setting: how soon a crash is detected, and how rare false alarms are.",
          key::optional),
    field("headroom", &Scenario::headroom,
          "A factor such as 1.5: choose a setting that still meets the targets if all recurring "
          "faults and bursts of loss are so many times as frequent and as long. Absent: choose "
          "among all settings that meet them.",
          key::from(1.0, 10.0)),
    field("prefer", &Scenario::prefer,
          "Which of the settings that meet the targets is chosen. safe, or absent: the smallest "
          "change to the current setting, with room for error; fast: the one that detects crashes "
          "soonest; quiet: the one with the fewest false alarms; cheap: the one with the fewest "
          "messages.",
          key::words({{"safe", Preference::safe},
                      {"fast", Preference::fast},
                      {"quiet", Preference::quiet},
                      {"cheap", Preference::cheap}})),
    field("costs", &Scenario::costs,
          "What false alarms and crashes cost. They choose in place of `prefer`."),
    field("current", &Scenario::has_current,
          "first, or absent: the first detector, without the axes, is the setting that you run "
          "today; none: you run none of them.",
          key::words({{"first", true}, {"none", false}})),
    field("seed", &Scenario::seed,
          "Start of every random stream: the same seed gives the same results."),
    field("duration", &Scenario::duration,
          "Simulated and measured time of one replication, without the warm-up. Absent: as "
          "long as takes about a second to simulate.",
          key::optional, key::above(0)),
    field("warm_up", &Scenario::warm_up,
          "Time simulated before measurement starts; auto: 1.5 times as many of the longest "
          "intervals as the detectors keep samples, and ten election timeouts where one member "
          "leads.",
          key::or_auto),
    field("replications", &Scenario::replications,
          "The number of independent runs that are combined.", key::from(1, 10'000)),
    field("detection_times", &Scenario::times_all,
          "sample, or absent: long runs take detection times from two million heartbeats and from "
          "all faults and loss; all: from every heartbeat, which can take ten times as long.",
          key::words({{"sample", false}, {"all", true}})),
    field(
        "down_to", &Scenario::down_to,
        "A rate such as \"1/year\": run and sweep estimate the false alarms of every setting "
        "down to that rate, however short the duration is. With \"none\" they only count. "
        "Absent: 1/year, or as rare as a target needs, unless that takes long; run then estimates "
        "only for a limit on false alarms, or if its count meets too few phases."),
    Rule<Scenario>{bad_down_to},
    field("sample_nodes", &Scenario::sample_nodes,
          "For a fleet under push or pull: only so many of each group of watched nodes are "
          "simulated. Counts are those of the sample; rates and the figures of the cluster hold "
          "for all nodes. Absent: all nodes are simulated.",
          key::from(1, kMostNodes)),
    field("evidence", &Scenario::evidence,
          "The record of a real network behind the scenario: anything that it cannot show is "
          "marked as assumed."),
    row("nodes", Takes::groups,
        "Groups of nodes by name, each with its number of members. A number alone makes one group "
        "`node`.",
        key::required, key::of("node_group")),
    row("places", Takes::places,
        "Named sets of nodes: hosts, racks, regions. Usable wherever nodes are named.",
        key::of("place"), key::if_absent("{}")),
    row("zones", Takes::object,
        "Where nodes are, and how far from each other: delays from a matrix of round trips.",
        key::of("zones")),
    row("clocks", Takes::list,
        "The errors of the nodes' clocks. For each key, the last entry that names a node and has "
        "the key applies.",
        key::of("clock_rule"), key::if_absent("[]")),
    row("link", Takes::object,
        "The properties of every ordered pair of nodes, unless an entry of links changes them.",
        key::of("link"), key::if_absent("{}")),
    row("links", Takes::list,
        "Exceptions for some pairs. For each key, the last entry that fits and has the key "
        "applies.",
        key::of("link_rule"), key::if_absent("[]")),
    row("watch", Takes::object,
        "Who watches whom, and how. The entries of a list are one system if no node is watched by "
        "two of them, and else alternatives.",
        key::required, key::of("watch"), key::setting),
    row("faults", Takes::list, "What goes wrong: crashes, stalls, partitions and more.",
        key::of("fault"), key::if_absent("[]")),
    row("reconnect", Takes::object,
        "What a long stall does to the connections of a node; absent: nothing.",
        key::of("reconnect")),
    row("detectors", Takes::list,
        "The failure detectors, which all judge the same heartbeats. Absent: a fixed timeout and "
        "phi, "
        "unless the protocol judges by itself.",
        key::of("detector"), key::from(1), key::setting),
    row("sweep", Takes::axes,
        "Axes by name with their values; every combination is simulated. If the scenario lacks its "
        "duration, its detectors or a required wait, a sweep searches for the missing axes.",
        key::of("axis"), key::if_absent("{}")));

}  // namespace flatline::scenario
