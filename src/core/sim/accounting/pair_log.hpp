#pragma once
// What is on its way from one node to another, and when something kept heartbeats from coming. The
// log only remembers; causes.hpp asks it why a monitor began to suspect.

#include <algorithm>
#include <array>
#include <cstddef>
#include <cstdint>
#include <memory>
#include <span>
#include <utility>

#include "base/fifo.hpp"
#include "flatline/base/ids.hpp"
#include "flatline/base/time.hpp"
#include "flatline/qos/cause.hpp"
#include "flatline/world/recorded.hpp"

namespace flatline::sim {

/// A heartbeat that got onto the link and that the monitor's program has not taken in.
struct Flight {
  SimInstant sent{};     ///< tcp: when the packet left that brings it.
  LocalInstant stamp{};  ///< When the program sent it, by the sender's clock.
  SimInstant arrival{};
  SeqNo seq{};
  Incarnation incarnation{};
  bool copy = false;
  bool landed = false;  ///< Taken in before older ones: only its place is left.
};

/// Heartbeats on their way, in the order of sending.
class Flights {
 public:
  [[nodiscard]] bool empty() const { return all_.empty(); }
  void add(const Flight& flight) { all_.push(flight); }
  void clear() { all_.clear(); }

  /// The one with this number that has arrived by `now`; null if it was given up. Valid until the
  /// next change.
  [[nodiscard]] Flight* find(SimInstant now, Incarnation incarnation, SeqNo seq) {
    Flight* const oldest = all_.begin();
    const bool is_oldest = !all_.empty() && oldest->seq == seq && oldest->arrival <= now &&
                           oldest->incarnation == incarnation;
    return is_oldest ? oldest : find_later(now, incarnation, seq);
  }
  /// Takes it out.
  void land(Flight* flight) {
    if (all_.size() == 1) return all_.clear();
    flight->landed = true;
    drop_landed();
  }
  /// Whether it is the oldest, and neither a copy of it nor anything of a later process is on its
  /// way.
  [[nodiscard]] bool leads(const Flight* flight) const {
    return flight == all_.begin() && all_.back().incarnation == flight->incarnation &&
           (all_.size() == 1 || flight[1].seq != flight->seq);
  }

  /// Forgets those that arrived before `t`, for nobody takes them in.
  void forget_arrived(SimInstant t);
  /// The same, but only when there is no room left.
  void save_room(SimInstant t) {
    if (all_.is_full()) forget_arrived(t);
  }
  /// Forgets the oldest ones if they are of older processes and have come: the monitor's program
  /// has put them aside.
  void forget_unread(SimInstant now, Incarnation incarnation);

  /// When the oldest was sent; never() if there is none.
  [[nodiscard]] SimInstant oldest_sent() const {
    return empty() ? SimInstant::never() : all_.begin()->sent;
  }

  /// Calls use(flight) for those of a process with a number below `below`, the oldest first.
  template <typename Use>
  void for_each_until(Incarnation incarnation, SeqNo below, Use&& use) const {
    for (const Flight& flight : all_) {
      if (flight.incarnation > incarnation) return;
      if (flight.incarnation < incarnation) continue;
      if (flight.seq >= below) return;
      if (!flight.landed) use(flight);
    }
  }

 private:
  [[nodiscard]] Flight* find_later(SimInstant now, Incarnation incarnation, SeqNo seq);
  void drop_landed();
  Fifo<Flight> all_;  // the oldest has not landed
};

class PairLog {
 public:
  /// One that got onto the link.
  void on_way(const Flight& flight) {
    flights.add(flight);
    last_on_way_ = flight.sent;
  }
  /// One got onto the link, and has been taken in.
  void passed(SimInstant sent) { last_on_way_ = sent; }
  /// One that was sent now is lost.
  void lose(SimInstant sent);
  /// Many are, in the order of sending. `others`: some that were sent among them or before are
  /// still on their way.
  void lose(std::span<const SimInstant> sent, bool others);
  /// Why one that is sent at `at`, or is due then, comes late or never.
  void note(qos::Cause what, SimInstant at);
  /// Whether the sender has been late ever since a stall: a detector that counts on its schedule
  /// takes long to see that.
  void set_late(bool late) { is_late_ = late; }
  [[nodiscard]] bool is_late() const { return is_late_; }
  /// The first heartbeat after a restart of either node was sent then. Windows may be nearly empty
  /// for the time `lasting`.
  void note_empty_windows(SimInstant sent, Duration lasting) {
    troubles().emptied = sent;
    troubles_->refilled = sent + lasting;
  }
  /// Whether windows were emptied less than `time` before `sent`.
  [[nodiscard]] bool was_emptied_within(Duration time, SimInstant sent) const {
    return troubles_ != nullptr && troubles_->emptied != SimInstant::never() &&
           sent >= troubles_->emptied && sent < troubles_->emptied + time;
  }
  /// The link's delays are of a record that tells of stalls.
  void take_record(std::unique_ptr<world::RecordReader> record) {
    troubles().record = std::move(record);
  }
  /// One has come while the monitor is stalled; `host`: its whole host is.
  void hold_arrival(SimInstant at, bool host) {
    SimInstant& first = arrival_held_[host ? 1 : 0];
    first = first < at ? first : at;
  }

  /// What kept heartbeats from the monitor before `before`: those sent after `after`, and those
  /// that have come since it last took one in.
  [[nodiscard]] qos::Causes causes(SimInstant after, SimInstant before) const {
    qos::Causes causes;
    causes.add(qos::Cause::monitor_stall, arrival_held_[0] < before);
    causes.add(qos::Cause::host_stall, arrival_held_[1] < before);
    if (troubles_ == nullptr) return causes;
    causes.add(qos::Cause::loss, troubles_->any_lost(after, before));
    if (!troubles_->notes.empty()) causes.add(troubles_->noted(after, before));
    if (troubles_->record) causes.add(troubles_->recorded(after, before));
    return causes;
  }

  /// Whether nothing but losses can explain a suspicion.
  [[nodiscard]] bool has_only_losses() const {
    return !is_late_ && !holds_arrivals() &&
           (troubles_ == nullptr || (troubles_->notes.empty() && !troubles_->record &&
                                     troubles_->emptied == SimInstant::never()));
  }
  /// When those were sent that causes() takes for lost; ascending.
  [[nodiscard]] std::span<const SimInstant> lost() const {
    if (troubles_ == nullptr) return {};
    return {troubles_->lost.begin(), troubles_->lost.end()};
  }

  /// The monitor takes in what has come.
  void forget_held_arrivals() { arrival_held_.fill(SimInstant::never()); }
  [[nodiscard]] bool holds_arrivals() const {
    return arrival_held_[0] != SimInstant::never() || arrival_held_[1] != SimInstant::never();
  }
  /// Nobody asks any more about what was sent up to `sent`.
  void forget(SimInstant sent) {
    if (troubles_ != nullptr) [[unlikely]]
      troubles_->forget(sent);
  }

  Flights flights;

 private:
  struct Note {
    SimInstant at{};
    qos::Cause what{};
  };
  // Most pairs have none, and there may be millions of pairs.
  struct Troubles {
    Fifo<SimInstant> lost;  // ascending
    Fifo<Note> notes;       // the same
    std::unique_ptr<world::RecordReader> record;
    SimInstant emptied = SimInstant::never(), refilled{};
    [[nodiscard]] bool any_lost(SimInstant after, SimInstant before) const {
      const SimInstant* next = lost.begin();
      // Mostly all that is older has been forgotten.
      if (next != lost.end() && *next <= after) next = std::upper_bound(next, lost.end(), after);
      return next != lost.end() && *next < before;
    }
    [[nodiscard]] qos::Causes noted(SimInstant after, SimInstant before) const;
    [[nodiscard]] qos::Causes recorded(SimInstant after, SimInstant before) const;
    void forget(SimInstant sent);
  };
  Troubles& troubles();

  bool is_late_ = false;
  // Questions begin at the sending of a heartbeat that arrived. Of troubles in a row, with none on
  // its way in between, only the first is kept: the others change no answer.
  SimInstant last_on_way_ = SimInstant::before_all();
  std::unique_ptr<Troubles> troubles_;
  std::array<SimInstant, 2> arrival_held_{SimInstant::never(), SimInstant::never()};
};

}  // namespace flatline::sim
