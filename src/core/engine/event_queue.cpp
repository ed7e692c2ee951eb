#include "engine/event_queue.hpp"

#include <algorithm>
#include <numeric>
#include <utility>

namespace flatline::engine {
namespace {

void sort_by_insertion(Event* const begin, Event* const end) {
  for (Event* next = begin; next != end; ++next) {
    if (next == begin || comes_before(next[-1], *next)) continue;
    const Event event = *next;
    Event* place = next;
    do *place = place[-1];
    while (--place != begin && comes_before(event, place[-1]));
    *place = event;
  }
}

// Copies the events of a bucket in order. The 6 bits of their instants from `shift` on are the
// first in which they differ, and say nearly where each belongs.
void copy_sorted(const Bucket& from, Event* const to, unsigned shift) {
  const std::size_t size = from.size();
  if (size <= 6 || size > UINT8_MAX) {
    std::copy(from.begin(), from.end(), to);
    if (size <= 6) return sort_by_insertion(to, to + size);
    std::sort(to, to + size, [](const Event& a, const Event& b) { return comes_before(a, b); });
    return;
  }
  std::array<std::uint8_t, 64> ends{};  // where the events of each part end
  const auto part_of = [&](const Event& event) {
    return static_cast<std::uint64_t>(event.at) >> shift & (ends.size() - 1);
  };
  for (const Event& event : from) ++ends[part_of(event)];
  std::partial_sum(ends.begin(), ends.end(), ends.begin());
  for (const Event& event : from) to[--ends[part_of(event)]] = event;
  sort_by_insertion(to, to + size);
}

}  // namespace

[[gnu::always_inline]] inline Bucket& EventQueue::bucket_for(std::int64_t at) {
  const std::uint64_t key = key_of(at);
  const unsigned level = level_of(key ^ base_);
  const unsigned digit = static_cast<unsigned>(key >> (level * kDigitBits)) & (kBuckets - 1);
  occupied_[level] |= std::uint64_t{1} << digit;
  levels_ |= 1u << level;
  return buckets_[level][digit];
}

void EventQueue::insert_into_bucket(std::int64_t at, std::uint64_t order, std::uint64_t data) {
  Bucket& bucket = bucket_for(at);
  if (bucket.full()) [[unlikely]]
    return grow_and_insert(at, order, data);
  bucket.add(at, order, data);
  ++in_buckets_;
}

[[gnu::noinline]] void EventQueue::grow_and_insert(std::int64_t at, std::uint64_t order,
                                                   std::uint64_t data) {
  bucket_for(at).grow();
  insert_into_bucket(at, order, data);
}

void EventQueue::insert_within_leaf(std::int64_t at, std::uint64_t order, std::uint64_t data) {
  const Event event{at, order, data};
  if (tail_ - head_ >= kLeafLimit && leaf_end_ - base_ > 1) {
    spread_leaf(event);
    return;
  }
  if (tail_ == last_ || head_ == first_) make_room();
  if (event.at < head_[(tail_ - head_) / 2].at) {
    Event* place = --head_;
    // Ends at the middle at the latest.
    for (; comes_before(place[1], event); ++place) *place = place[1];
    *place = event;
  } else {
    Event* place = tail_++;
    for (; place != head_ && comes_before(event, place[-1]); --place) *place = place[-1];
    *place = event;
  }
}

// Moves the leaf so that there is room at both ends.
void EventQueue::make_room() {
  const Event* const head = head_;
  const auto pending = static_cast<std::size_t>(tail_ - head_);
  // With less than half of it free, the next time would come too soon.
  std::vector<Event> before;
  if (leaf_.size() < 2 * pending + kLeafSpace) before.swap(leaf_);
  place_leaf(pending);
  if (head_ < head) {
    std::copy(head, head + pending, head_);
  } else {
    std::copy_backward(head, head + pending, tail_);
  }
}

// Gives the leaf a place for `size` events.
void EventQueue::place_leaf(std::size_t size) {
  if (leaf_.size() < size + kLeafSpace) leaf_.resize(2 * size + kLeafSpace);
  first_ = leaf_.data() + 1;
  last_ = leaf_.data() + leaf_.size() - 1;
  head_ = first_ + kRoomBefore;
  tail_ = head_ + size;
}

// Makes `key` the current instant again, which is past though nothing has come since. What was
// sorted by the digits below the highest one that changes lies ahead as a whole.
void EventQueue::go_back(std::uint64_t key) {
  const unsigned highest = level_of(key ^ base_);
  std::vector<Event> moving;
  for (unsigned level = 0; level < highest; ++level) {
    for (Bucket& bucket : buckets_[level]) {
      moving.insert(moving.end(), bucket.begin(), bucket.end());
      bucket.clear();
    }
    occupied_[level] = 0;
    levels_ &= ~(1u << level);
  }
  base_ = key;
  in_buckets_ -= moving.size();
  for (const Event& event : moving) insert_into_bucket(event);
}

void EventQueue::spread_leaf(Event last) {
  const std::uint64_t first = key_of(std::min(head_->at, last.at));
  if (first < base_) go_back(first);
  for (; head_ != tail_; ++head_) insert_into_bucket(*head_);
  leaf_end_ = base_;
  insert_into_bucket(last);
}

void EventQueue::refill() {
  FLATLINE_CHECK(in_buckets_ > 0, "the queue is empty");
  for (;;) {
    const auto level = static_cast<unsigned>(__builtin_ctz(levels_));
    const auto digit = static_cast<unsigned>(__builtin_ctzll(occupied_[level]));
    const unsigned shift = level * kDigitBits;
    // What lies above this digit stays.
    const std::uint64_t window = level + 1 < kDigits ? std::uint64_t{1} << (shift + kDigitBits) : 0;
    base_ = (base_ & -window) | (static_cast<std::uint64_t>(digit) << shift);

    Bucket& bucket = buckets_[level][digit];
    const bool leaves_most = bucket.size() <= kMany && bucket.size() <= in_buckets_ / 4 * 3;
    if (level == 0 || bucket.size() <= kFew || leaves_most) return gather_leaf(level);
    occupied_[level] &= occupied_[level] - 1;
    if (occupied_[level] == 0) levels_ &= ~(1u << level);
    std::swap(moving_, bucket);
    in_buckets_ -= moving_.size();
    for (const Event& event : moving_) insert_into_bucket(event);
    moving_.clear();
  }
}

// The next buckets of the level become the leaf: one at least, and more as long as they hold few.
void EventQueue::gather_leaf(unsigned level) {
  std::uint64_t& occupied = occupied_[level];
  std::size_t size = 0;
  unsigned digit = 0;
  do {
    const auto next = static_cast<unsigned>(__builtin_ctzll(occupied));
    Bucket& bucket = buckets_[level][next];
    if (size == 0) {
      place_leaf(std::max(bucket.size(), kFew));
    } else if (size + bucket.size() > kFew) {
      break;
    }
    digit = next;
    copy_sorted(bucket, head_ + size, level > 0 ? (level - 1) * kDigitBits : 0);
    size += bucket.size();
    bucket.clear();
    occupied &= occupied - 1;
  } while (occupied != 0);
  if (occupied == 0) levels_ &= ~(1u << level);
  tail_ = head_ + size;
  in_buckets_ -= size;
  // The last bucket of the top level ends at 2^64: no key reaches the saturated end.
  const unsigned shift = level * kDigitBits;
  const std::uint64_t last = base_ + ((digit - ((base_ >> shift) & (kBuckets - 1))) << shift);
  const std::uint64_t width = std::uint64_t{1} << shift;
  leaf_end_ = last > ~std::uint64_t{0} - width ? ~std::uint64_t{0} : last + width;
}

}  // namespace flatline::engine
