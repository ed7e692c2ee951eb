#pragma once
// Links: delays, loss, queues and transports.

#include "base/text.hpp"
#include "flatline/scenario/scenario.hpp"
#include "scenario/reader.hpp"
#include "scenario/shapes_laws.hpp"

namespace flatline::scenario {

/// What several links may share has a name.
template <typename Shared>
std::optional<Flaw> misnamed(const Shared& it) {
  if (is_name(it.shared)) return std::nullopt;
  return Flaw{"shared", "is not a name", kNameExpected};
}

}  // namespace flatline::scenario

namespace flatline {

template <>
inline constexpr Takes kTakes<world::Loss> = Takes::loss;

template <>
inline constexpr auto kShape<world::Stretches> = shape<world::Stretches>(
    {"stretches", "Recorded delays in their order: `stretches`",
     "Use it together with `\"delay\": {\"empirical\": \"delays.csv\"}`. Without `stretches` each "
     "value is drawn by itself, so a slow time of the record is scattered over the run. With "
     "`stretches` the link follows the record from a random place, and from another place in the "
     "next stretch. Make a stretch several times as long as the slow times in the record. It "
     "cannot be combined with `correlation_time`. Stalls that came in clusters during the "
     "recording are kept apart from the delays, so that `explain causes` can name the right cause.",
     R"("stretches": {"length": "10s", "spacing": "100ms"})"},
    field("length", &world::Stretches::length,
          "How long the record is followed before it continues at another place.", key::required,
          key::above(0)),
    field("spacing", &world::Stretches::spacing, "Time between two recorded values.", key::required,
          key::above(0)),
    field("sender_stalls", &world::Stretches::sender_stalls,
          "`{\"empirical\": FILE}`: what stalls of the sender added to each recorded value, in the "
          "same order. It is added to `delay`; false alarms that it makes have the cause "
          "`sender_stall`."),
    field("monitor_stalls", &world::Stretches::monitor_stalls,
          "The same for stalls of the monitor."),
    Rule<world::Stretches>{[](const world::Stretches& it) -> std::optional<Flaw> {
      if (it.length.ns == 0 || it.spacing <= it.length) return std::nullopt;
      return Flaw{"spacing", "the recorded values lie further apart than a stretch is long",
                  "at most " + format_duration(it.length)};
    }});

template <>
inline constexpr auto kShape<world::Queue> = shape<world::Queue>(
    {"queue", "A bottleneck: `queue`",
     "Messages and other traffic wait for each other, first come, first served. The other traffic "
     "comes at random (Poisson), in packets of one size. The length of a message is its payload "
     "plus 66 bytes of headers.",
     R"("queue": {"bytes_per_second": 125000, "load": 0.6})"},
    field("bytes_per_second", &world::Queue::bytes_per_second,
          "Rate of the bottleneck; 0: no queue, even if an earlier rule sets one.", key::required,
          key::from(0, 1e12)),
    field("buffer_bytes", &world::Queue::buffer_bytes,
          "Size of the buffer; what does not fit is lost; 0: everything fits.", key::from(0, 1e12)),
    field("load", &world::Queue::load, "Share of the rate that other traffic takes, below 1.",
          key::ratio),
    field("packet_bytes", &world::Queue::packet_bytes, "Size of a packet of the other traffic.",
          key::from(1, 1e9)),
    field("shared", &world::Queue::shared,
          "Links with the same name here share one queue, like links behind one uplink; needs the "
          "event engine.",
          key::optional),
    Rule<world::Queue>{scenario::misnamed<world::Queue>},
    Rule<world::Queue>{[](const world::Queue& queue) -> std::optional<Flaw> {
      if (queue.load < 1) return std::nullopt;
      return Flaw{"load", "is too large", "a number below 1, so that the queue ever empties"};
    }});

template <>
inline constexpr auto kShape<world::Tcp> = shape<world::Tcp>(
    {"tcp", "Sending again: `tcp`",
     "TCP as in Linux. A message that is not acknowledged is sent again, and everything sent after "
     "it arrives after it. Acknowledgements take the link of the other direction, so loss and "
     "partitions there count too. The timeout is the round trip plus a margin. A lone message is "
     "sent again after 1, 2, 4, 8 ... timeouts. When the connection is reset, all waiting messages "
     "are lost and a new connection begins. No key describes TCP_USER_TIMEOUT, which ends a "
     "connection after a time.",
     R"("tcp": {"first_timeout": "200ms", "retries": 15})"},
    field("first_timeout", &world::Tcp::first_timeout,
          "The least margin by which the timeout exceeds the round trip.", key::above(0),
          key::setting),
    field("longest_timeout", &world::Tcp::longest_timeout,
          "The wait doubles each time, up to this.", key::above(0), key::setting),
    field("retries", &world::Tcp::retries,
          "Linux's `tcp_retries2`. After the time that so many retries take from a first timeout "
          "of 200 ms, the connection is "
          "reset: waiting messages are lost.",
          key::from(0, 63), key::setting),
    field("redial_after", &world::Tcp::redial_after,
          "With `push` and in teams: the sender replaces a connection on which a message has "
          "waited this long, and sends it on the new one; absent: never, but half of the timeout "
          "of a `quorum` if redial_least_age is given, as in Redis Sentinel.",
          key::optional, key::above(0), key::setting),
    field("redial_least_age", &world::Tcp::redial_least_age,
          "The sender keeps a connection that is younger than this; absent: 0s.", key::optional,
          key::setting),
    field("redial_pause", &world::Tcp::redial_pause,
          "The sender waits this long before each attempt to connect; absent: 0s.", key::optional,
          key::setting),
    field("redial_attempt", &world::Tcp::redial_attempt,
          "The sender gives an attempt up after this time; absent: 2m.", key::optional,
          key::above(0), key::setting),
    Rule<world::Tcp>{[](const world::Tcp& tcp) -> std::optional<Flaw> {
      if (tcp.longest_timeout >= tcp.first_timeout) return std::nullopt;
      return Flaw{"longest_timeout", "the longest timeout is shorter than the first",
                  "at least " + format_duration(tcp.first_timeout) + " as \"longest_timeout\"",
                  "first_timeout"};
    }});

}  // namespace flatline

namespace flatline::scenario {

using Bursts = world::GilbertElliott;

/// What both processes of bursts have.
inline constexpr std::tuple kBurstRows{
    field("loss_good", &Bursts::loss_good, "Probability of loss in a good period.", key::ratio),
    field("loss_bad", &Bursts::loss_bad, "Probability of loss in a bad period.", key::ratio),
    field("shared", &Bursts::shared,
          "Links with the same name here share the state, like links behind one uplink.",
          key::optional),
    Rule<Bursts>{misnamed<Bursts>}};

inline constexpr auto kGilbertElliott = shape<Bursts>(
    {"gilbert_elliott", "The two states: `gilbert_elliott`",
     "Two states that alternate in time, each with its own probability of loss. Each ordered pair "
     "of nodes has its own states unless they are shared. The states also change when no messages "
     "are sent. The state at the moment of sending decides about a message.",
     R"("loss": {"gilbert_elliott": {"good_mean": "100s", "bad_mean": "3s"}})"},
    field("good_mean", &Bursts::good_mean, "Mean length of a good period (exponential).",
          key::required, key::above(0)),
    field("bad_mean", &Bursts::bad_mean, "Mean length of a bad period (exponential).",
          key::required, key::above(0)),
    kBurstRows);

template <Distribution Bursts::Laws::*law>
Distribution law_of(const Bursts& bursts) {
  return (*bursts.laws).*law;
}
template <Distribution Bursts::Laws::*law>
void set_law(Bursts& bursts, Distribution value) {
  if (!bursts.laws) bursts.laws.emplace();
  (*bursts.laws).*law = std::move(value);
}

inline constexpr auto kAlternating = shape<Bursts>(
    {"alternating", "Two states of any length: `alternating`",
     "Like `gilbert_elliott`, but the times in each state follow any distribution, for example for "
     "long outages. The run starts with a whole good period instead of in equilibrium. Links that "
     "share a name have the same times.",
     R"("loss": {"alternating": {"good": "7d", "bad": {"lognormal": {"median": "2m", "sigma": 1}}}})"},
    field("good", law_of<&Bursts::Laws::good>, set_law<&Bursts::Laws::good>,
          "How long a good period lasts; the run starts with a whole one.", key::required,
          key::above(0)),
    field("bad", law_of<&Bursts::Laws::bad>, set_law<&Bursts::Laws::bad>,
          "How long a bad period lasts.", key::required, key::above(0)),
    kBurstRows);

inline constexpr auto kLoss = shape<ByHand>(
    {"loss", "Loss in bursts: an object behind `loss`", "A number alone means independent losses."},
    kind(kGilbertElliott, ""), kind(kAlternating, ""));

/// What `link` and an entry of `links` may say.
inline constexpr std::tuple kLinkRows{
    field("delay", &world::LinkRule::delay, "One-way delay of each message."),
    row("round_trip", Takes::duration, "Twice the delay, in place of `delay`."),
    row("jitter", Takes::duration,
        "A constant delay varies evenly by this much up and down, as with netem. An entry of "
        "`links` with a constant delay and no jitter takes the jitter of `link`. In `--set` and as "
        "an axis, write `/link/jitter`: `jitter` alone is that of sending."),
    field("loss", &world::LinkRule::loss,
          "Probability that a message is lost, or a loss process in bursts."),
    field("duplicate", &world::LinkRule::duplicate,
          "Probability that a delivered message arrives twice; the copy has its own delay.",
          key::ratio),
    field("order", &world::LinkRule::order,
          "any: messages can overtake each other; fifo: no message arrives before an earlier one.",
          key::words({{"any", world::Order::any}, {"fifo", world::Order::fifo}})),
    field("correlation_time", &world::LinkRule::correlation_time,
          "Time in which the correlation of the delays of successive messages falls to 1/e; 0s: "
          "independent."),
    field("stretches", &world::LinkRule::stretches,
          "Recorded delays are used in their order, one stretch of time after another; absent: "
          "each value is drawn by itself."),
    field("queue", &world::LinkRule::queue,
          "A bottleneck of finite rate on each link, where messages wait for each other and for "
          "other traffic."),
    field("transport", &world::LinkRule::transport,
          "udp: lost messages stay lost; tcp: they are sent again as in Linux, and everything "
          "behind them waits. Acknowledgements take the link of the other direction.",
          key::words({{"udp", world::Transport::udp}, {"tcp", world::Transport::tcp}}),
          key::setting),
    field("tcp", &world::LinkRule::tcp, "How tcp sends again.", key::setting),
    Rule<world::LinkRule>{[](const world::LinkRule& link) -> std::optional<Flaw> {
      if (link.transport != world::Transport::tcp || link.duplicate.value_or(0) == 0)
        return std::nullopt;
      return Flaw{"duplicate", "tcp delivers nothing twice", "0, or \"udp\" as the transport"};
    }},
    Rule<world::LinkRule>{[](const world::LinkRule& link) -> std::optional<Flaw> {
      // A stored scenario has the defaults of TCP, and --set or an axis may still choose UDP.
      const auto keys = [](const world::Tcp& tcp) {
        return std::tuple(tcp.first_timeout, tcp.longest_timeout, tcp.retries);
      };
      if (link.transport != world::Transport::udp || (link.tcp && keys(*link.tcp) == keys({})))
        return std::nullopt;
      return Flaw{"tcp", "\"tcp\" stands beside the transport \"udp\"", "\"transport\": \"tcp\""};
    }},
    Rule<world::LinkRule>{[](const world::LinkRule& link) -> std::optional<Flaw> {
      const bool is_mixture = link.delay && link.delay->family == random::Family::mixture;
      if (!is_mixture || link.correlation_time.value_or(Duration{}).ns == 0) return std::nullopt;
      return Flaw{"correlation_time",
                  "the delays of a mixture have no order, so they cannot be correlated",
                  "another distribution of delays"};
    }}};

inline constexpr auto kLink = shape<world::LinkRule>(
    {"link", "The default link: `link`",
     "Applies to every ordered pair of nodes that no entry of `links` mentions. Delays of a "
     "mixture have no order, so they cannot be correlated. With tcp no message is delivered twice.",
     R"("link": {"delay": {"lognormal": {"median": "20ms", "sigma": 0.6}}, "loss": 0.001})"},
    kLinkRows);

/// What holds of a pair if the scenario says nothing.
inline world::LinkRule standard_link() {
  world::LinkRule link;
  link.delay = Distribution::constant(world::kDefaultDelay);
  link.loss = world::Loss{};
  link.duplicate = 0;
  link.order = world::Order::any;
  link.correlation_time = Duration{};
  link.transport = world::Transport::udp;
  return link;
}

}  // namespace flatline::scenario

namespace flatline {

template <>
inline constexpr auto kShape<world::LinkRule> = shape<world::LinkRule>(
    {"link_rule", "An exception: an entry of `links`",
     "Each key is looked up by itself: first in the last entry that fits the pair and has the key, "
     "then in `link`, then the default applies. So an entry may change only the loss. Combinations "
     "that do not work are refused if they stand in one entry: `tcp` with `\"transport\": "
     "\"udp\"`, `duplicate` with tcp, `correlation_time` with a mixture.",
     R"("links": [{"from": "worker", "to": "monitor", "both_ways": true, "loss": 0.01}])"},
    field("from", &world::LinkRule::from, "The senders.", key::required),
    field("to", &world::LinkRule::to, "The receivers.", key::required),
    field("both_ways", &world::LinkRule::both_ways,
          "Whether the reverse direction gets an independent link with the same properties."),
    scenario::kLinkRows);

}  // namespace flatline
