#include "world/link_extras.hpp"

#include <algorithm>

namespace flatline::world {
namespace {

Fate fate_of(const Transmission& transmission) {
  return transmission.is_lost ? Fate::lost : Fate::delivered;
}

}  // namespace

Duration Link::Extras::extra_delay(SimInstant t) {
  Duration sum{};
  if (!detours) return sum;
  auto& [shifts, backlogs, awake, next_waking] = *detours;
  for (RouteShift& shift : shifts) sum += shift.at(t);
  if (t >= next_waking) {
    awake = 0;
    next_waking = SimInstant::never();
    for (Backlog& backlog : backlogs) {
      if (backlog.at(t).ns == 0 && backlog.steady_until(t) > t) {
        next_waking = std::min(next_waking, backlog.steady_until(t));
      } else if (Backlog& place = backlogs[awake++]; &place != &backlog) {
        std::swap(place, backlog);
      }
    }
  }
  for (std::size_t b = 0; b < awake; ++b) sum += backlogs[b].at(t);
  return std::min(sum, kLongestTime);
}

SimInstant Link::Extras::Detours::steady_until(SimInstant t) const {
  SimInstant until = SimInstant::never();
  for (const RouteShift& shift : shifts) until = std::min(until, shift.steady_until(t));
  for (const Backlog& backlog : backlogs) until = std::min(until, backlog.steady_until(t));
  return until;
}

std::optional<Transmission> Link::steered(SimInstant t) {
  LinkSteering* const steering = extras_->steering;
  if (steering == nullptr || partitions_.covers(t)) return std::nullopt;
  return steering->transmit(t, t, bursts_ && bursts_->state.bad_at(t));
}

Passage Link::transmit_specially(SimInstant t, std::uint64_t index, std::int64_t bytes) {
  Extras& extras = *extras_;
  // One object on all ways out, as in transmit().
  Passage passage = extras.connection ? extras.connection->transmit(t, index, bytes)
                    : extras.asked    ? extras.asked->transmit(t, bytes)
                                      : Passage{};
  if (extras.connection || extras.asked) return passage;
  // Moves on with every message that is offered, lost or not.
  std::uint64_t bits = delay_draws_.bits(index);
  Duration extra = shift_ + extras.extra_delay(t);
  const std::optional<Transmission> decided = steered(t);
  // The draw of a part of a mixture does not give the steered delay in the whole mixture.
  const bool has_delay = decided && decided->delay && !extras.correlated;
  if (decided && decided->delay) bits = decided->delay->bits;
  if (extras.correlated) bits = extras.correlated->next(t, bits);
  if (extras.recorded) {
    const std::size_t place = extras.recorded->place_at(t);
    const RecordedPlaces& record = *extras.recorded->record().places;
    if (!record.draws.empty()) bits = record.draws[place];
    extra += record.stalled(place);
  }
  Fate fate = decided ? fate_of(*decided) : met(t, index);
  extras.hold_ups.forget_before(t);
  // What is lost on the link does not wait for it.
  if (extras.queue && fate == Fate::delivered && bytes != kPastQueue) {
    const std::optional<Duration> passing = extras.queue->pass(t, bytes);
    if (passing) extra += *passing;
    if (!passing) fate = Fate::lost;
  }
  passage.fate = fate;
  if (fate != Fate::delivered) return passage;
  if (const SimInstant leaves = extras.hold_ups.defer(t); leaves > t) {
    extra += leaves - t;
    passage.held_up_by = Fate::held;
  }
  passage.arrival = t + on_way(has_delay ? decided->delay->time : Duration{delay_(bits)}, extra);
  if (fifo_) passage.arrival = last_arrival_ = std::max(passage.arrival, last_arrival_);
  if (copies_ && copies_->chance.hits(copies_->draws.bits(index))) {
    passage.duplicate = arrival_after(t, copies_->delay_draws.bits(index), extra);
  }
  return passage;
}

}  // namespace flatline::world
