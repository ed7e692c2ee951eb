#pragma once
// What is to come in a run. Timers that are set equally far ahead expire in the order in which they
// were set, so they need no queue: each such distance has a lane of its own.

#include <algorithm>
#include <array>
#include <cstddef>
#include <cstdint>
#include <vector>

#include "engine/event_queue.hpp"

namespace flatline::engine {

/// The contract of EventQueue, with the same order.
class Agenda {
 public:
  /// REQUIRES: as EventQueue::push().
  [[gnu::always_inline]] void push(Event event) { queue_.push(event); }
  /// The same for what is set `ahead` of now. Leaves a hint for withdraw().
  [[gnu::always_inline]] void push_ahead(const Event& event, std::int64_t ahead,
                                         std::uint32_t& hint) {
    // Nearly all take one of the first two ways, on which nothing is called.
    if (ahead == lanes_[0].ahead && lanes_[0].takes(event.at)) {
      hint = lanes_[0].add(event.at, event.order, event.data) * kLanes;
    } else if (ahead == lanes_[1].ahead && lanes_[1].takes(event.at)) {
      hint = lanes_[1].add(event.at, event.order, event.data) * kLanes + 1;
    } else {
      push_elsewhere(event.at, event.order, event.data, ahead, hint);
    }
  }
  /// Takes back what was pushed ahead, if it still lies where that hint says: then true. If not, it
  /// comes. REQUIRES: the event has not come.
  bool withdraw(const Event& event, std::uint32_t hint) {
    return lanes_[hint % kLanes].withdraw(event, hint / kLanes);
  }

  /// The next event, or nullptr if there is none. Valid until the next call of anything else.
  [[nodiscard]] const Event* next() {
    const Event* const queued = queue_.next();
    from_ = nullptr;
    if (queued != nullptr && queued->at < std::min(lanes_[0].due, lanes_[1].due)) return queued;
    return next_of_all(queued);
  }

  /// Removes what next() has just returned. REQUIRES: that was an event.
  void drop() { from_ != nullptr ? from_->drop() : queue_.drop(); }

  /// One that comes soon, about i events after the one just removed: for who wants to fetch early
  /// what it needs. Each is seen once; nullptr: none this time.
  [[nodiscard]] const Event* glimpse(std::uint32_t i) const {
    if (from_ == nullptr) return queue_.glimpse(i);
    if (from_->last - from_->first <= i) return nullptr;
    const Event& event = from_->at(from_->first + i);
    return event.data == kWithdrawn ? nullptr : &event;
  }

 private:
  static constexpr std::uint32_t kLanes = 2;
  static constexpr std::uint64_t kWithdrawn = UINT64_MAX;  // in the place of an event's data

  struct Lane {
    std::int64_t ahead = -1;
    std::int64_t due = INT64_MAX;       // its first
    std::int64_t newest = INT64_MIN;    // its last
    std::uint32_t first = 0, last = 0;  // of all that were ever in it, round and round
    std::uint32_t wrap = 15;            // the size of the ring, a power of two, less one
    std::vector<Event> ring = std::vector<Event>(16);

    [[nodiscard]] Event& at(std::uint32_t i) { return ring[i & wrap]; }
    // Whether there is room for it, and it comes last.
    [[nodiscard]] bool takes(std::int64_t expiry) const {
      return expiry > newest && last - first <= wrap;
    }
    // Word by word, as EventQueue does it.
    [[gnu::always_inline]] std::uint32_t add(std::int64_t expiry, std::uint64_t order,
                                             std::uint64_t data) {
      if (first == last) due = expiry;
      newest = expiry;
      at(last) = {expiry, order, data};
      return last++;
    }
    std::uint32_t add_among_equals(const Event& event);
    void drop() {
      do ++first;
      while (first != last && at(first).data == kWithdrawn);
      due = first == last ? INT64_MAX : at(first).at;
    }
    bool withdraw(const Event& event, std::uint32_t place) {
      Event& found = at(place);
      if (found.at != event.at || found.order != event.order || found.data != event.data)
        return false;
      found.data = kWithdrawn;
      if (&found == &at(first)) drop();
      return true;
    }
    void grow();
  };
  void push_elsewhere(std::int64_t at, std::uint64_t order, std::uint64_t data, std::int64_t ahead,
                      std::uint32_t& hint);
  // A distance that comes again soon gets a lane.
  void consider(std::int64_t ahead) {
    if (ahead == seen_[0] || ahead == seen_[1]) {
      lanes_[open_++].ahead = ahead;
    } else {
      seen_[1] = seen_[0];
      seen_[0] = ahead;
    }
  }
  const Event* next_of_all(const Event* first) {
    for (Lane& lane : lanes_) {
      if (lane.first == lane.last) continue;
      const Event& head = lane.at(lane.first);
      if (first != nullptr && !comes_before(head, *first)) continue;
      first = &head;
      from_ = &lane;
    }
    return first;
  }

  EventQueue queue_;
  std::array<Lane, kLanes> lanes_;
  std::uint32_t open_ = 0;
  std::int64_t seen_[2] = {-1, -1};  // the last without a lane
  Lane* from_ = nullptr;             // where next() found its event; null: in the queue
};

}  // namespace flatline::engine
