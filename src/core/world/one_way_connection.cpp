// Sends the heartbeats of one link over TCP. The caller needs each arrival time at once, so after a
// loss the connection is simulated ahead until the message is through.
#include "world/one_way_connection.hpp"

#include <algorithm>
#include <utility>

namespace flatline::world {

OneWayConnection::OneWayConnection(LinkParts out, ReturnPath back,
                                   const random::StreamFactory& streams, SimInstant begin)
    : law_(out.law.tcp),
      connected_(back.connected ? std::move(back.connected)
                                : std::make_shared<SimInstant>(SimInstant::before_all())),
      only_answers_(back.only_answers),
      connection_(LinkParts{std::move(out.law), std::move(out.name), std::move(out.conditions),
                            out.shared_queue},
                  std::move(back.link), streams, begin),
      crashes_(std::move(back.sender_crashes)) {
  if (out.shared_queue) connection_.keep_out_of_shared_queue();
  if (back.redials) redial_ = Redial{begin, begin};
}

// Does what the stream has done by itself since its last message, up to `t`.
void OneWayConnection::keep_alive(SimInstant t) {
  constexpr std::int64_t kBeatBytes = 100;
  // A stream between two followers may be idle for days. Only the end of that time matters.
  if (const SimInstant recent = t - 10 * Redial::kReadTimeout;
      recent > std::max({redial_->written, redial_->read, ahead_})) {
    connection_.restart();
    redial_ = Redial{recent, recent};
  }
  for (;;) {
    while (redial_->is_dialling && ahead_ <= t) dial();
    const SimInstant beat = redial_->written + Redial::kIdleBeat;
    if (redial_->is_dialling || beat >= t) return;
    redial_->note(beat, transmit_by_steps(beat, std::nullopt, kBeatBytes));
  }
}

// Sends a packet of a handshake from this end, and moves on to its arrival.
bool OneWayConnection::passes(std::size_t end) {
  const SimInstant arrival = connection_.send_bare(end, ahead_);
  if (arrival != SimInstant::never()) ahead_ = arrival;
  return arrival != SimInstant::never();
}

// The reader's request on a new connection, which TCP sends until it arrives, for some seconds.
bool OneWayConnection::asks() {
  for (Duration wait = Tcp{}.first_timeout; !passes(1); wait = wait * 2) {
    ahead_ += wait;
    if (wait * 2 > Redial::kReadTimeout) return false;
  }
  return true;
}

// The sender makes attempts until it has a new connection. Linux repeats a SYN five times after a
// second each, and then waits twice as long each time.
bool OneWayConnection::redial(SimInstant until) {
  constexpr int kEvenRetries = 5;
  connection_.restart();
  while ((ahead_ += law_.redial_pause.value_or(Duration{})) < until) {
    *connected_ = ahead_;
    const SimInstant end = std::min(
        until, ahead_ + std::max(law_.first_timeout, law_.redial_attempt.value_or(minutes(2))));
    Duration wait = seconds(1);
    for (int retry = 1; ahead_ < end; ++retry) {
      const SimInstant next = std::min(end, ahead_ + wait);
      if (passes(0) && passes(1) && (!only_answers_ || asks())) return true;
      ahead_ = std::max(ahead_, next);
      if (retry >= kEvenRetries) wait = wait * 2;
    }
  }
  return false;
}

// One attempt of etcd's reader: a SYN, its answer, and the request.
void OneWayConnection::dial() {
  const SimInstant next_attempt = ahead_ + seconds(1);
  if (!passes(1) || !passes(0)) {
    ahead_ = std::max(ahead_, next_attempt);
    return;
  }
  if (asks()) redial_ = Redial{ahead_, ahead_};
}

// Returns false if the connection gave up, and is now a new one.
bool OneWayConnection::take_step() {
  const SimInstant now = connection_.next();
  const Connection::Step step = connection_.step();
  if (step.gave_up) connection_.restart();
  connection_.acknowledge(step.end, now);
  return !step.gave_up;
}

// Does all that happens up to `t`. A host that crashes forgets its connection.
void OneWayConnection::catch_up(SimInstant t) {
  while (connection_.next() <= t && connection_.next() < next_crash_) take_step();
  if (t < next_crash_) [[likely]]
    return;
  connection_.restart();
  next_crash_ = crashes_.next_start(t);
  if (redial_) redial_->read = t;
}

std::size_t OneWayConnection::send_calmly(std::span<const SimInstant> sent, std::uint64_t first,
                                          SimInstant* arrival) {
  if (sent.front() <= ahead_ || !connection_.is_idle()) return 0;
  if (sent.back() >= next_crash_)
    sent = sent.first(
        static_cast<std::size_t>(std::ranges::lower_bound(sent, next_crash_) - sent.begin()));
  const std::size_t count = connection_.send_calmly(sent, first, arrival);
  messages_ += static_cast<std::int64_t>(count);
  return count;
}

void OneWayConnection::transmit_run(std::span<const SimInstant> sent, std::uint64_t first,
                                    std::int64_t bytes, std::span<SimInstant> arrival,
                                    Incidents& incidents) {
  for (std::size_t i = 0; i < sent.size(); ++i) {
    i += send_calmly(sent.subspan(i), first + i, &arrival[i]);
    if (i == sent.size()) return;
    note_passage(transmit_by_steps(sent[i], first + i, bytes), i, arrival, incidents);
  }
}

Passage OneWayConnection::transmit_by_steps(SimInstant t, std::optional<std::uint64_t> index,
                                            std::int64_t bytes) {
  if (messages_++ == 0) first_message_ = t;
  const Connection::Sending& it = connection_.sending(0);
  const bool is_behind = t < ahead_ || (t == ahead_ && !has_failed_);
  // A message that waits when a segment is formed goes in that segment.
  if (is_behind && (has_failed_ || t <= it.formed)) return late(t);
  if (is_behind) {
    connection_.write(0, ahead_, 1, bytes);
  } else {
    catch_up(t);
    connection_.write(0, t, 1, bytes, index);
  }
  const bool is_held = connection_.take_setback() == Fate::held;
  if (is_behind || it.through < it.written) [[unlikely]] {
    ahead_ = std::max(ahead_, t);
    has_failed_ = !run_ahead(t, bytes);
    static_cast<void>(connection_.take_setback());
    return late(t);
  }
  Passage passage;
  passage.arrival = it.through_arrival;
  if (is_held) passage.held_up_by = Fate::held;
  // Without a loss, nothing that is written later can change the acknowledgement.
  while (!connection_.is_recovering() && connection_.next() != SimInstant::never()) take_step();
  return passage;
}

// Simulates until the message that was sent at `t` is through; false if it never is. Later messages
// can show the loss sooner than the timer. They are not known yet, so they are assumed to come at
// the mean pace so far. A stream of etcd changes its pace with the leader, so it takes the last
// gap.
bool OneWayConnection::run_ahead(SimInstant t, std::int64_t bytes) {
  const Connection::Sending& it = connection_.sending(0);
  std::int64_t message = it.written;
  Duration pace = messages_ > 1 ? (t - first_message_) / (messages_ - 1) : Duration{};
  SimInstant closes = SimInstant::never();
  if (redial_) {
    if (t > redial_->written) pace = t - redial_->written;
    closes = std::max(ahead_, redial_->read + Redial::kReadTimeout);
  }
  const SimInstant last = std::min({next_crash_, closes, SimInstant{kLongestTime.ns}});
  const auto redial_time = [&](SimInstant sent) {
    if (!law_.redial_after) return SimInstant::never();
    const Duration age = law_.redial_least_age.value_or(Duration{});
    return std::max({ahead_, sent + *law_.redial_after, *connected_ + age});
  };
  const auto [one, other] = expected_.value_or(std::pair(Series{t, pace}, Series{}));
  SimInstant redials = redial_time(t);
  while (it.through < message) {
    if (ahead_ >= redials) {
      constexpr Duration kLongestWait = minutes(15);  // about as long as TCP itself tries
      if (!redial(std::min(last, t + kLongestWait))) return false;
      connection_.write(0, ahead_, 1, bytes);
      message = it.written;
      redials = redial_time(ahead_);
      continue;
    }
    const SimInstant later = connection_.may_send(0)
                                 ? std::min(one.after(ahead_), other.after(ahead_))
                                 : SimInstant::never();
    ahead_ = std::min({connection_.next(), later, last, redials});
    if (ahead_ == closes) {
      connection_.restart();
      redial_->is_dialling = true;
    }
    if (ahead_ == last) return false;
    if (ahead_ == redials) continue;
    if (ahead_ < connection_.next()) {
      connection_.write(0, ahead_, 1, bytes);
    } else if (!take_step()) {
      return false;
    }
  }
  return true;
}

// What becomes of a message sent at `t` that shares the fate of the last late one.
Passage OneWayConnection::late(SimInstant t) const {
  const Connection::Sending& it = connection_.sending(0);
  const Fate cause = connection_.first_cut() <= t ? Fate::cut : Fate::lost;
  Passage passage;
  if (has_failed_) {
    passage.fate = cause;
  } else {
    passage.arrival = it.through_arrival;
    passage.held_up_by = cause;
    passage.waited = it.through_left - t;
  }
  return passage;
}

SimInstant OneWayConnection::next_interruption(SimInstant t) {
  if (t > ahead_) catch_up(t);
  const bool suffers = t <= ahead_ || connection_.is_recovering();
  if (suffers && connection_.first_cut() != SimInstant::never()) return t;
  return connection_.next_interruption(t);
}

}  // namespace flatline::world
