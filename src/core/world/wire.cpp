// Decides loss and delay for the packets of one direction of a TCP connection. Their fates are
// drawn a block at a time where the link allows that.
#include "world/wire.hpp"

#include <utility>

#include "world/steering.hpp"

namespace flatline::world {
namespace {

LinkLaw for_packets(LinkLaw law) {
  law.transport = Transport::udp;
  law.order = Order::any;
  law.duplicate = 0;
  return law;
}

}  // namespace

Wire::Wire(LinkParts parts, const random::StreamFactory& streams, SimInstant begin)
    : may_draw_ahead_(for_packets(parts.law).draws_each_delay() && !parts.shared_queue &&
                      parts.conditions.shifts.empty() && parts.conditions.backlogs.empty()),
      steering_(parts.conditions.steering),
      median_delay_(Duration{parts.law.delay(std::uint64_t{1} << 63)} + parts.law.shift),
      link_(for_packets(std::move(parts.law)), streams, parts.name, std::move(parts.conditions),
            begin, std::move(parts.shared_queue)) {}

Wire::Outcome Wire::carry_alone(SimInstant t, std::uint64_t index, std::int64_t bytes) {
  drawn_.now = t;
  const Passage passage = link_.transmit(t, index, bytes);
  if (passage.fate != Fate::delivered) return {SimInstant::never(), passage.fate};
  return {drawn_.last_arrival = std::max(drawn_.last_arrival, passage.arrival), passage.held_up_by};
}

// The packet is lost, or not in the block.
Wire::Outcome Wire::carry_undrawn(SimInstant t, std::uint64_t index, std::int64_t bytes) {
  if (drawn_.has(t, index)) {
    drawn_.now = t;
    return {SimInstant::never(), Fate::lost};
  }
  // A block pays only if its packets come in sequence, and the link stays as it is.
  constexpr std::uint64_t kEnoughInSequence = 8;
  const bool has_used_block = index == drawn_.first + kBlock && t < drawn_.until;
  in_sequence_ = index == next_index_ ? in_sequence_ + 1 : 0;
  next_index_ = index + 1;
  if (may_draw_ahead_ && (has_used_block || in_sequence_ >= kEnoughInSequence))
    draw_block(t, index + 1);
  return carry_alone(t, index, bytes);
}

std::span<SimInstant> Wire::room_for(SimInstant t, std::uint64_t index, std::size_t count,
                                     SimInstant until) {
  if (!arrivals_) arrivals_ = std::make_unique<std::array<SimInstant, kBlock>>();
  drawn_ = {arrivals_->data(), index, count, t, until, drawn_.now, drawn_.last_arrival};
  return {arrivals_->data(), count};
}

void Wire::draw_block(SimInstant t, std::uint64_t index) {
  in_sequence_ = 0;
  SimInstant until = link_.next_interruption(t);
  if (steering_ != nullptr) until = std::min(until, steering_->next_window(t));
  if (until <= t) return;
  std::array<SimInstant, kBlock> sent;
  sent.fill(t);
  link_.preview_run(sent, index,
                    room_for(t, index, kBlock, std::min(until, link_.losing(t).until)));
}

bool Wire::draw_steered(SimInstant t, std::uint64_t index) {
  if (steering_ == nullptr || !may_draw_ahead_ || drawn_.has(t, index) ||
      steering_->next_window(t) > t)
    return false;
  if (t >= uninterrupted_until_) uninterrupted_until_ = link_.next_interruption(t);
  if (t >= uninterrupted_until_) return false;
  const Passage passage = link_.transmit(t, index, kPastQueue);
  room_for(t, index, 1, t + nanoseconds(1))[0] =
      passage.fate == Fate::delivered ? passage.arrival : SimInstant::never();
  return true;
}

}  // namespace flatline::world
