#include "world/wire.hpp"

#include <utility>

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
      median_delay_(Duration{parts.law.delay(std::uint64_t{1} << 63)} + parts.law.shift),
      link_(for_packets(std::move(parts.law)), streams, parts.name, std::move(parts.conditions),
            begin, std::move(parts.shared_queue)) {}

Wire::Outcome Wire::carry_alone(SimInstant t, std::uint64_t index, std::int64_t bytes) {
  now_ = t;
  const Passage passage = link_.transmit(t, index, bytes);
  if (passage.fate != Fate::delivered) return {SimInstant::never(), passage.fate};
  return {last_arrival_ = std::max(last_arrival_, passage.arrival), passage.held_up_by};
}

Wire::Outcome Wire::carry_undrawn(SimInstant t, std::uint64_t index, std::int64_t bytes) {
  // A block pays only if its packets come in sequence, and the link stays as it is.
  constexpr std::uint64_t kEnoughInSequence = 8;
  const bool has_used_block = index == first_drawn_ + kBlock && t < drawn_until_;
  in_sequence_ = index == next_index_ ? in_sequence_ + 1 : 0;
  next_index_ = index + 1;
  if (may_draw_ahead_ && (has_used_block || in_sequence_ >= kEnoughInSequence))
    draw_block(t, index + 1);
  return carry_alone(t, index, bytes);
}

void Wire::draw_block(SimInstant t, std::uint64_t index) {
  drawn_until_ = link_.next_interruption(t);
  if (drawn_until_ <= t) return;
  drawn_until_ = std::min(drawn_until_, link_.losing(t).until);
  in_sequence_ = 0;
  first_drawn_ = index;
  if (!delays_) delays_ = std::make_unique<std::array<Duration, kBlock>>();
  std::array<SimInstant, kBlock> sent, arrival;
  sent.fill(t);
  link_.preview_run(sent, index, arrival);
  for (std::size_t i = 0; i < kBlock; ++i)
    (*delays_)[i] = arrival[i] == SimInstant::never() ? kLost : arrival[i] - t;
}

}  // namespace flatline::world
