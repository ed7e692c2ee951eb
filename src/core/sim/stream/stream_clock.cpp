// Runs of heartbeats from a sender whose clock is wrong. The sender's schedule follows that clock.

#include <algorithm>

#include "sim/stream/stream_engine.hpp"

namespace flatline::sim {

// As make_beats(), but takes at most `most` heartbeats from the schedule.
void StreamPair::make_beats_by_clock(RunBuffer& buffer, SimInstant before, std::size_t most) {
  constexpr world::Face kFace = world::Face::monotonic;
  // Do not read the clock at `before`: that could mean simulating years of clock wander.
  const LocalInstant beyond{std::max(kLongestTime.ns, schedule_.due().ns) + 1};
  const protocol::BeatSchedule start = schedule_;
  const std::size_t due = make_sends(buffer, schedule_, {beyond.ns}, most);
  const bool may_skip = sender_clock_.overshoot() >= schedule_.shortest_gap();
  SimInstant timer = timer_;
  std::size_t i = 0, in_a_row = 0;
  const auto send_row = [&] {
    if (in_a_row > 0)
      send(buffer, start.index() + static_cast<std::int64_t>(i - in_a_row), in_a_row);
    in_a_row = 0;
  };
  for (; i < due && timer < before; ++i) {
    const LocalInstant next = i + 1 < due ? buffer.due[i + 1] : schedule_.due();
    // If several heartbeats are due when the timer fires, only the last is sent.
    if (may_skip && next <= sender_clock_.at(timer, kFace)) {
      send_row();
      continue;
    }
    buffer.made[in_a_row++] = timer;
    timer = sender_clock_.when(next, kFace, timer);
  }
  send_row();
  // The clock usually drops its history in stamp(), which is not called if all heartbeats were
  // lost.
  if (buffer.count == 0) sender_clock_.forget_before(timer_);
  timer_ = timer;
  if (i == due) return;
  schedule_ = start;
  schedule_.advance_run(buffer.bits, beyond, std::span(buffer.due).first(i));
}

// What the sender's clock showed when these heartbeats left. The clock then drops its earlier
// history.
std::span<const LocalInstant> StreamPair::stamp(RunBuffer& buffer,
                                                std::span<const SimInstant> sent) {
  if (sender_clock_.perfect()) return {};
  buffer.stamps.resize(sent.size());
  for (std::size_t i = 0; i < sent.size(); ++i)
    buffer.stamps[i] = sender_clock_.at(sent[i], world::Face::monotonic);
  sender_clock_.forget_before(sent.back());
  return buffer.stamps;
}

}  // namespace flatline::sim
