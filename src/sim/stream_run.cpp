// Many heartbeats of one pair at once. Between two faults, a sender's heartbeats depend on nothing
// but their draws: they are made in blocks, and as long as none overtakes another the account takes
// them in as runs. Whatever else happens is left to StreamPair::handle, one event at a time.

#include <algorithm>

#include "flatline/base/lanes.hpp"
#include "sim/stop_flag.hpp"
#include "sim/stream_engine.hpp"

namespace flatline::sim {
namespace {

constexpr std::int64_t kBlock = 512;
// A run shorter than this was hardly worth the try.
constexpr std::size_t kWorthIt = 16;
constexpr int kLongestPause = 512;

}  // namespace

// Nothing sent later arrives before this.
SimInstant StreamPair::arrivals_before(SimInstant before) const {
  return timer_ < before ? timer_ + nanoseconds(1) : before;
}

bool StreamPair::may_run() const {
  const bool calm = sender_.up && !sender_.stalled && !overdue_ && monitor_.up &&
                    !monitor_.stalled && inbox_.empty();
  return calm && newest_ == sender_.incarnation && link_.runs() && account_->can_run();
}

// Goes on up to the next fault, cut, hold-up or `last`, or until a heartbeat overtakes another.
// False if `*stop` was set.
bool StreamPair::run_many(SimInstant last, const std::atomic<bool>* stop) {
  SimInstant before = std::min({last, sender_.faults.at(), monitor_.faults.at()});
  if (clock_.ns < 0) before = std::min(before, SimInstant{0});
  before = std::min(before, link_.next_interruption(clock_));
  RunBuffer& buffer = stage_->run_buffer;
  std::size_t taken = 0;
  bool go_on = before > clock_ && take_flights(buffer), stopped = false;
  if (go_on) {
    for (bool ordered = true; ordered && !stopped;) {
      if (calm_finder_ != nullptr && to_simulate_ <= 0 && timer_ < before)
        taken += static_cast<std::size_t>(pass_calm(buffer, before));
      make_beats(buffer, before);
      const std::size_t in_order = take_in_order(buffer, before);
      taken += in_order;
      // Whatever could be taken and was not was overtaken.
      ordered = buffer.count == 0 ||
                *std::min_element(buffer.at.data(), buffer.at.data() + buffer.count) >=
                    arrivals_before(before);
      if (timer_ >= before) break;
      stopped = is_set(stop);
    }
    give_back_flights(buffer);
  }
  next_pause_ = taken >= kWorthIt ? 0 : std::min(2 * next_pause_ + 1, kLongestPause);
  pause_ = next_pause_;
  return !stopped;
}

// What is on its way becomes the front of the buffer, if it arrives in order.
bool StreamPair::take_flights(RunBuffer& buffer) {
  buffer.count = 0;
  buffer.make_room(arrivals_.size());
  NewestSeen last = account_->newest_seen();
  SimInstant arrival = SimInstant::before_all();
  bool ordered = true;
  account_->flights().for_each([&](const Flight& flight) {
    ordered = ordered && buffer.count < arrivals_.size() &&
              flight.incarnation == last.incarnation && flight.seq > last.seq &&
              flight.sent > last.sent && flight.arrival > arrival;
    if (!ordered) return;
    last = {flight.sent, flight.seq, flight.incarnation};
    arrival = flight.arrival;
    buffer.sent[buffer.count] = flight.sent;
    buffer.at[buffer.count] = flight.arrival;
    buffer.seq[buffer.count++] = flight.seq;
  });
  // More arrive than the account waits for if some are of a process that is gone.
  if (!ordered || buffer.count != arrivals_.size()) return false;
  arrivals_.clear();
  account_->take_over_flights();
  return true;
}

// Adds a block of the heartbeats that are sent before `before`.
void StreamPair::make_beats(RunBuffer& buffer, SimInstant before) {
  if (timer_ >= before) return;
  const std::int64_t expected = (before - timer_).ns / push_->interval.ns;
  std::int64_t most = std::min(expected + 2, kBlock);
  if (calm_finder_ != nullptr) most = std::min(most, to_simulate_);
  if (!sender_clock_.perfect())
    return make_beats_by_clock(buffer, before, static_cast<std::size_t>(most));
  const std::int64_t first = schedule_.index();
  const std::size_t n = make_sends(buffer, schedule_, before, static_cast<std::size_t>(most));
  timer_ = {schedule_.due().ns};
  to_simulate_ -= static_cast<std::int64_t>(n);
  send(buffer, first, n);
}

// Sends the n heartbeats that were made, from number `first` on. REQUIRES: n > 0.
void StreamPair::send(RunBuffer& buffer, std::int64_t first, std::size_t n) {
  link_.transmit_run(std::span(buffer.made).first(n), address_of(first),
                     push_->bytes + kHeaderBytes, std::span(buffer.fates).first(n));
  const std::size_t losses = buffer.sort_out(first, n);
  account_->lost_run(std::span(buffer.lost).first(losses), buffer.count > 0);
  const auto sent = static_cast<std::int64_t>(n);
  account_->sent_run(buffer.made[n - 1], sent, sent - static_cast<std::int64_t>(losses));
  if (buffer.made[0].ns >= 0) sent_ += sent;
}

// Writes when the next heartbeats of the schedule are sent, and returns how many they are.
std::size_t StreamPair::make_sends(RunBuffer& buffer, protocol::BeatSchedule& schedule,
                                   SimInstant before, std::size_t most) const {
  buffer.make_room(most);
  if (push_->jitter_of != protocol::JitterOf::none)
    jitter_.fill(address_of(schedule.index() + 1), std::span(buffer.bits).first(most));
  const std::size_t n =
      schedule.advance_run(buffer.bits, {before.ns}, std::span(buffer.due).first(most));
  lanes::copy_instants(buffer.due.data(), n, buffer.made.data());
  return n;
}

// Hands over those that arrive in order of their numbers and before all others; returns how many.
std::size_t StreamPair::take_in_order(RunBuffer& buffer, SimInstant before) {
  const std::span<const SimInstant> at(buffer.at.data(), buffer.count);
  const std::size_t n = buffer.in_order(arrivals_before(before));
  if (n == 0) return 0;
  clock_ = at[n - 1];
  account_->observe_run({std::span(buffer.sent).first(n), at.first(n),
                         std::span(buffer.seq).first(n), stamp(buffer, n)});
  if (clock_.ns >= 0) arrived_ += static_cast<std::int64_t>(n);
  buffer.drop(n);
  return n;
}

void StreamPair::give_back_flights(const RunBuffer& buffer) {
  for (std::size_t i = 0; i < buffer.count; ++i) {
    fly({buffer.sent[i], sender_clock(buffer.sent[i]), buffer.at[i], buffer.seq[i],
         sender_.incarnation});
  }
}

}  // namespace flatline::sim
