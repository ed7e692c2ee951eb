#pragma once
// What goes wrong. Every kind of fault has the same keys for its timing.

#include "flatline/world/faults.hpp"
#include "scenario/shapes_laws.hpp"

namespace flatline {

template <>
inline constexpr auto kShape<world::Diurnal> = shape<world::Diurnal>(
    {"diurnal", "A rate that follows the hour: `diurnal`",
     "The rate is 1 + amplitude cos(2 pi (t - peak) / period) times its mean.",
     R"("diurnal": {"peak": "14h", "amplitude": 0.8})"},
    field("period", &world::Diurnal::period, "Time from one peak to the next.", key::above(0)),
    field("peak", &world::Diurnal::peak,
          "When the rate is highest, counted from the end of the warm-up."),
    field("amplitude", &world::Diurnal::amplitude,
          "How far the rate deviates from its mean, as a share of it.", key::ratio, key::required));

template <>
inline constexpr auto kShape<world::Bursty> = shape<world::Bursty>(
    {"bursty", "A rate in calm and busy times: `bursty`",
     "Calm and busy times alternate; the mean of the rate over both is that of "
     "`mean_time_between`.",
     R"("bursty": {"calm_mean": "1h", "busy_mean": "5m", "factor": 20})"},
    field("calm_mean", &world::Bursty::calm_mean, "Mean length of a calm time (exponential).",
          key::required, key::above(0)),
    field("busy_mean", &world::Bursty::busy_mean, "Mean length of a busy time (exponential).",
          key::required, key::above(0)),
    field("factor", &world::Bursty::factor, "The rate in busy times divided by that in calm times.",
          key::required, key::from(1, 1e6)));

}  // namespace flatline

namespace flatline::scenario {

// Of each of these groups an entry has exactly one key.
inline constexpr int kWhom = 1;
inline constexpr int kTimes = 2;
inline constexpr int kWays = 3;

inline constexpr std::tuple kStruckRows{
    row("node", Takes::node,
        "The one node that is affected. With `at`, \"leader\" is the member that leads then.",
        key::one_of(kWhom)),
    row("nodes", Takes::nodes, "The nodes that are affected, each by itself.", key::one_of(kWhom)),
    row("places", Takes::nodes, "The places that are affected, each as a whole.",
        key::one_of(kWhom))};

inline constexpr std::tuple kTimingRows{
    row("at", Takes::duration, "When it happens, counted from the end of the warm-up.",
        key::one_of(kTimes)),
    row("every", Takes::duration, "The time from one beginning to the next, if the fault repeats.",
        key::above(0)),
    row("times", Takes::count,
        "The total number of times that it happens; absent: until the end of the run.",
        key::from(1)),
    row("mean_time_between", Takes::duration,
        "Mean time from the end of one to the beginning of the next (exponential).",
        key::one_of(kTimes), key::above(0)),
    row("time_between", Takes::law, "Distribution of the time from one end to the next beginning.",
        key::one_of(kTimes), key::above(0)),
    row("diurnal", Takes::object,
        "A rate that depends on the hour, with mean_time_between as its mean.", key::of("diurnal")),
    row("bursty", Takes::object,
        "A rate that changes between calm and busy times, with mean_time_between as its mean.",
        key::of("bursty"))};

inline constexpr std::tuple kWayRows{
    row("from", Takes::nodes, "The senders.", key::required),
    row("to", Takes::nodes, "The receivers.", key::required),
    row("both_ways", Takes::boolean, "Whether the opposite direction is affected as well.",
        key::if_absent("false"))};

inline constexpr KeyInfo kLength = row("length", Takes::law, "How long it lasts.", key::required);

inline constexpr KeyInfo kOnWake =
    row("on_wake", Takes::word,
        "What happens to the heartbeats that were due. send: the last one is sent at once, then "
        "the old grid continues; skip: none is sent; burst: all are sent.",
        key::words({{"send", world::OnWake::send},
                    {"skip", world::OnWake::skip},
                    {"burst", world::OnWake::burst}}),
        key::if_absent("\"send\""));
inline constexpr KeyInfo kDirection = row("direction", Takes::word, "Which messages are lost.",
                                          key::words({{"both", world::Direction::both},
                                                      {"a_to_b", world::Direction::a_to_b},
                                                      {"b_to_a", world::Direction::b_to_a}}),
                                          key::if_absent("\"both\""));

inline constexpr KeyInfo kNotice =
    row("notice", Takes::word,
        "What other nodes learn of the crash. none: silence, as when a host or its network dies; "
        "closed: the process dies and its host lives, so connections close and checks are refused "
        "at once. That shortens crash_detection_time_mean_s. The other detection times, and so a "
        "time limit, are always those of a silent crash.",
        key::words({{"none", false}, {"closed", true}}), key::if_absent("\"none\""));

inline constexpr auto kCrash = shape<ByHand>(
    {"crash", "A crash: `crash`",
     "Nodes stop and may restart later. A node cannot crash at a set time if it is already down "
     "then. A repeated crash must be over before the next one. With `stagger` the nodes restart "
     "one after the other, or place by place.",
     R"("crash": {"node": "worker/3", "at": "12h", "recover_after": "10m"})"},
    kStruckRows, kTimingRows,
    row("recover_after", Takes::duration, "How long the node stays down; absent: for good.",
        key::above(0)),
    row("stagger", Takes::duration,
        "Each next node, or place, crashes this much later: a rolling restart.", key::above(0)),
    row("down", Takes::law, "How long a random crash keeps the node down; absent: 10 minutes."),
    row("slow_start", Takes::law,
        "For how long after each recovery the node neither sends nor receives; a duration for a "
        "crash at a set time."),
    row("timing_only", Takes::boolean,
        "Whether this random crash never happens in a run, and only tells the crash experiments of "
        "a team which members to crash.",
        key::if_absent("false")),
    kNotice);

inline constexpr auto kStall = shape<ByHand>(
    {"stall", "A stall: `stall`",
     "Nodes pause: they neither send nor receive, then continue. Messages that arrive in the "
     "meantime wait; `on_monitor_wake` of the protocol decides whether they are read before the timers "
     "run. With `places` a whole host stalls, with all its processes at once and for equally long. "
     "You may write `pause` for `stall`.",
     R"("stall": {"nodes": "worker", "mean_time_between": "1h", "length": "200ms"})"},
    kStruckRows, kTimingRows, kLength, kOnWake);

inline constexpr auto kPartition = shape<ByHand>(
    {"partition", "A partition: `partition`",
     "Messages between two sides are lost. All nodes of `a` are cut off together, at the same "
     "moments. With `\"each\": true` every node of `a` loses its link by itself, like a phone in a "
     "tunnel. Messages already on their way when the partition starts still arrive. A flapping "
     "link is a partition that repeats.",
     R"("partition": {"a": "worker", "b": "monitor", "at": "1d", "length": "30s"})"},
    row("a", Takes::nodes, "One side. With `at`, \"leader\" is the member that leads then.",
        key::required),
    row("b", Takes::nodes, "The other side; no node is on both. \"others\" is all other nodes.",
        key::required),
    row("each", Takes::boolean,
        "Whether every node of a is cut off from b by itself, at random times of its own; not with "
        "at. \"others\" as b are then all but that node.",
        key::if_absent("false")),
    kTimingRows, kLength, kDirection);

inline constexpr auto kHoldUp = shape<world::HoldUp>(
    {"hold_up", "A hold-up: `hold_up`",
     "Messages from one side to the other wait on the way, and leave at the end of the hold-up. "
     "This happens with a bloated buffer, a switch that learns its routes again, or a network card "
     "that resets: nothing is lost, but nothing arrives until it is over. A message sent meanwhile "
     "leaves at the end and then takes its own delay. Loss and partitions are those of the moment "
     "at which the message was sent. Overlapping hold-ups count as one. Messages that were held up "
     "together leave together, so a later one may arrive first; with `order: fifo` or `transport: "
     "tcp` they arrive in order.",
     R"("hold_up": {"from": "worker", "to": "monitor", "mean_time_between": "10m", "length": "1s"})"},
    kWayRows, kTimingRows, kLength);

inline constexpr auto kRouteChange = shape<world::RouteChange>(
    {"route_change", "A change of route: `route_change`",
     "Messages from one side to the other take longer. The delay increases by a fixed amount while "
     "the change lasts. Links keep or lose the order of messages as usual.",
     R"("route_change": {"from": "worker", "to": "monitor", "at": "1d", "length": "1h", "extra": "60ms"})"},
    kWayRows, kTimingRows, kLength,
    field("extra", &world::RouteChange::extra,
          "How much longer each message takes, drawn once for each change.", key::required));

inline constexpr auto kOverload = shape<world::Overload>(
    {"overload", "An overload: `overload`",
     "Nodes fall behind: what they send and receive is late, and becomes later every second. The "
     "lateness grows by `growth` for every second of overload; afterwards the node catches up.",
     R"("overload": {"nodes": "worker", "mean_time_between": "1d", "length": "1m", "growth": 0.2})"},
    kStruckRows, kTimingRows, kLength,
    field("growth", &world::Overload::growth,
          "Seconds by which the node falls behind in each second of overload.",
          key::above(0, 1000)),
    field("drain", &world::Overload::drain,
          "Seconds by which it catches up in each second afterwards, below 1.", key::above(0, 1)),
    Rule<world::Overload>{[](const world::Overload& overload) -> std::optional<Flaw> {
      if (overload.drain < 1) return std::nullopt;
      return Flaw{"drain", "is too large", "a number below 1: what was sent first is done first"};
    }});

inline constexpr auto kGrayFailure = shape<world::GrayFailure>(
    {"gray_failure", "A gray failure: `gray_failure`",
     "The service of nodes is dead while their heartbeats continue. A detector of heartbeats never "
     "detects it: the results count these failures as missed.",
     R"("gray_failure": {"node": "worker/3", "at": "1d", "length": "10m"})"},
    kStruckRows, kTimingRows, kLength);

inline constexpr auto kClockStep = shape<ByHand>(
    {"clock_step", "A step of the clock: `clock_step`",
     "Wall clocks are set forward or back. Detectors with `\"clock\": \"wall\"` read their "
     "monitor's wall clock, so a sender's step has no effect; timers and all other detectors use "
     "the monotonic clock, which does not jump.",
     R"("clock_step": {"nodes": "monitor", "at": "1d", "back": "1s"})"},
    kStruckRows, kTimingRows,
    row("forward", Takes::duration, "How far the clock is set forward.", key::one_of(kWays),
        key::above(0)),
    row("back", Takes::duration, "How far it is set back.", key::one_of(kWays), key::above(0)));

inline constexpr std::tuple kFaults{kCrash,       kStall,    kPartition,   kHoldUp,
                                    kRouteChange, kOverload, kGrayFailure, kClockStep};

inline constexpr auto kFault = shape<ByHand>(
    {"fault", "A fault: an entry of `faults`",
     "A fault comes either at a set time (`at`), once or repeatedly (`every`, `times`), or at "
     "random. Random faults come after exponentially distributed times (`mean_time_between`), "
     "whose rate may depend on the hour (`diurnal`) or on calm and busy times (`bursty`), or after "
     "times of any distribution (`time_between`). These times run from the end of one fault to the "
     "beginning of the next. Nodes are affected each by itself, at its own random times. `places` "
     "are affected as a whole: all nodes of a place at the same moments. So are the two sides of a "
     "hold-up, of a change of route, and of a partition without `each`. Adding another fault to "
     "the list does not change the times of the random ones."},
    std::apply([](const auto&... each) { return std::tuple{kind(each, "")...}; }, kFaults));

}  // namespace flatline::scenario
