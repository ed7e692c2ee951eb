#pragma once
// Health checks: monitors ask, and nodes answer.

#include <vector>

#include "flatline/protocol/push.hpp"

namespace flatline::protocol {

struct PullSettings {
  std::vector<NodeId> from;  ///< Who asks.
  std::vector<NodeId> to;    ///< Who is watched.
  Duration interval{};
  Asking asks{seconds(1), false, 0, false};
  std::int64_t fall = 3, rise = 2;  ///< Of the counter that judges where there is no detector.
  Phase phase = Phase::spread;
  std::int64_t bytes = 64;
  std::optional<Jitter> jitter = {};
  std::optional<bool> timers_first = {};

  [[nodiscard]] PushSettings pushes() const {
    PushSettings push;
    push.from = to;  // In a push, `from` are the watched.
    push.to = from;
    push.interval = interval;
    push.phase = phase;
    push.bytes = bytes;
    push.asks = asks;
    push.timers_first = timers_first.value_or(asks.connects_anew());
    Jitter::set(push, jitter);
    return push;
  }

  /// How long a check takes that fails.
  [[nodiscard]] Duration in_vain() const { return asks.timeout * (asks.retries + 1); }
};

/// The counter of failed checks takes them to be regular. It would count a late check as failed.
inline std::optional<Flaw> too_irregular(const PullSettings& pull) {
  if (!pull.jitter || pull.asks.connects_anew()) return std::nullopt;
  const double gaps = pull.jitter->of == JitterOf::grid ? 2 : static_cast<double>(pull.fall);
  if (gaps * pull.jitter->ratio * pull.interval.seconds() <= pull.in_vain().seconds() / 2)
    return std::nullopt;
  return Flaw{"jitter", "the jitter can make a check so late that it would count as failed",
              "less jitter or a longer \"timeout\": jitter may delay a check by half the timeout"};
}

/// Products whose checks open their own connections allow weeks between them.
inline std::optional<Flaw> too_slow(const PullSettings& pull) {
  const bool may_take_weeks = pull.asks.connects_anew();
  const Duration most = hours(24) * (may_take_weeks ? 100 : 1);
  if (pull.interval + pull.asks.timeout <= most) return std::nullopt;
  return Flaw{
      "interval", "is too long for a check",
      may_take_weeks ? "100 days at most, timeout included" : "a day at most, timeout included"};
}

/// The keys of a check that opens its own connection mean nothing for other checks.
inline std::optional<Flaw> lacks_own_connection(const PullSettings& pull) {
  const Asking& asks = pull.asks;
  if (asks.interval_after_failure && !asks.after_reply)
    return Flaw{"interval_after_failure", "has no effect while checks keep a fixed schedule",
                asks.connects_anew()
                    ? R"("next": "after_reply" beside it)"
                    : R"("next": "after_reply" and "connection": "each_check" beside it, over TCP)"};
  if (asks.connects_anew()) return std::nullopt;
  const char* const key = asks.exchange                 ? "exchange"
                          : asks.connect_timeout        ? "connect_timeout"
                          : asks.answer_timeout         ? "answer_timeout"
                          : asks.interval_after_failure ? "interval_after_failure"
                          : pull.timers_first           ? "on_monitor_wake"
                                                        : nullptr;
  if (key == nullptr) return std::nullopt;
  return Flaw{key, "applies only to checks that open a connection of their own",
              R"("connection": "each_check" beside it, over TCP)"};
}

}  // namespace flatline::protocol

namespace flatline {

namespace detail {

/// A row for a member of PullSettings::asks.
template <auto Member>
constexpr auto asking() {
  using Pull = protocol::PullSettings;
  using Value = std::remove_cvref_t<decltype(protocol::Asking{}.*Member)>;
  return Accessors<Pull, Value>{[](const Pull& pull) { return pull.asks.*Member; },
                                [](Pull& pull, Value value) { pull.asks.*Member = value; }};
}

}  // namespace detail

template <std::same_as<protocol::PullSettings> It>
inline constexpr auto kShape<It> = shape<It>(
    {"pull", "Health checks: `watch.pull`",
     "Monitors send pings or checks, and an answer counts as a heartbeat. "
     "Without `detectors` a node is down after `fall` failed checks in a row, and up again after "
     "`rise` successful ones. With `fall` 1 and `rise` 1 this is ping and wait, as on WebSockets. "
     "Over tcp each pair keeps one connection, and a late answer still arrives.",
     R"("pull": {"from": "balancer", "to": "server", "interval": "2s", "timeout": "1s"})"},
    field("from", &It::from, "The monitors, which send the checks.", key::required, key::setting),
    field("to", &It::to, "The nodes that are watched.", key::required),
    Rule<It>{[](const protocol::PullSettings& pull) -> std::optional<Flaw> {
      if (pull.from.size() != 1 || pull.from != pull.to) return std::nullopt;
      return Flaw{"to", "nobody is watched: a node does not ask itself", "at least one other node"};
    }},
    field("interval", &It::interval, "Time between two checks of one node.", key::required,
          key::above(0), key::tuned(Tunes::interval)),
    field("timeout", detail::asking<&protocol::Asking::timeout>().get,
          detail::asking<&protocol::Asking::timeout>().set,
          "A check fails if the answer takes longer.", key::above(0),
          key::tuned(Tunes::answer_wait)),
    field("next", detail::asking<&protocol::Asking::after_reply>().get,
          detail::asking<&protocol::Asking::after_reply>().set,
          "When the next check begins. on_grid: one interval after the beginning of this one; "
          "after_reply: one interval after its end, so a node that hangs is checked less often.",
          key::words({{"on_grid", false}, {"after_reply", true}}), key::setting),
    field("retries", detail::asking<&protocol::Asking::retries>().get,
          detail::asking<&protocol::Asking::retries>().set,
          "The number of immediate retries before a check has failed.", key::from(0, 100),
          key::setting),
    field("deep", detail::asking<&protocol::Asking::deep>().get,
          detail::asking<&protocol::Asking::deep>().set,
          "Whether the check asks the service itself (readiness). The service may be dead while "
          "its process lives.",
          key::setting),
    field("connection", detail::asking<&protocol::Asking::connection>().get,
          detail::asking<&protocol::Asking::connection>().set,
          "Over TCP. kept, or absent: all checks share one connection, as pings do; each_check: "
          "each check opens its own, as those of load balancers and kubelets do.",
          key::words({{"kept", protocol::Connection::kept},
                      {"each_check", protocol::Connection::each_check}}),
          key::setting),
    field("exchange", detail::asking<&protocol::Asking::exchange>().get,
          detail::asking<&protocol::Asking::exchange>().set,
          "With each_check. request, or absent: the check connects, sends a request and reads the "
          "answer; connect: it only connects.",
          key::words({{"request", protocol::Exchange::request},
                      {"connect", protocol::Exchange::connect}}),
          key::setting),
    field("connect_timeout", detail::asking<&protocol::Asking::connect_timeout>().get,
          detail::asking<&protocol::Asking::connect_timeout>().set,
          "With each_check: how long a check waits for its connection to a node that lives; "
          "absent: `timeout`. A dead node is always given `timeout`.",
          key::above(0), key::setting),
    field("answer_timeout", detail::asking<&protocol::Asking::answer_timeout>().get,
          detail::asking<&protocol::Asking::answer_timeout>().set,
          "With each_check: how long a check waits for the answer once it is connected; absent or "
          "0s: the answer has the rest of the wait for the connection.",
          key::setting),
    field("interval_after_failure", detail::asking<&protocol::Asking::interval_after_failure>().get,
          detail::asking<&protocol::Asking::interval_after_failure>().set,
          "With each_check and after_reply: the time from a failed check to the next; absent: "
          "`interval`.",
          key::above(0), key::setting),
    field("on_monitor_wake", &It::timers_first, "With each_check: as for `push`.",
          key::words({{"drain", false}, {"timers", true}}), key::setting),
    Rule<It>{protocol::too_slow}, Rule<It>{protocol::lacks_own_connection},
    field("fall", &It::fall, "The number of failed checks in a row after which a node is down.",
          key::from(1, 1000), key::tuned(Tunes::wait)),
    field("rise", &It::rise, "The number of successful checks in a row after which it is up again.",
          key::from(1, 1000), key::setting),
    protocol::jitter_row<It>(), Rule<It>{protocol::too_irregular},
    field("phase", &It::phase,
          "spread: the checks of each node begin uniformly within one interval; synchronised: all "
          "together.",
          protocol::kPhases, key::setting),
    field("bytes", &It::bytes, "Payload bytes of a request, and of an answer.", key::from(0, 1e9),
          key::setting));

}  // namespace flatline
