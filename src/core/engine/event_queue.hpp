#pragma once
// The pending-event queue: exact total order at any size, no tuning.
//
// EventQueue is a multi-level bucket queue (a hierarchical timing wheel whose small buckets are
// sorted): an event lies at the level of the highest 6-bit digit in which its instant differs from
// the current one, so each event moves down at most once per digit.

#include <array>
#include <cstddef>
#include <cstdint>
#include <vector>

#include "flatline/base/check.hpp"

namespace flatline::engine {

/// Something that happens at an instant. `order`, then `data`, breaks ties between equal instants;
/// both together must be unique among them. Otherwise `data` is the owner's business.
struct Event {
  std::int64_t at = 0;
  std::uint64_t order = 0;
  std::uint64_t data = 0;
};

constexpr bool comes_before(const Event& a, const Event& b) {
  if (a.at != b.at) return a.at < b.at;
  return a.order != b.order ? a.order < b.order : a.data < b.data;
}

/// Events in no order. Who adds one sees to the room: adding is the most frequent work of a queue,
/// and quickest where it never has to call anything.
class Bucket {
 public:
  [[nodiscard]] bool full() const { return size_ == room_.size(); }
  void grow() { room_.resize(2 * size_ + 8); }
  /// REQUIRES: !full().
  void add(std::int64_t at, std::uint64_t order, std::uint64_t data) {
    room_[size_++] = {at, order, data};
  }
  void clear() { size_ = 0; }
  [[nodiscard]] std::size_t size() const { return size_; }
  [[nodiscard]] const Event* begin() const { return room_.data(); }
  [[nodiscard]] const Event* end() const { return room_.data() + size_; }

 private:
  std::vector<Event> room_;
  std::size_t size_ = 0;
};

/// Pending events, taken out in the order (at, order, data).
class EventQueue {
 public:
  EventQueue() = default;
  EventQueue(const EventQueue&) = delete;
  EventQueue& operator=(const EventQueue&) = delete;

  /// REQUIRES: event.at is not before the instant of the last event popped. It may be before the
  /// next one, though that has been looked at.
  [[gnu::always_inline]] void push(Event event) {
    const std::uint64_t key = key_of(event.at);
    FLATLINE_CHECK(key >= last_popped_, "an event cannot be scheduled in the past");
    if (key < leaf_end_) {
      insert_into_leaf(event.at, event.order, event.data);
    } else {
      insert_into_bucket(event.at, event.order, event.data);
    }
  }

  /// The next event, or nullptr if there is none. Valid until the next call of anything else.
  [[nodiscard]] const Event* next() {
    if (head_ == tail_) {
      if (in_buckets_ == 0) return nullptr;
      refill();
    }
    return head_;
  }

  /// Removes what next() has just returned. REQUIRES: that was an event.
  void drop() { last_popped_ = key_of(head_++->at); }

  /// The i-th event from the next on, or nullptr if that is not known yet.
  [[nodiscard]] const Event* glimpse(std::ptrdiff_t i) const {
    return tail_ - head_ > i ? head_ + i : nullptr;
  }

  /// The next event. REQUIRES: !empty().
  [[nodiscard]] const Event& top() {
    if (head_ == tail_) refill();
    return *head_;
  }

  /// Removes and returns the next event. REQUIRES: !empty().
  Event pop() {
    if (head_ == tail_) refill();
    // Field by field: read in one piece, one that was just pushed in others stalls the processor.
    const Event event{head_->at, head_->order, head_->data};
    drop();
    return event;
  }

  [[nodiscard]] bool empty() const { return size() == 0; }
  [[nodiscard]] std::size_t size() const {
    return in_buckets_ + static_cast<std::size_t>(tail_ - head_);
  }

 private:
  static constexpr unsigned kDigitBits = 6;
  static constexpr unsigned kDigits = (64 + kDigitBits - 1) / kDigitBits;
  static constexpr unsigned kBuckets = 1u << kDigitBits;
  // A bucket of few becomes the leaf at any level, and one of many where most events lie elsewhere:
  // else nearly all that is pushed would have to be sorted into the leaf.
  static constexpr std::size_t kFew = 24, kMany = 64;
  static constexpr std::ptrdiff_t kLeafLimit = 96;  // a wider leaf is spread out again
  static constexpr std::size_t kLeafSpace = 2 * kLeafLimit;
  static constexpr std::size_t kRoomBefore = 8;  // for what comes before a leaf's first event

  // Instants may be negative (the warm-up); flipping the sign bit keeps their order in unsigned
  // keys.
  static std::uint64_t key_of(std::int64_t at) {
    return static_cast<std::uint64_t>(at) ^ (std::uint64_t{1} << 63);
  }

  // The level of the highest digit in which two keys differ.
  static unsigned level_of(std::uint64_t differing) {
    const auto highest = 63u - static_cast<unsigned>(__builtin_clzll(differing | 1));
    return highest / kDigitBits;
  }

  // Events go into these word by word, as words travel in registers: what lies in memory is read
  // there in other pieces than it was written in, which stalls the processor.

  // The leaf grows at both ends: what comes next of all (a delivery) and what comes last (a beat)
  // cost a comparison. In an empty leaf both ends name a place that was an event once, or never;
  // either answer to a question about it is right.
  void insert_into_leaf(std::int64_t at, std::uint64_t order, std::uint64_t data) {
    if (at < head_->at && head_ != first_) {
      *--head_ = {at, order, data};
    } else if (at > tail_[-1].at && tail_ != last_) {
      *tail_++ = {at, order, data};
    } else {
      insert_within_leaf(at, order, data);
    }
  }
  void insert_within_leaf(std::int64_t at, std::uint64_t order, std::uint64_t data);
  void insert_into_bucket(std::int64_t at, std::uint64_t order, std::uint64_t data);
  void grow_and_insert(std::int64_t at, std::uint64_t order, std::uint64_t data);
  inline Bucket& bucket_for(std::int64_t at);
  void insert_into_bucket(const Event& event) {
    insert_into_bucket(event.at, event.order, event.data);
  }
  void make_room();
  void place_leaf(std::size_t size);
  void spread_leaf(Event last);
  void go_back(std::uint64_t key);
  void refill();
  void gather_leaf(unsigned level);

  // [head_, tail_), within leaf_, holds in order every event with key < leaf_end_; all others lie
  // in buckets relative to base_.
  std::vector<Event> leaf_ = std::vector<Event>(kLeafSpace);
  Event* first_ = leaf_.data() + 1;                // there is a place before it
  Event* last_ = leaf_.data() + leaf_.size() - 1;  // and one at it
  Event* head_ = first_;
  Event* tail_ = first_;
  std::uint64_t leaf_end_ = 0;
  std::uint64_t base_ = 0;
  std::uint64_t last_popped_ = 0;
  std::size_t in_buckets_ = 0;
  std::uint32_t levels_ = 0;
  std::array<std::uint64_t, kDigits> occupied_{};
  std::array<std::array<Bucket, kBuckets>, kDigits> buckets_;
  Bucket moving_;
};

}  // namespace flatline::engine
