// Many heartbeats of one pair at once. Between two faults, a sender's heartbeats depend on nothing
// but their draws: they are made in blocks, and the account takes them in as runs. Only those that
// overtake, are overtaken or come again go one at a time. Faults are left to StreamPair::handle.

#include <algorithm>
#include <utility>

#include "base/lanes.hpp"
#include "sim/stop_flag.hpp"
#include "sim/stream/stream_engine.hpp"

namespace flatline::sim {
namespace {

constexpr std::int64_t kBlock = 1024;
// A run shorter than this was hardly worth the try.
constexpr std::size_t kWorthIt = 16;
constexpr int kLongestPause = 512;

// If heartbeat i of the buffer comes twice, its entry is number `next`, which then moves on.
const RunBuffer::DuplicatedHeartbeat* take_twice(const RunBuffer& buffer, std::size_t& next,
                                                 std::size_t i) {
  if (next == buffer.duplicated.size() || buffer.duplicated[next].seq != buffer.seq[i])
    return nullptr;
  return &buffer.duplicated[next++];
}

// A run ends with a heartbeat that comes twice, and before one that was sent again.
SeqNo last_of_run(const RunBuffer& buffer, std::size_t twice, std::size_t resent) {
  if (twice < buffer.duplicated.size()) return buffer.duplicated[twice].seq;
  return {resent < buffer.resent.size() ? buffer.resent[resent].seq.value - 1 : INT64_MAX};
}

}  // namespace

// Nothing sent later arrives before this.
SimInstant StreamPair::arrivals_before(SimInstant before) const {
  return timer_ < before ? timer_ + nanoseconds(1) : before;
}

bool StreamPair::may_run() const {
  const bool calm = sender_.up && !sender_.stalled && !overdue_ && monitor_.up &&
                    !monitor_.stalled && inbox_.empty();
  return calm && newest_ == sender_.incarnation && account_->can_run();
}

// Goes on up to the next fault, cut, hold-up or `last`. False if `*stop` was set.
bool StreamPair::run_many(SimInstant last, const std::atomic<bool>* stop) {
  SimInstant before = std::min({last, sender_.faults.at(), monitor_.faults.at()});
  if (clock_.ns < 0) before = std::min(before, SimInstant{0});
  before = std::min(before, link_.next_interruption(clock_));
  RunBuffer& buffer = stage_->run_buffer;
  std::size_t taken = 0;
  bool stopped = false;
  if (before > clock_) {
    buffer.count = 0;
    taken += take_arrivals(buffer, before);
    while (timer_ < before && !stopped) {
      if (calm_finder_ != nullptr && to_simulate_ <= 0) {
        taken +=
            static_cast<std::size_t>(catch_up() ? pass_calm(buffer, before) : wait_for_calm(0));
      }
      make_beats(buffer, before);
      taken += take_arrivals(buffer, before);
      stopped = is_set(stop);
    }
    for (Cursor cursor; cursor.next < buffer.count;) fly_next(buffer, cursor);
    buffer.duplicated.clear();
    buffer.resent.clear();
  }
  next_pause_ = taken >= kWorthIt ? 0 : std::min(2 * next_pause_ + 1, kLongestPause);
  pause_ = next_pause_;
  return !stopped;
}

// A clock that wanders keeps all its steps within a block, so these count too.
std::int64_t StreamPair::block_of(const scenario::Scenario& scenario) {
  const auto wanders = [](const world::ClockRule& rule) { return rule.wander_ppm.value_or(0) > 0; };
  if (std::none_of(scenario.world.clocks.begin(), scenario.world.clocks.end(), wanders))
    return kBlock;
  const Duration longest = world::Clock::kWanderStep * (8 * kBlock);
  return std::clamp<std::int64_t>(longest.ns / scenario.push.interval.ns, 1, kBlock);
}

// Adds a block of the heartbeats that are sent before `before`.
void StreamPair::make_beats(RunBuffer& buffer, SimInstant before) {
  if (timer_ >= before) return;
  const std::int64_t expected = (before - timer_).ns / push_->interval.ns;
  std::int64_t most = std::min(expected + 2, longest_block_);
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
                     push_->bytes + kHeaderBytes, std::span(buffer.fates).first(n),
                     buffer.incidents);
  const std::size_t losses = buffer.sort_out(first, n);
  tell_losses(buffer, losses);
  const auto sent = static_cast<std::int64_t>(n);
  account_->sent_run(buffer.made[n - 1], sent, sent - static_cast<std::int64_t>(losses));
  if (buffer.made[0].ns >= 0) sent_ += sent;
}

// A heartbeat that is late by a loss explains a false alarm as a lost one does.
void StreamPair::tell_losses(RunBuffer& buffer, std::size_t losses) {
  SimInstant* const lost = buffer.lost.data();
  SimInstant* const late = lost + losses;
  SimInstant* end = late;
  for (const std::size_t message : buffer.incidents.late) *end++ = buffer.made[message];
  if (lost != late && late != end) std::inplace_merge(lost, late, end);
  account_->lost_run({lost, end}, buffer.count > 0);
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

// Hands over all that arrive before any that is not yet made; returns how many. Those in arrivals_
// are older than those in the buffer. One goes there only if a later one or it comes first.
std::size_t StreamPair::take_arrivals(RunBuffer& buffer, SimInstant before) {
  const SimInstant limit = arrivals_before(before);
  const SimInstant* const first_arrivals = buffer.first_arrivals();
  Cursor cursor;
  std::size_t taken = 0;
  for (;;) {
    const std::size_t next = cursor.next;
    const SimInstant newer = next < buffer.count ? first_arrivals[next] : SimInstant::never();
    const SimInstant older = arrivals_.empty() ? SimInstant::never() : arrivals_.front().at;
    if (std::min(older, newer) >= limit) break;
    if (older <= newer) {
      clock_ = older;
      arrive(next_arrival());
      ++taken;
    } else if (const SeqNo last = last_of_run(buffer, cursor.twice, cursor.resent);
               buffer.at[next] == newer && buffer.seq[next] <= last && catch_up()) {
      take_run(buffer, cursor, buffer.in_order(first_arrivals, next, limit, last));
      taken += cursor.next - next;
    } else {
      fly_next(buffer, cursor);
    }
  }
  buffer.drop(cursor.next);
  buffer.duplicated.erase(buffer.duplicated.begin(),
                          buffer.duplicated.begin() + static_cast<std::ptrdiff_t>(cursor.twice));
  buffer.resent.erase(buffer.resent.begin(),
                      buffer.resent.begin() + static_cast<std::ptrdiff_t>(cursor.resent));
  return taken;
}

void StreamPair::take_run(RunBuffer& buffer, Cursor& cursor, std::size_t end) {
  const std::size_t begin = std::exchange(cursor.next, end), n = end - begin;
  clock_ = buffer.at[end - 1];
  const auto sent = std::span(buffer.sent).subspan(begin, n);
  account_->observe_run({sent, std::span(buffer.at).subspan(begin, n),
                         std::span(buffer.seq).subspan(begin, n), stamp(buffer, sent)});
  stage_->in_runs += static_cast<std::int64_t>(n);
  if (clock_.ns >= 0) arrived_ += static_cast<std::int64_t>(n);
  if (const RunBuffer::DuplicatedHeartbeat* const twice =
          take_twice(buffer, cursor.twice, end - 1)) {
    fly({sent.back(), sender_clock(sent.back()), std::max(twice->original, twice->copy), twice->seq,
         sender_.incarnation, twice->copy >= twice->original});
  }
}

// From here on the next in the buffer goes by itself.
void StreamPair::fly_next(const RunBuffer& buffer, Cursor& cursor) {
  const std::size_t i = cursor.next++;
  const SimInstant sent = buffer.sent[i];
  const LocalInstant stamp = sender_clock(sent);
  if (!sender_clock_.perfect()) sender_clock_.forget_before(sent);
  const RunBuffer::DuplicatedHeartbeat* const twice = take_twice(buffer, cursor.twice, i);
  const bool is_resent =
      cursor.resent < buffer.resent.size() && buffer.resent[cursor.resent].seq == buffer.seq[i];
  const Duration waited = is_resent ? buffer.resent[cursor.resent++].waited : Duration{};
  fly({sent + waited, stamp, twice != nullptr ? twice->original : buffer.at[i], buffer.seq[i],
       sender_.incarnation});
  if (twice != nullptr) fly({sent, stamp, twice->copy, twice->seq, sender_.incarnation, true});
}

}  // namespace flatline::sim
