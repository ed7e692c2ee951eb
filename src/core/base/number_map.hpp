#pragma once
// A map whose keys are small numbers, such as those of members. It is made for few entries, but
// stays fast with thousands.

#include <algorithm>
#include <bit>
#include <cstddef>
#include <cstdint>
#include <memory>
#include <utility>
#include <vector>

#include "base/prefetch.hpp"

namespace flatline {

/// Finds, adds and removes in constant time. The key of an entry is its member `about`, which must
/// not change. `Entries` is a vector of entries. Adding and removing may move other entries.
template <typename Entry, typename Entries = std::vector<Entry>>
class NumberMap {
 public:
  [[nodiscard]] std::size_t size() const { return entries_.size(); }
  /// The order depends only on what was added and removed, not on a hash.
  [[nodiscard]] auto begin() { return entries_.begin(); }
  [[nodiscard]] auto end() { return entries_.end(); }

  /// nullptr if there is none.
  [[nodiscard]] Entry* find(std::uint32_t about) {
    if (slots_) {
      const std::uint32_t place = slots_[slot_of(about)].place;
      return place == kFree || (is_direct_ && about > mask_) ? nullptr : &entries_[place];
    }
    for (Entry& each : entries_) {
      if (each.about == about) return &each;
    }
    return nullptr;
  }

  /// Prefetches what find() reads first, so that the cache misses of several searches overlap.
  void expect(std::uint32_t about) const {
    if (slots_) prefetch(&slots_[home_of(about)]);
  }

  /// REQUIRES: no entry has the same key.
  Entry& add(Entry entry) {
    entries_.push_back(std::move(entry));
    if (needs_slots(entries_.back().about)) {
      make_slots();
    } else if (slots_) {
      note(size() - 1);
    }
    return entries_.back();
  }

  /// REQUIRES: `entry` is in this map.
  void erase(Entry& entry) {
    const auto place = static_cast<std::size_t>(&entry - entries_.data());
    if (slots_) free_slot(slot_of(entry.about));
    if (place + 1 < size()) {
      entry = std::move(entries_.back());
      if (slots_) note(place);
    }
    entries_.pop_back();
    if (entries_.empty()) slots_.reset();
  }

  void clear() {
    entries_.clear();
    slots_.reset();
  }

  /// Puts the entries in the order of their numbers, until the next change.
  void sort() {
    std::sort(begin(), end(), [](const Entry& a, const Entry& b) { return a.about < b.about; });
    if (slots_) make_slots();
  }

 private:
  static constexpr std::size_t kFew = 8;  // up to this size, the search is linear
  static constexpr std::uint32_t kFree = UINT32_MAX;
  struct Slot {
    std::uint32_t about = 0, place = kFree;
  };

  // Multiples of the golden ratio spread neighbouring numbers evenly.
  [[nodiscard]] std::uint32_t home_of(std::uint32_t about) const {
    return is_direct_ ? about & mask_ : (about * 0x9e3779b9U) >> shift_;
  }
  // The slot that holds the key, or the free slot where the key belongs.
  [[nodiscard]] std::uint32_t slot_of(std::uint32_t about) const {
    std::uint32_t at = home_of(about);
    while (!is_direct_ && slots_[at].place != kFree && slots_[at].about != about)
      at = (at + 1) & mask_;
    return at;
  }
  [[nodiscard]] bool needs_slots(std::uint32_t added) const {
    if (!slots_) return size() > kFew;
    return is_direct_ ? added > mask_ : 4 * size() > 3 * std::size_t{mask_};
  }
  void note(std::size_t place) {
    const std::uint32_t about = entries_[place].about;
    slots_[slot_of(about)] = {about, static_cast<std::uint32_t>(place)};
  }
  void make_slots() {
    std::size_t largest = 0;
    for (const Entry& each : entries_) largest = std::max<std::size_t>(largest, each.about);
    is_direct_ = largest < kFew * size();
    mask_ = static_cast<std::uint32_t>(
        std::bit_ceil(1 + (is_direct_ ? largest : size() + size() / 2)) - 1);
    shift_ = static_cast<std::uint8_t>(std::countl_zero(mask_));
    slots_ = std::make_unique<Slot[]>(std::size_t{mask_} + 1);
    for (std::size_t place = 0; place < size(); ++place) note(place);
  }
  // Moves later slots into the gap, because linear probing would otherwise stop there.
  void free_slot(std::uint32_t gap) {
    for (std::uint32_t at = (gap + 1) & mask_; !is_direct_ && slots_[at].place != kFree;
         at = (at + 1) & mask_) {
      if (((at - home_of(slots_[at].about)) & mask_) < ((at - gap) & mask_)) continue;
      slots_[gap] = slots_[at];
      gap = at;
    }
    slots_[gap] = {};
  }

  std::unique_ptr<Slot[]> slots_;  // null while the search is linear
  std::uint32_t mask_ = 0;
  std::uint8_t shift_ = 0;
  bool is_direct_ = false;  // the keys are so dense that they index the slots directly
  Entries entries_;
};

}  // namespace flatline
