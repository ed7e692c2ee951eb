#include "sim/accounting/pair_log.hpp"

#include <algorithm>
#include <tuple>

namespace flatline::sim {

Flight* Flights::find_later(SimInstant now, Incarnation incarnation, SeqNo seq) {
  Flight* flight = std::partition_point(all_.begin(), all_.end(), [&](const Flight& f) {
    return std::tie(f.incarnation, f.seq) < std::tie(incarnation, seq);
  });
  for (; flight != all_.end() && flight->seq == seq && flight->incarnation == incarnation;
       ++flight) {
    if (!flight->landed && flight->arrival <= now) return flight;
  }
  return nullptr;
}

void Flights::drop_landed() {
  const Flight* first = all_.begin();
  while (first != all_.end() && first->landed) ++first;
  if (first != all_.begin()) all_.drop_before(first);
}

void Flights::forget_arrived(SimInstant t) {
  for (Flight& flight : all_) flight.landed = flight.landed || flight.arrival < t;
  drop_landed();
}

void Flights::forget_unread(SimInstant now, Incarnation incarnation) {
  for (Flight& flight : all_) {
    if (!flight.landed && (flight.incarnation >= incarnation || flight.arrival > now)) break;
    flight.landed = true;
  }
  drop_landed();
}

PairLog::Troubles& PairLog::troubles() {
  if (!troubles_) troubles_ = std::make_unique<Troubles>();
  return *troubles_;
}

void PairLog::lose(SimInstant sent) {
  Fifo<SimInstant>& lost = troubles().lost;
  if (lost.empty() || lost.back() <= last_on_way_) lost.push(sent);
}

void PairLog::lose(std::span<const SimInstant> sent, bool others) {
  if (sent.empty()) return;
  Fifo<SimInstant>& lost = troubles().lost;
  if (!others) sent = sent.first(lost.empty() ? 1 : 0);
  for (const SimInstant at : sent) lost.push(at);
}

void PairLog::note(qos::Cause what, SimInstant at) {
  Fifo<Note>& notes = troubles().notes;
  for (const Note* note = notes.end(); note != notes.begin();) {
    if ((--note)->at <= last_on_way_) break;
    if (note->what == what) return;
  }
  notes.push({at, what});
}

qos::Causes PairLog::Troubles::noted(SimInstant after, SimInstant before) const {
  qos::Causes causes;
  const Note* note = std::partition_point(notes.begin(), notes.end(),
                                          [&](const Note& n) { return n.at <= after; });
  for (; note != notes.end() && note->at < before; ++note) causes.add(note->what);
  return causes;
}

// Which stalls the record knows of where heartbeats were read from it. One that was a tenth as long
// as the other's had no part in it.
qos::Causes PairLog::Troubles::recorded(SimInstant after, SimInstant before) const {
  const world::OrderedRecord& of = record->record();
  std::int64_t sender = 0, monitor = 0;
  for (SimInstant t = std::max(after + of.spacing, before - of.length); t < before;
       t += of.spacing) {
    const std::size_t place = record->place_at(t);
    const world::RecordedPlaces& known = *of.places;
    if (!known.sender_stalls.empty()) sender = std::max(sender, known.sender_stalls[place]);
    if (!known.monitor_stalls.empty()) monitor = std::max(monitor, known.monitor_stalls[place]);
  }
  qos::Causes causes;
  causes.add(qos::Cause::sender_stall, sender > monitor / 10);
  causes.add(qos::Cause::monitor_stall, monitor > sender / 10);
  return causes;
}

void PairLog::Troubles::forget(SimInstant sent) {
  if (sent >= refilled) emptied = SimInstant::never();
  if (!lost.empty() && *lost.begin() <= sent)
    lost.drop_before(std::upper_bound(lost.begin(), lost.end(), sent));
  if (!notes.empty() && notes.begin()->at <= sent)
    notes.drop_before(std::partition_point(notes.begin(), notes.end(),
                                           [&](const Note& n) { return n.at <= sent; }));
}

}  // namespace flatline::sim
