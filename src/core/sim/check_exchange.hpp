#pragma once
// The packets of one health check that opens a connection of its own, with Linux's timers.
// docs/reference/MODEL.md gives the rules, and VALIDATION.md the trial behind them.

#include <algorithm>
#include <array>
#include <cstddef>
#include <cstdint>

#include "flatline/base/time.hpp"
#include "flatline/protocol/push.hpp"
#include "flatline/world/link.hpp"

namespace flatline::sim {

/// What a check does, and how long it waits.
struct CheckRules {
  /// `to_node` is the link from the monitor.
  CheckRules(const protocol::Asking& asks, const world::LinkLaw& to_node)
      : is_tcp(to_node.transport == world::Transport::tcp),
        sends_request(is_tcp && asks.exchange != protocol::Exchange::connect),
        for_connection(asks.connect_timeout.value_or(asks.timeout)),
        for_answer(sends_request ? asks.answer_timeout.value_or(Duration{}) : Duration{}),
        for_dead_node(asks.timeout),
        tcp(to_node.tcp) {}

  /// The wait that applies to a paused node, whose kernel may or may not still accept connections.
  [[nodiscard]] Duration shortest_wait() const {
    return std::min(
        {for_dead_node, for_connection, for_answer.ns > 0 ? for_answer : for_dead_node});
  }

  bool is_tcp;  ///< Without TCP, a check is one packet each way, and nothing is repeated.
  bool sends_request;
  Duration for_connection;
  Duration for_answer;  ///< From the connection on. 0: the answer shares `for_connection`.
  Duration for_dead_node;
  world::Tcp tcp;
};

/// The timing of the checks of a dead node.
struct ChecksInVain {
  explicit ChecksInVain(const protocol::PushSettings& push)
      : each(push.asks->timeout * (push.asks->retries + 1)),
        cycle(push.asks->after_reply
                  ? each + push.asks->interval_after_failure.value_or(push.interval)
                  : std::max(each, push.interval)) {}

  Duration each;   ///< How long one takes.
  Duration cycle;  ///< From the end of one to the end of the next.
};

struct CheckResult {
  SimInstant ended{};
  /// When the node sent the packet that made the check pass; never() if the check failed.
  SimInstant answered = SimInstant::never();

  [[nodiscard]] bool passed() const { return answered != SimInstant::never(); }
};

enum class Toward : std::uint8_t { node, monitor };

/// Plays one check to its end. `Way` has these members:
///   SimInstant carry(Toward, SimInstant)   when a packet arrives, or never()
///   bool is_dead(SimInstant)               whether the node answers nothing then
///   SimInstant awake_from(SimInstant)      when a pause of the node is over
/// The packets of each direction are sent in order of time.
template <typename Way>
class CheckExchange {
 public:
  CheckExchange(const CheckRules& rules, Way& way, SimInstant begin)
      : rules_(&rules), way_(&way), begin_(begin), limit_(begin + rules.for_connection) {}

  CheckResult play() {
    const CheckResult connected = connect();
    if (!connected.passed() || !rules_->sends_request) return connected;
    const SimInstant from = rules_->for_answer.ns > 0 ? connected.ended : begin_;
    if (rules_->for_answer.ns > 0) limit_ = from + rules_->for_answer;
    // A client whose first answer was lost takes the whole wait for a round trip.
    const CheckResult asked =
        deliver(Toward::node, connected.ended, connected.ended - first_heard_);
    if (!asked.passed()) return asked;
    const SimInstant awake = way_->awake_from(asked.ended);
    if (way_->is_dead(awake)) return failed_at(from + rules_->for_dead_node);
    if (awake > std::max(asked.ended, from + rules_->shortest_wait()))
      return failed_at(from + rules_->shortest_wait());
    return deliver(Toward::monitor, awake, (asked.ended - asked.answered) * 2);
  }

 private:
  // Linux's coarse timers fire just after each whole second, so a wait of 1 s allows no retry.
  static constexpr Duration kTick = milliseconds(1024);
  static constexpr std::array<std::int64_t, 11> kSyns{0, 1, 2, 3, 4, 5, 7, 11, 19, 35, 67};
  static constexpr std::array<std::int64_t, 5> kRepeatedAnswers{1, 3, 7, 15, 31};

  [[nodiscard]] CheckResult failed_at(SimInstant at) const { return {std::max(at, last_sent_)}; }

  void send(Toward toward, SimInstant at, CheckResult& first) {
    const SimInstant arrival = way_->carry(toward, last_sent_ = at);
    if (arrival < first.ended) first = {arrival, at};
  }

  // The server answers each SYN that arrives, and repeats its first answer by itself.
  CheckResult connect() {
    if (way_->is_dead(begin_)) return failed_at(begin_ + rules_->for_dead_node);
    CheckResult first{SimInstant::never()};
    const std::size_t syns = rules_->is_tcp ? kSyns.size() : 1;
    SimInstant first_answer = SimInstant::never();
    for (std::size_t syn = 0, repeat = 0;;) {
      const bool repeats =
          first_answer != SimInstant::never() && rules_->is_tcp && repeat < kRepeatedAnswers.size();
      const SimInstant of_syn = syn < syns ? begin_ + kTick * kSyns[syn] : SimInstant::never();
      const SimInstant of_repeat =
          repeats ? first_answer + kTick * kRepeatedAnswers[repeat] : SimInstant::never();
      const SimInstant of_answer = owed_ > 0 ? answers_[owed_ - 1] : SimInstant::never();
      const SimInstant now = std::min({of_syn, of_repeat, of_answer});
      if (now >= std::min(first.ended, limit_)) break;
      if (now != of_syn) {
        now == of_answer ? --owed_ : ++repeat;
        send(Toward::monitor, now, first);
        continue;
      }
      ++syn;
      const SimInstant heard = way_->carry(Toward::node, last_sent_ = now);
      if (heard == SimInstant::never()) continue;
      const SimInstant awake = rules_->sends_request ? heard : way_->awake_from(heard);
      if (way_->is_dead(awake)) return failed_at(begin_ + rules_->for_dead_node);
      if (awake > std::max(heard, begin_ + rules_->shortest_wait()))
        return failed_at(begin_ + rules_->shortest_wait());
      if (first_answer == SimInstant::never()) first_answer = awake, first_heard_ = now;
      owe_answer(awake);
    }
    return first.ended <= limit_ ? first : failed_at(limit_);
  }

  void owe_answer(SimInstant at) {
    std::size_t place = owed_++;
    for (; place > 0 && answers_[place - 1] < at; --place) answers_[place] = answers_[place - 1];
    answers_[place] = at;
  }

  // A lost segment comes again as a probe, and then after timeouts that double.
  CheckResult deliver(Toward toward, SimInstant from, Duration round_trip) {
    constexpr Duration kTimerSlack = milliseconds(10);
    const Duration margin = rules_->tcp.first_timeout + kTimerSlack;
    CheckResult first{SimInstant::never()};
    Duration wait = margin + round_trip * 2, timeout = margin + round_trip * 3;
    std::int64_t tries = 0;
    for (SimInstant now = from; now < std::min(first.ended, limit_); ++tries) {
      send(toward, now, first);
      if (tries > rules_->tcp.retries) break;
      now = now + wait;
      wait = std::min(timeout, rules_->tcp.longest_timeout);
      timeout = wait * 2;
    }
    return first.ended <= limit_ ? first : failed_at(limit_);
  }

  const CheckRules* rules_;
  Way* way_;
  SimInstant begin_, limit_;
  SimInstant last_sent_ = begin_;
  SimInstant first_heard_{};                      // when the first SYN that arrived had left
  std::array<SimInstant, kSyns.size()> answers_;  // that the server still owes; the next is last
  std::size_t owed_ = 0;
};

}  // namespace flatline::sim
