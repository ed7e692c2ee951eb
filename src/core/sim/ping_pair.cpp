// Simulates one monitor that pings one node over a lasting TCP connection.
#include "sim/ping_pair.hpp"

#include <algorithm>
#include <utility>

#include "protocol/timer_jitter.hpp"

namespace flatline::sim {
namespace {

constexpr std::size_t kMonitorEnd = 0, kNodeEnd = 1;
// On a grid, the monitor goes on pinging while so many pings are unanswered. Further pings would
// only wait behind them.
constexpr std::size_t kMostUnanswered = 16;
// Stands for a ping that is never sent, so that a wait can still be added.
constexpr SimInstant kEndOfTime{4 * kLongestTime.ns};

}  // namespace

PairHost::PairHost(const Stage& stage, NodeId node)
    : id(node),
      crashes(stage.truth.crashes(node)),
      crash(crashes.next().value_or(world::Interval::never())),
      turns_at(crash.start),
      stalls(stage.truth.stalls(node)),
      host_stalls(stage.truth.host_stalls(node)) {}

void PairHost::turn() {
  is_up = !is_up;
  if (is_up) crash = crashes.next().value_or(world::Interval::never());
  turns_at = is_up ? crash.start : crash.end;
  unread = 0;
  reads_at = SimInstant::never();
}

PingPair::PingPair(Stage& stage, NodeId node, NodeId monitor, PairAccount& account,
                   Listener* listener)
    : push_(&stage.world->scenario().push),
      account_(&account),
      listener_(listener),
      connection_(stage.parts_of_link(monitor, node), stage.parts_of_link(node, monitor),
                  stage.streams, stage.truth.begin()),
      monitor_(stage, monitor),
      node_(stage, node),
      clock_(stage.truth.clock(monitor)),
      gray_failures_(push_->asks->deep ? stage.truth.gray_failures(node) : world::Timeline()),
      jitter_(stage.streams.stream(stage.link_name(monitor, node) + "/pings")) {
  connect(stage.truth.begin(), true);
  find_next();
}

void PingPair::run_until(SimInstant until) {
  while (next() < until) step();
}

void PingPair::hurry_until(SimInstant until) {
  while (next() < until) {
    if (listener_ == nullptr && pings_.empty() && connection_.is_idle()) exchange_calmly(until);
    if (next() < until) step();
  }
}

// Goes on while both nodes are awake, no packet is lost, and each exchange ends before the next.
void PingPair::exchange_calmly(SimInstant until) {
  const bool after_reply = push_->asks->after_reply;
  const bool is_on_time = ping_at_ == (after_reply ? ping_due_ : SimInstant{grid_.due().ns});
  if (!clock_.perfect() || !is_on_time || !account_->may_gather_at_once()) return;
  const bool is_measured = ping_at_.ns >= 0;
  const SimInstant limit =
      std::min({until, node_.turns_at, monitor_.turns_at, node_.awake_until, monitor_.awake_until,
                gray_failures_.start_after(std::min(ping_at_, until)),
                is_measured ? SimInstant::never() : SimInstant{}});
  const Duration interval = push_->interval, shortest_gap = grid_.shortest_gap();
  std::int64_t exchanges = 0;
  for (world::Connection::Exchange exchange;
       ping_at_ < limit &&
       connection_.exchange_calmly(ping_at_, std::min(limit, ping_at_ + shortest_gap), exchange);
       ++exchanges) {
    const SeqNo number{number_.value++};
    if (!after_reply) grid_.advance(jitter_bits());
    ping_due_ =
        after_reply ? exchange.answer_arrived + wait_after_reply() : SimInstant{grid_.due().ns};
    ping_at_ = awake_from(monitor_, ping_due_);
    account_->gather_at_once(exchange.answered, exchange.answer_arrived, number,
                             LocalInstant{std::min(ping_at_, kEndOfTime).ns} - interval);
  }
  const std::int64_t messages = is_measured ? 2 * exchanges : 0;
  sent_ += messages;
  node_.messages += messages;
  monitor_.messages += messages;
  find_next();
}

// At one instant crashes come first, then packets, and then the programs.
void PingPair::step() {
  const SimInstant of_connection = connection_.next();
  if (of_connection < next_of_programs_ ||
      (of_connection == next_of_programs_ &&
       of_connection < std::min(node_.turns_at, monitor_.turns_at))) {
    step_connection(of_connection);
  } else {
    step_programs(next_of_programs_);
  }
}

void PingPair::find_next() {
  next_of_programs_ = std::min(std::min(std::min(node_.turns_at, monitor_.turns_at), ping_at_),
                               std::min(node_.reads_at, monitor_.reads_at));
}

void PingPair::step_connection(SimInstant now) {
  const world::Connection::Step step = connection_.step();
  if (step.gave_up) [[unlikely]] {
    connect(now, false);
  } else if (step.messages > 0) {
    arrive(step, now);
  }
  connection_.acknowledge(step.end, now);
  note_setback(now);
  if (step.gave_up || step.messages > 0) find_next();
}

void PingPair::step_programs(SimInstant now) {
  if (node_.turns_at == now) {
    turn(node_, now);
  } else if (monitor_.turns_at == now) {
    turn(monitor_, now);
  } else if (node_.reads_at == now) {
    answer(now);
  } else if (monitor_.reads_at == now) {
    read_answers(now);
  } else {
    ping(now);
  }
  note_setback(now);
  find_next();
}

void PingPair::note_setback(SimInstant now) {
  const world::Fate setback = connection_.take_setback();
  if (setback == world::Fate::delivered) [[likely]]
    return;
  account_->not_in_time(now, setback);
  if (listener_ == nullptr || setback == world::Fate::held) return;
  listener_->message("lost", node_.id, monitor_.id, now);
  listener_->passage(node_.id, monitor_.id, {setback, {}, std::nullopt}, now);
}

void PingPair::turn(Host& host, SimInstant now) {
  host.turn();
  if (&host == &monitor_) {
    known_ = {};
  } else if (host.is_up) {
    ++incarnation_.value;
    recovered_ = now;
  }
  if (node_.is_up && monitor_.is_up) return connect(now, false);
  connection_.silence();
}

// The monitor pings at once on a new connection. Only the first connections are spread out.
void PingPair::connect(SimInstant now, bool is_first) {
  connection_.restart();
  pings_.clear();
  answered_ = arrived_ = 0;
  account_->unread_since(SimInstant::never());
  for (Host* const host : {&node_, &monitor_}) {
    host->unread = 0;
    host->reads_at = SimInstant::never();
  }
  grid_ = protocol::BeatSchedule(*push_, clock_.at(now, world::Face::monotonic), !is_first,
                                 jitter_.bits(UINT64_MAX));
  grid_.begin(jitter_bits());
  plan_ping(grid_.due(), now);
}

std::uint64_t PingPair::jitter_bits() const {
  if (push_->jitter_of == protocol::JitterOf::none) return 0;
  return jitter_.bits(static_cast<std::uint64_t>(number_.value));
}

Duration PingPair::wait_after_reply() const {
  const Duration reach = protocol::jitter_reach(push_->jitter_ratio, push_->interval);
  return push_->interval + protocol::jitter_offset(reach, jitter_bits());
}

SimInstant PingPair::awake_from(Host& host, SimInstant t) {
  return t < host.awake_until ? t : host.stalls.defer(t);
}

// A ping that comes due during a stall goes out on waking.
void PingPair::plan_ping(LocalInstant due, SimInstant now) {
  if (now >= monitor_.awake_until) monitor_.awake_until = monitor_.stalls.next_start(now);
  ping_due_ = clock_.when(due, world::Face::monotonic, now);
  clock_.forget_before(now);
  ping_at_ = awake_from(monitor_, ping_due_);
}

void PingPair::ping(SimInstant now) {
  ping_at_ = SimInstant::never();
  if (!node_.is_up || !monitor_.is_up) return;
  if (now != ping_due_) [[unlikely]]
    account_->arrival_held(ping_due_, !monitor_.host_stalls.free_of(ping_due_, ping_due_));
  const LocalInstant reading = clock_.at(now, world::Face::monotonic);
  pings_.push({number_, reading});
  send(kMonitorEnd, 1, now);
  if (push_->asks->after_reply) {
    ++number_.value;
    return;
  }
  do {
    ++number_.value;
    grid_.advance(jitter_bits());
  } while (grid_.due() <= reading);
  if (pings_.size() < kMostUnanswered) plan_ping(grid_.due(), now);
}

void PingPair::send(std::size_t end, std::int64_t messages, SimInstant now) {
  Host& from = end == kMonitorEnd ? monitor_ : node_;
  const std::int64_t measured = now.ns >= 0 ? messages : 0;
  from.messages += measured;
  sent_ += measured;
  for (std::int64_t i = 0; listener_ != nullptr && i < messages; ++i)
    listener_->message("send", from.id, end == kMonitorEnd ? node_.id : monitor_.id, now);
  connection_.write(end, now, messages, push_->bytes + kHeaderBytes);
}

void PingPair::arrive(const world::Connection::Step& step, SimInstant now) {
  const bool is_answer = step.end == kMonitorEnd;
  Host& host = is_answer ? monitor_ : node_;
  if (!host.is_up) return;
  host.unread += step.messages;
  host.messages += now.ns >= 0 ? step.messages : 0;
  for (std::int64_t i = 0; listener_ != nullptr && i < step.messages; ++i)
    listener_->message("arrive", is_answer ? node_.id : monitor_.id, host.id, now);
  for (std::int64_t i = 0; is_answer && i < step.messages; ++i) {
    Ping& answered = pings_.begin()[arrived_++];
    answered.answer_left = step.left;
    answered.answer_arrived = now;
  }
  if (now >= host.awake_until) host.awake_until = host.stalls.next_start(now);
  const SimInstant awake = awake_from(host, now);
  if (awake != now) {
    const bool with_host = host.host_stalls.covers(now);
    is_answer ? account_->arrival_held(now, with_host) : account_->beat_held(now, with_host);
  }
  host.reads_at = is_answer ? awake : served_from(awake);
  if (host.reads_at == now) is_answer ? read_answers(now) : answer(now);
}

// A dead service answers nobody until it works again. A crash ends its failure.
SimInstant PingPair::served_from(SimInstant t) {
  if (gray_failures_.quiet()) [[likely]]
    return t;
  for (SimInstant start = gray_failures_.start_after(t);
       t != SimInstant::never() && start <= t && start >= recovered_;
       start = gray_failures_.start_after(t))
    t = awake_from(node_, gray_failures_.defer(t));
  return t;
}

void PingPair::answer(SimInstant now) {
  node_.reads_at = SimInstant::never();
  gray_failures_.forget_before(now);
  if (answered_ == 0) account_->unread_since(now);
  for (std::int64_t i = 0; i < node_.unread; ++i) {
    Ping& asked = pings_.begin()[answered_++];
    asked.answered = now;
    if (listener_ != nullptr) [[unlikely]]
      listener_->beat(node_.id, monitor_.id, asked.number);
  }
  send(kNodeEnd, std::exchange(node_.unread, 0), now);
}

void PingPair::read_answers(SimInstant now) {
  monitor_.reads_at = SimInstant::never();
  if (push_->asks->after_reply) {
    plan_ping(clock_.at(now, world::Face::monotonic) + wait_after_reply(), now);
  } else if (ping_at_ == SimInstant::never()) {
    plan_ping(grid_.due(), now);
  }
  for (; monitor_.unread > 0; --monitor_.unread, --answered_, --arrived_) {
    const Ping* const oldest = pings_.begin();
    const bool pings_again = ping_at_ < kEndOfTime;
    const LocalInstant next_ping = pings_.size() > 1 ? oldest[1].sent
                                   : pings_again     ? clock_.at(ping_at_, world::Face::monotonic)
                                                     : LocalInstant{kEndOfTime.ns};
    take_in(*oldest, next_ping, now);
    pings_.drop_before(oldest + 1);
  }
  // The fault that delays the next answer may have struck before this answer was sent.
  if (connection_.is_recovering() && !pings_.empty()) {
    const bool was_cut = connection_.first_cut() != SimInstant::never();
    account_->not_in_time(now, was_cut ? world::Fate::cut : world::Fate::lost);
  }
}

// The answer counts as sent when its last packet left, because a host that crashes sends nothing
// again. Its time stamp tells the counter when the next ping leaves (detect/ping_counter.hpp).
void PingPair::take_in(const Ping& answered, LocalInstant next_ping, SimInstant now) {
  const LocalInstant stamp = next_ping - push_->interval;
  if (answered.answer_arrived != now) [[unlikely]]
    account_->excuse_answer(now);
  account_->in_flight(
      {answered.answer_left, stamp, answered.answer_arrived, answered.number, incarnation_});
  account_->sent(answered.answer_left, true);
  detect::Observation observation{detect::ObservationKind::heartbeat, incarnation_, answered.number,
                                  stamp, true};
  if (std::exchange(known_, incarnation_) < incarnation_) [[unlikely]]
    account_->observe(
        now, {detect::ObservationKind::restarted, incarnation_, answered.number, stamp, true});
  account_->observe(now, observation);
  if (listener_ == nullptr) [[likely]]
    return;
  observation.sent_at = {answered.answered.ns};
  listener_->observed(node_.id, monitor_.id, observation, now);
}

void PingPair::count_into(qos::Tally& tally) const {
  tally.messages += sent_;
  tally.bytes += static_cast<qos::Wide>(sent_) * (push_->bytes + kHeaderBytes);
  tally.node_messages[node_.id.value] += node_.messages;
  tally.node_messages[monitor_.id.value] += monitor_.messages;
}

}  // namespace flatline::sim
