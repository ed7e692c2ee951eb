#include "sim/stream/stream_engine.hpp"

#include <algorithm>

#include "sim/stop_flag.hpp"
#include "world/steering.hpp"

namespace flatline::sim {

NodeFaults::Track::Track(world::Timeline faults, Kind begin, Kind end)
    : timeline(std::move(faults)), begins(begin), ends(end) {
  begin_next();
}

void NodeFaults::Track::begin_next() {
  kind = begins;
  at = SimInstant::never();
  if (const auto fault = timeline.next()) {
    now = *fault;
    at = fault->start;
  }
}

void NodeFaults::Track::advance() {
  if (kind == ends) return begin_next();
  kind = ends;
  at = now.end;
}

NodeFaults::NodeFaults(world::Timeline crashes, world::Timeline stalls,
                       world::Timeline gray_failures)
    : tracks_{Track{std::move(crashes), Kind::crash, Kind::recover},
              Track{std::move(stalls), Kind::stall, Kind::wake},
              Track{std::move(gray_failures), Kind::gray, Kind::mend}} {
  find_next();
}

void NodeFaults::find_next() {
  for (std::size_t i = 0; i < tracks_.size(); ++i) {
    const Track &track = tracks_[i], &first = tracks_[next_];
    if (track.at != first.at ? track.at < first.at : track.kind < first.kind) next_ = i;
  }
}

void NodeFaults::advance() {
  tracks_[next_].advance();
  find_next();
}

StreamPair::Process StreamPair::process_of(const Stage& stage, NodeId id) {
  const world::Cluster& cluster = stage.world->scenario().world.cluster;
  return {id,
          cluster.rank(id),
          cluster.name(id),
          {stage.truth.crashes(id), stage.truth.stalls(id), stage.truth.gray_failures(id)},
          world::TimelineView(stage.truth.host_stalls(id)),
          {},
          true,
          false,
          false};
}

StreamPair::StreamPair(Stage& stage, NodeId sender, NodeId monitor, SimInstant end, Books& books,
                       NodeView* view)
    : stage_(&stage),
      push_(&stage.world->scenario().push),
      end_(end),
      books_(&books),
      sender_(process_of(stage, sender)),
      monitor_(process_of(stage, monitor)),
      monitor_stalls_(stage.truth.stalls(monitor)),
      sender_clock_(stage.truth.clock(sender)),
      account_(stage.open_account(sender, monitor, monitor_stalls_, books, view, nullptr)),
      link_(stage.open_link(sender, monitor)),
      jitter_(stage.streams.stream("node/" + sender_.name + "/jitter")),
      phase_(stage.streams.stream("node/" + sender_.name + "/phase")),
      clock_(stage.truth.begin()),
      calm_finder_(stage.calm_finder(sender, monitor)) {
  if (const world::Steering* steering = stage.truth.steering())
    forgotten_ = steering->forgotten();
  start(sender_);
}

std::uint64_t StreamPair::jitter_bits(std::int64_t index) const {
  if (push_->jitter_of == protocol::JitterOf::none) return 0;
  return jitter_.bits(address_of(index));
}

void StreamPair::advance_schedule() {
  schedule_.advance(jitter_bits(schedule_.index() + 1));
}

// A process starts: as at first, or after a crash.
void StreamPair::start(Process& process) {
  process.must_start = false;
  if (&process == &monitor_) {
    newest_ = {};
    return;
  }
  schedule_ = protocol::BeatSchedule(*push_, sender_clock(clock_), sender_.incarnation.value > 0,
                                     phase_.bits(0));
  schedule_.begin(jitter_bits(0));
  set_timer();
}

LocalInstant StreamPair::sender_clock(SimInstant now) {
  return sender_clock_.perfect() ? LocalInstant{now.ns}
                                 : sender_clock_.at(now, world::Face::monotonic);
}

void StreamPair::set_timer() {
  timer_ = {schedule_.due().ns};
  if (sender_clock_.perfect()) [[likely]]
    return;
  timer_ = sender_clock_.when(schedule_.due(), world::Face::monotonic, clock_);
  sender_clock_.forget_before(clock_);
}

void StreamPair::handle_timer(SimInstant now, protocol::CatchUp catch_up) {
  const LocalInstant reading = sender_clock(now);
  do {
    const std::int64_t index = schedule_.index();
    const bool on_time = schedule_.due() == reading;
    advance_schedule();
    if (protocol::sends_late(catch_up, on_time, schedule_.due() > reading)) beat(now, index);
  } while (schedule_.due() <= reading);
  set_timer();
}

void StreamPair::beat(SimInstant now, std::int64_t index) {
  const Incarnation incarnation = sender_.incarnation;
  const SeqNo seq{index};
  const std::uint64_t address = address_of(index);
  const world::Passage passage = link_.transmit(now, address, push_->bytes + kHeaderBytes);
  if (now.ns >= 0) ++sent_;
  if (listener_ != nullptr) [[unlikely]] {
    listener_->beat(sender_.id, monitor_.id, seq);
    listener_->passage(sender_.id, monitor_.id, passage, now);
  }
  if (passage.fate != world::Fate::delivered) {
    account_->not_in_time(now, passage.fate);
    account_->sent(now, false);
    return;
  }
  if (passage.held_up_by != world::Fate::delivered) account_->not_in_time(now, passage.held_up_by);
  fly({now + passage.waited, sender_clock(now), passage.arrival, seq, incarnation});
  if (passage.duplicate) fly({now, sender_clock(now), *passage.duplicate, seq, incarnation, true});
  account_->sent(now, true);
}

void StreamPair::fly(const Flight& flight) {
  account_->in_flight(flight);
  const std::uint64_t address = protocol::beat_index(flight.incarnation, flight.seq.value);
  arrivals_.push_back({flight.arrival, arrival_order(address, flight.copy)});
  if (arrivals_.size() > 1) {
    std::push_heap(arrivals_.begin(), arrivals_.end(),
                   [](const Arrival& a, const Arrival& b) { return a.later_than(b); });
  }
}

StreamPair::Arrival StreamPair::next_arrival() {
  if (arrivals_.size() > 1) {
    std::pop_heap(arrivals_.begin(), arrivals_.end(),
                  [](const Arrival& a, const Arrival& b) { return a.later_than(b); });
  }
  const Arrival arrival = arrivals_.back();
  arrivals_.pop_back();
  return arrival;
}

void StreamPair::arrive(const Arrival& arrival) {
  if (!monitor_.up) return;
  if (clock_.ns >= 0) ++arrived_;
  if (monitor_.stalled) {
    account_->arrival_held(clock_, monitor_.host_stalls.covers(clock_));
    inbox_.push_back(arrival);
  } else {
    take_in(arrival);
  }
}

void StreamPair::take_in(const Arrival& arrival) {
  const std::uint64_t address = arrival.order >> 1;
  const Incarnation incarnation = protocol::incarnation_of(address);
  if (incarnation < newest_) return;
  const Flight* const flight =
      account_->find_flight(clock_, incarnation, protocol::seq_of(address));
  detect::Observation observation{detect::ObservationKind::heartbeat, incarnation, flight->seq,
                                  flight->stamp, true};
  if (incarnation > newest_) {
    newest_ = incarnation;
    observation.kind = detect::ObservationKind::restarted;
    account_->observe(clock_, observation);
    observation.kind = detect::ObservationKind::heartbeat;
  }
  account_->observe(clock_, observation);
  if (listener_ != nullptr) [[unlikely]]
    listener_->observed(sender_.id, monitor_.id, observation, clock_);
}

void enter_node_fault(PairAccount& account, NodeFaults::Kind kind, SimInstant now, bool is_stalled,
                      world::TimelineView& host_stalls) {
  using Kind = NodeFaults::Kind;
  if (kind == Kind::crash) account.monitored_crashed(now);
  if (kind == Kind::gray) account.service_died(now);
  if (kind == Kind::mend) account.service_mended(now);
  if (kind != Kind::recover) return;
  account.monitored_recovered(now);
  if (is_stalled) account.beat_held(now, host_stalls.covers(now));
}

void enter_monitor_fault(PairAccount& account, NodeFaults::Kind kind, SimInstant now,
                         SimInstant until, world::TimelineView& stalls) {
  using Kind = NodeFaults::Kind;
  if (kind == Kind::crash) account.monitor_crashed(now, until);
  if (kind == Kind::recover) account.monitor_recovered(now);
  if (kind != Kind::stall) return;
  account.monitor_stalled(now);
  stalls.forget_before(now);
}

void StreamPair::handle_fault(Process& process) {
  const bool is_sender = &process == &sender_;
  const NodeFaults::Kind kind = process.faults.kind();
  const world::OnWake on_wake = process.faults.interval().on_wake;
  const SimInstant until = process.faults.interval().end;
  process.faults.advance();
  if (is_sender) {
    enter_node_fault(*account_, kind, clock_, process.stalled, process.host_stalls);
  } else {
    enter_monitor_fault(*account_, kind, clock_, until, monitor_stalls_);
  }
  switch (kind) {
    case NodeFaults::Kind::crash:
      process.up = false;
      if (is_sender) {
        overdue_ = false;
        timer_ = SimInstant::never();
      } else {
        inbox_.clear();
      }
      break;
    case NodeFaults::Kind::recover:
      process.up = true;
      ++process.incarnation.value;
      process.must_start = true;
      if (!process.stalled) start(process);
      break;
    case NodeFaults::Kind::stall:
      process.stalled = true;
      break;
    case NodeFaults::Kind::wake:
      process.stalled = false;
      if (process.up) wake(process, on_wake);
      break;
    case NodeFaults::Kind::gray:
    case NodeFaults::Kind::mend:
      break;
  }
}

void StreamPair::wake(Process& process, world::OnWake on_wake) {
  if (process.must_start) start(process);
  if (&process == &monitor_) {
    account_->monitor_woke(clock_);
    const std::vector<Arrival> inbox = std::move(inbox_);
    inbox_.clear();
    for (const Arrival& arrival : inbox) take_in(arrival);
    return;
  }
  if (overdue_) {
    overdue_ = false;
    handle_timer(clock_, catch_up_of(on_wake));
  }
}

bool StreamPair::run_until(SimInstant until, const std::atomic<bool>* stop) {
  for (; !forgotten_.empty() && forgotten_.front() < until; forgotten_ = forgotten_.subspan(1)) {
    if (!advance(forgotten_.front(), stop)) return false;
    forgotten_.size() % 2 == 0 ? account_->keep_windows() : account_->restore_windows();
  }
  return advance(until, stop);
}

bool StreamPair::advance(SimInstant until, const std::atomic<bool>* stop) {
  const SimInstant last = std::min(until, end_);
  for (;;) {
    if (is_set(stop)) return false;
    if (pause_ > 0) --pause_;
    if (pause_ == 0 && listener_ == nullptr && may_run() && !run_many(last, stop)) return false;
    const SimInstant fault = std::min(sender_.faults.at(), monitor_.faults.at());
    const SimInstant arrival = arrivals_.empty() ? SimInstant::never() : arrivals_.front().at;
    const SimInstant next = std::min({fault, arrival, timer_});
    if (next >= last) return true;
    clock_ = next;
    handle(fault, arrival);
  }
}

// What comes at clock_.
void StreamPair::handle(SimInstant fault, SimInstant arrival) {
  if (fault == clock_) {
    const SimInstant sender_fault = sender_.faults.at(), monitor_fault = monitor_.faults.at();
    const bool sender_first =
        sender_fault != monitor_fault ? sender_fault < monitor_fault : sender_.rank < monitor_.rank;
    handle_fault(sender_first ? sender_ : monitor_);
  } else if (arrival == clock_) {
    arrive(next_arrival());
  } else if (sender_.stalled) {
    account_->beat_held(clock_, sender_.host_stalls.covers(clock_));
    overdue_ = true;
    timer_ = SimInstant::never();
  } else {
    handle_timer(clock_, protocol::CatchUp::last);
  }
}

void StreamPair::finish() {
  account_->finish(end_);
  qos::Tally& tally = books_->tally();
  tally.messages += sent_;
  tally.bytes += static_cast<qos::Wide>(sent_) * (push_->bytes + kHeaderBytes);
  tally.node_messages[sender_.id.value] += sent_;
  tally.node_messages[monitor_.id.value] += arrived_;
}

}  // namespace flatline::sim
