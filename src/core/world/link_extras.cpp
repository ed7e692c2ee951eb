#include "world/link_extras.hpp"

#include <algorithm>

namespace flatline::world {
namespace {

Fate fate_of(const Transmission& transmission) {
  return transmission.is_lost ? Fate::lost : Fate::delivered;
}

}  // namespace

StatesAhead::Sojourn StatesAhead::at(SimInstant t) {
  while (known_.empty() || known_.back().until <= t) {
    // The state at the end of what is known: the next one.
    const SimInstant from = known_.empty() ? t : known_.back().until;
    const bool bad = state_.bad_at(from);
    known_.push_back({state_.until(), bad});
  }
  return *std::partition_point(known_.begin(), known_.end(),
                               [t](const Sojourn& each) { return each.until <= t; });
}

void StatesAhead::forget_before(SimInstant t) {
  while (!known_.empty() && known_.front().until <= t) known_.pop_front();
}

Duration Link::Extras::extra_delay(SimInstant t) {
  Duration sum{};
  if (!detours) return sum;
  for (RouteShift& shift : detours->shifts) sum += shift.at(t);
  for (Backlog& backlog : detours->backlogs) sum += backlog.at(t);
  return std::min(sum, kLongestTime);
}

SimInstant Link::Extras::Detours::steady_until(SimInstant t) const {
  SimInstant until = SimInstant::never();
  for (const RouteShift& shift : shifts) until = std::min(until, shift.steady_until(t));
  for (const Backlog& backlog : backlogs) until = std::min(until, backlog.steady_until(t));
  return until;
}

std::optional<Transmission> Link::steered(SimInstant sent, SimInstant at) {
  LinkSteering* const steering = extras_->steering;
  if (steering == nullptr) return std::nullopt;
  partitions_.forget_before(sent);
  if (partitions_.start_after(at) <= at) return std::nullopt;
  if (!bursts_) return steering->transmit(sent, at, false);
  const std::unique_ptr<Connection>& connection = extras_->connection;
  return steering->transmit(
      sent, at, connection ? connection->states->at(at).bad : bursts_->state.bad_at(at));
}

Passage Link::transmit_specially(SimInstant t, std::uint64_t index, std::int64_t bytes) {
  Extras& extras = *extras_;
  if (extras.connection) {
    partitions_.forget_before(t);
    if (extras.connection->states) extras.connection->states->forget_before(t);
  }
  // Moves on with every message that is offered, lost or not.
  std::uint64_t bits = delay_draws_.bits(index);
  Duration extra = shift_ + extras.extra_delay(t);
  const std::optional<Transmission> decided = steered(t, t);
  Duration steered_by{};
  if (decided && decided->delay) {
    bits = decided->delay->bits;
    // The draw of a part of a mixture does not give that delay in the whole mixture.
    if (!extras.correlated) steered_by = decided->delay->time - Duration{delay_(bits)};
    extra += steered_by;
  }
  if (extras.correlated) bits = extras.correlated->next(t, bits);
  if (extras.recorded) {
    const std::size_t place = extras.recorded->place_at(t);
    const RecordedPlaces& record = *extras.recorded->record().places;
    if (!record.draws.empty()) bits = record.draws[place];
    extra += record.stalled(place);
  }
  Passage passage;
  if (extras.connection && t < extras.connection->reset) {
    passage.fate = extras.connection->reset_by;
    return passage;
  }
  Fate fate = decided             ? fate_of(*decided)
              : extras.connection ? met_by(t, loss_draws_.bits(index))
                                  : met(t, index);
  extras.hold_ups.forget_before(t);
  // What is lost on the link does not wait for it.
  if (extras.queue && fate == Fate::delivered) {
    const std::optional<Duration> passing = extras.queue->pass(t, bytes);
    if (passing) extra += *passing;
    if (!passing) fate = Fate::lost;
  }
  if (extras.connection) return transmit_reliably(t, index, fate, on_way({delay_(bits)}, extra));
  passage.fate = fate;
  if (fate != Fate::delivered) return passage;
  if (const SimInstant leaves = extras.hold_ups.defer(t); leaves > t) {
    extra += leaves - t;
    passage.held_up_by = Fate::held;
  }
  passage.arrival = arrival_after(t, bits, extra);
  if (copies_ && copies_->chance.hits(copies_->draws.bits(index))) {
    passage.duplicate = arrival_after(t, copies_->delay_draws.bits(index), extra - steered_by);
  }
  return passage;
}

// By the time each transmission is made; the message's delay is the same whichever gets through.
Passage Link::transmit_reliably(SimInstant t, std::uint64_t index, Fate first, Duration way) {
  Connection& connection = *extras_->connection;
  const Duration longest = std::max(connection.law.longest_timeout, connection.law.first_timeout);
  Passage passage;
  Fate now = first;
  SimInstant at = t;
  Duration timeout = connection.law.first_timeout;
  for (std::int64_t k = 1; now != Fate::delivered && k <= connection.law.retries; ++k) {
    at += timeout;
    timeout = std::min(2 * timeout, longest);
    // Later than anything happens.
    if (at.ns > kLongestTime.ns) break;
    const std::optional<Transmission> decided = steered(t, at);
    now = decided ? fate_of(*decided)
                  : met_by(at, connection.retries.bits(64 * index + static_cast<std::uint64_t>(k)));
  }
  if (now != Fate::delivered) {
    passage.fate = first;
    connection.reset = at + timeout;
    connection.reset_by = first;
    connection.held_up_by = Fate::delivered;
    connection.last_arrival = SimInstant::before_all();
    return passage;
  }
  const SimInstant leaves = extras_->hold_ups.defer(at);
  if (first == Fate::delivered && leaves > at) first = Fate::held;
  passage.arrival = connection.line_up(leaves + way, first);
  passage.held_up_by = connection.held_up_by;
  return passage;
}

// What a transmission at `t`, now or later, meets.
Fate Link::met_by(SimInstant t, std::uint64_t bits) {
  if (partitions_.start_after(t) <= t) return Fate::cut;
  if (!may_lose_) return Fate::delivered;
  std::optional<StatesAhead>& states = extras_->connection->states;
  const Chance& now = states && states->at(t).bad ? bursts_->loss : loss_good_;
  return now.hits(bits) ? Fate::lost : Fate::delivered;
}

}  // namespace flatline::world
