// One monitor whose checks of one node each open a connection. A check is played to its end when it
// begins, and the account learns of its steps when they happen.
//
// The counter of failed checks counts silence, because that tells at each moment when a crash would
// be noticed. But a check that fails by loss can be shorter or longer than one of a dead node. So
// the pair tells the counter when each such check really ends (PairAccount::report_check()).

#include <algorithm>
#include <utility>

#include "flatline/base/draws.hpp"
#include "protocol/timer_jitter.hpp"
#include "sim/asking_pair.hpp"
#include "sim/check_exchange.hpp"
#include "sim/ping_pair.hpp"

namespace flatline::sim {
namespace {

// Stands for a check that never begins, so that a wait can still be added.
constexpr SimInstant kNoMoreChecks{4 * kLongestTime.ns};

// A link that carries single packets.
world::Link packet_link(world::LinkParts parts, const Stage& stage) {
  parts.law.transport = world::Transport::udp;
  parts.law.duplicate = 0;
  return {std::move(parts.law), stage.streams, parts.name, std::move(parts.conditions),
          stage.truth.begin()};
}

// The links and the node, as a CheckExchange meets them.
class WayOfChecks {
 public:
  WayOfChecks(Stage& stage, NodeId node, NodeId monitor)
      : links_{packet_link(stage.parts_of_link(monitor, node), stage),
               packet_link(stage.parts_of_link(node, monitor), stage)},
        bytes_(stage.world->scenario().push.bytes + kHeaderBytes),
        crashes_(stage.truth.crashes(node)),
        stalls_(stage.truth.stalls(node)),
        gray_failures_(stage.world->scenario().push.asks->deep ? stage.truth.gray_failures(node)
                                                               : world::Timeline()) {}

  void begin(SimInstant now) {
    setback = world::Fate::delivered;
    paused_at = SimInstant::never();
    if (now < calm_until_) return;
    calm_until_ = std::min(
        {crashes_.next_start(now), stalls_.next_start(now), gray_failures_.next_start(now)});
  }

  SimInstant carry(Toward toward, SimInstant at) {
    if (toward == Toward::monitor && is_dead(at)) return SimInstant::never();
    const auto way = static_cast<std::size_t>(toward);
    const world::Passage passage = links_[way].transmit(at, packets_[way]++, bytes_);
    const bool arrives = passage.fate == world::Fate::delivered;
    setback = std::max(setback, arrives ? passage.held_up_by : passage.fate);
    return arrives ? passage.arrival : SimInstant::never();
  }
  // A crash ends a failure of the service.
  bool is_dead(SimInstant at) {
    if (at < calm_until_) return false;
    if (at == SimInstant::never()) return false;
    const SimInstant failed = gray_failures_.start_after(at);
    return crashes_.start_after(at) <= at || (failed <= at && failed >= recovered);
  }
  SimInstant awake_from(SimInstant at) {
    const SimInstant awake = at < calm_until_ ? at : stalls_.defer(at);
    if (awake != at) paused_at = std::min(paused_at, at);
    return awake;
  }

  world::Fate setback = world::Fate::delivered;  // what a packet of this check met
  SimInstant paused_at = SimInstant::never();    // when this check met a pause of the node
  SimInstant recovered = SimInstant::before_all();

 private:
  std::array<world::Link, 2> links_;
  std::array<std::uint64_t, 2> packets_{};
  std::int64_t bytes_;
  world::TimelineView crashes_, stalls_, gray_failures_;
  SimInstant calm_until_ = SimInstant::before_all();
};

class CheckPair final : public AskingPair {
 public:
  CheckPair(Stage& stage, NodeId node, NodeId monitor, PairAccount& account, Listener* listener)
      : push_(&stage.world->scenario().push),
        rules_(*push_->asks, stage.world->links().law(monitor, node)),
        in_vain_(*push_),
        account_(&account),
        listener_(listener),
        way_(stage, node, monitor),
        monitor_(stage, monitor),
        node_(stage, node),
        clock_(stage.truth.clock(monitor)),
        jitter_(stage.streams.stream(stage.link_name(monitor, node) + "/checks")) {
    start(stage.truth.begin(), true);
  }

  [[nodiscard]] SimInstant next() const override {
    return std::min({step_at_, node_.turns_at, monitor_.turns_at});
  }
  void run_until(SimInstant until) override {
    while (next() < until) step(SimInstant::before_all());
  }
  void hurry_until(SimInstant until) override {
    while (next() < until) step(listener_ == nullptr ? until : SimInstant::before_all());
  }
  void report_to(Listener* listener) override { listener_ = listener; }
  // As for pings, a message is a question or an answer, whatever packets it needs.
  void count_into(qos::Tally& tally) const override {
    tally.messages += sent_;
    tally.bytes += static_cast<qos::Wide>(sent_) * (push_->bytes + kHeaderBytes);
    tally.node_messages[node_.id.value] += node_.messages;
    tally.node_messages[monitor_.id.value] += monitor_.messages;
  }

 private:
  enum class Step : std::uint8_t { begin, answer, end };

  [[nodiscard]] Duration interval_after(bool passed) const {
    return passed ? push_->interval : push_->asks->interval_after_failure.value_or(push_->interval);
  }
  [[nodiscard]] LocalInstant reading(SimInstant at) {
    return clock_.at(std::min(at, kNoMoreChecks), world::Face::monotonic);
  }
  [[nodiscard]] std::uint64_t jitter_bits() {
    return push_->jitter_of == protocol::JitterOf::none ? 0 : jitter_.bits(jitter_draws_++);
  }
  [[nodiscard]] SimInstant monitor_awake_from(SimInstant at) {
    return at < monitor_.awake_until ? at : monitor_.stalls.defer(at);
  }

  // A monitor that has restarted checks at once. Only the first checks are spread out.
  void start(SimInstant now, bool is_first) {
    grid_ = protocol::BeatSchedule(*push_, reading(now), !is_first, jitter_.bits(UINT64_MAX));
    grid_.begin(jitter_bits());
    plan(grid_.due(), now);
    failures_ = 0;
    origin_ = LocalInstant::never();
    go_to(Step::begin, next_begin_);
  }

  void go_to(Step step, SimInstant at) {
    step_ = step;
    step_at_ = at;
  }

  void plan(LocalInstant due, SimInstant from) {
    next_due_ = std::max(from, clock_.when(due, world::Face::monotonic, from));
    next_begin_ = monitor_awake_from(next_due_);
  }

  // On a grid, one check runs at a time. A check that came due in the meantime follows at once.
  void plan_next(SimInstant begun) {
    if (check_.ended >= kNoMoreChecks) {
      next_due_ = next_begin_ = SimInstant::never();
    } else if (push_->asks->after_reply) {
      const Duration interval = interval_after(check_.passed());
      const Duration reach = protocol::jitter_reach(push_->jitter_ratio, interval);
      plan(reading(check_.ended) + interval + protocol::jitter_offset(reach, jitter_bits()),
           check_.ended);
    } else {
      do grid_.advance(jitter_bits());
      while (grid_.due() <= reading(begun));
      plan(grid_.due(), check_.ended);
    }
  }

  // A calm check that ends before `hurry` is booked in one step.
  void step(SimInstant hurry) {
    const SimInstant now = next();
    if (node_.turns_at == now || monitor_.turns_at == now) return turn(now);
    switch (step_) {
      case Step::begin:
        return begin(now, std::min({hurry, node_.turns_at, monitor_.turns_at}));
      case Step::answer:
        return answer(now);
      case Step::end:
        return end(now);
    }
  }

  void turn(SimInstant now) {
    PairHost& host = node_.turns_at == now ? node_ : monitor_;
    host.turn();
    if (&host == &monitor_) {
      known_ = {};
      host.is_up ? start(now, false) : go_to(Step::begin, SimInstant::never());
    } else if (host.is_up) {
      ++incarnation_.value;
      way_.recovered = now;
    }
  }

  void play(SimInstant now) {
    if (now >= monitor_.awake_until) monitor_.awake_until = monitor_.stalls.next_start(now);
    clock_.forget_before(now);
    way_.begin(now);
    check_ = {now};
    for (std::int64_t tries = 0; tries <= push_->asks->retries && !check_.passed(); ++tries)
      check_ = CheckExchange(rules_, way_, check_.ended).play();
    // A stalled monitor reads the result when it wakes.
    arrived_ = check_.ended;
    check_.ended = monitor_awake_from(arrived_);
    ++number_.value;
    plan_next(now);
  }

  void begin(SimInstant now, SimInstant hurry) {
    const SimInstant due = next_due_;
    play(now);
    count_message(monitor_, now, check_.passed() || way_.setback == world::Fate::delivered);
    const bool is_calm = check_.passed() && due == now && arrived_ == check_.ended &&
                         way_.setback == world::Fate::delivered &&
                         way_.paused_at == SimInstant::never() && failures_ == 0 &&
                         check_.ended < hurry && (now.ns >= 0 || check_.ended.ns < 0) &&
                         reading(check_.ended) < expected_end();
    if (is_calm && known_ == incarnation_ && account_->may_gather_at_once()) {
      count_message(node_, check_.answered, true);
      origin_ = origin_after_pass();
      account_->gather_at_once(check_.answered, check_.ended, number_, origin_);
      return go_to(Step::begin, next_begin_);
    }
    note_causes(due, now);
    if (!check_.passed() || reading(check_.ended) > expected_end())
      report(now, reading(check_.ended), !check_.passed());
    if (check_.passed()) return go_to(Step::answer, check_.answered);
    if (node_.is_up) account_->sent(now, false);
    go_to(Step::end, check_.ended);
  }

  void count_message(PairHost& from, SimInstant at, bool arrives) {
    if (at.ns < 0) return;
    PairHost& to = &from == &node_ ? monitor_ : node_;
    ++sent_;
    ++from.messages;
    to.messages += arrives && to.is_up ? 1 : 0;
  }

  void note_causes(SimInstant due, SimInstant now) {
    if (due != now) account_->arrival_held(due, !monitor_.host_stalls.free_of(due, due));
    if (way_.paused_at != SimInstant::never())
      account_->beat_held(now, !node_.host_stalls.free_of(way_.paused_at, way_.paused_at));
    if (way_.setback != world::Fate::delivered) account_->not_in_time(now, way_.setback);
    if (listener_ == nullptr) return;
    listener_->message("send", monitor_.id, node_.id, now);
    if (way_.setback != world::Fate::lost && way_.setback != world::Fate::cut) return;
    listener_->message("lost", node_.id, monitor_.id, now);
    listener_->passage(node_.id, monitor_.id, {way_.setback, {}, std::nullopt}, now);
  }

  // The counter's silence begins one interval before the next check.
  [[nodiscard]] LocalInstant origin_after_pass() { return reading(next_begin_) - push_->interval; }
  // From the beginning of that silence to the end of the running check, if the node is dead.
  [[nodiscard]] Duration silence_so_far() const {
    return push_->interval + in_vain_.cycle * failures_ + in_vain_.each;
  }
  [[nodiscard]] LocalInstant expected_end() const {
    return origin_ == LocalInstant::never() ? origin_ : origin_ + silence_so_far();
  }

  void report(SimInstant now, LocalInstant ends, bool fails) {
    if (origin_ == LocalInstant::never()) return;
    origin_ = ends - silence_so_far();
    account_->report_check(
        now, {detect::ObservationKind::probe_failed, known_, number_, origin_, !fails});
  }

  void answer(SimInstant now) {
    count_message(node_, now, true);
    answering_ = incarnation_;
    account_->in_flight({now, origin_after_pass(), arrived_, number_, answering_});
    account_->sent(now, true);
    if (listener_ != nullptr) {
      listener_->beat(node_.id, monitor_.id, number_);
      listener_->message("send", node_.id, monitor_.id, now);
    }
    go_to(Step::end, check_.ended);
  }

  void end(SimInstant now) {
    go_to(Step::begin, next_begin_);
    if (!check_.passed()) {
      ++failures_;
      // Jitter or a stall can delay the next check beyond the end that the counter expects for it.
      if (reading(next_begin_) >= expected_end())
        report(now, reading(next_begin_) + in_vain_.each, false);
      return;
    }
    if (arrived_ != now)
      account_->arrival_held(arrived_, !monitor_.host_stalls.free_of(arrived_, arrived_));
    failures_ = 0;
    origin_ = origin_after_pass();
    detect::Observation seen{detect::ObservationKind::restarted, answering_, number_, origin_,
                             true};
    if (std::exchange(known_, answering_) < answering_) account_->observe(now, seen);
    seen.kind = detect::ObservationKind::heartbeat;
    account_->observe(now, seen);
    if (listener_ == nullptr) return;
    listener_->message("arrive", node_.id, monitor_.id, arrived_);
    seen.sent_at = {check_.answered.ns};
    listener_->observed(node_.id, monitor_.id, seen, now);
  }

  const protocol::PushSettings* push_;
  CheckRules rules_;
  ChecksInVain in_vain_;
  PairAccount* account_;
  Listener* listener_;
  WayOfChecks way_;
  PairHost monitor_, node_;
  world::Clock clock_;  // the monitor's
  random::Stream jitter_;
  std::uint64_t jitter_draws_ = 0;
  protocol::BeatSchedule grid_;

  Step step_ = Step::begin;
  SimInstant step_at_{};
  CheckResult check_;
  SimInstant arrived_{};                  // before check_.ended if the monitor stalls
  SimInstant next_due_{}, next_begin_{};  // they differ if the monitor stalls
  SeqNo number_{-1};
  std::int64_t failures_ = 0;                    // in a row, before the running check
  LocalInstant origin_ = LocalInstant::never();  // of the counter's silence
  // Of the node: in truth, in the last answer, and as the monitor knows it.
  Incarnation incarnation_{}, answering_{}, known_{};
  std::int64_t sent_ = 0;  // measured
};

}  // namespace

std::unique_ptr<AskingPair> open_asking_pair(Stage& stage, NodeId node, NodeId monitor,
                                             PairAccount& account, Listener* listener) {
  if (stage.world->scenario().push.asks->connects_anew())
    return std::make_unique<CheckPair>(stage, node, monitor, account, listener);
  return std::make_unique<PingPair>(stage, node, monitor, account, listener);
}

}  // namespace flatline::sim
