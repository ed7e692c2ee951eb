#pragma once
// What one member stores about other members. During a partition it has entries for most of the
// team. The map then becomes an array with one position per member, so a lookup reads memory once.

#include <algorithm>
#include <bit>
#include <cstddef>
#include <cstdint>
#include <memory>
#include <span>
#include <vector>

#include "base/number_map.hpp"
#include "base/pool.hpp"
#include "base/prefetch.hpp"

namespace flatline {

/// A NumberMap that borrows such an array, a row, while it has entries for a large part of the
/// team. Adding and removing may move other entries.
template <typename Entry, typename Entries = std::vector<Entry>>
class PairMap {
 public:
  /// Each row has one position per member. All members share the pool.
  using Rows = Pool<Entry>;

  [[nodiscard]] std::size_t size() const { return size_; }

  /// nullptr if there is none. REQUIRES: the number is that of a member.
  [[nodiscard]] Entry* find(std::uint32_t about) {
    if (!row_) return few_.find(about);
    return row_[about].about == kNobody ? nullptr : &row_[about];
  }

  /// Prefetches what find() reads first, so that the cache misses of several searches overlap.
  void expect(std::uint32_t about) const {
    if (!row_) return few_.expect(about);
    prefetch(&row_[about]);
    // An entry of an odd size may end in the next cache line.
    if constexpr (!std::has_single_bit(sizeof(Entry))) prefetch(&row_[about] + 1);
  }

  /// REQUIRES: no entry has the same key. Every call passes the same `rows`, which outlive this
  /// map.
  Entry& add(const Entry& entry, Rows& rows) {
    ++size_;
    if (!row_) {
      if (size_ <= std::max(kFewestInRow, rows.length() / kTakesRow)) return few_.add(entry);
      take_row(rows);
    }
    return row_[entry.about] = entry;
  }

  /// REQUIRES: `entry` is in this map.
  void erase(Entry& entry) {
    --size_;
    if (!row_) return few_.erase(entry);
    entry.about = kNobody;
    if (size_ <= row().size() / kLeavesRow) leave_row();
  }

  void clear() {
    few_.clear();
    row_.reset();
    size_ = 0;
  }

  /// Calls use(entry) for each, in the order of their numbers. `use` must not add or remove
  /// entries.
  template <typename Use>
  void for_each(Use&& use) {
    if (!row_) {
      few_.sort();
      for (Entry& each : few_) use(each);
      return;
    }
    for (Entry& each : row()) {
      if (each.about != kNobody) use(each);
    }
  }

 private:
  // The map takes a row above 1/8 of the team, and returns it at 1/64. So memory stays in
  // proportion to the entries, and the map seldom switches.
  static constexpr std::size_t kTakesRow = 8, kLeavesRow = 64;
  static constexpr std::size_t kFewestInRow = 16;
  static constexpr std::uint32_t kNobody = UINT32_MAX;
  struct GiveBack {
    Rows* rows;
    void operator()(Entry* row) const { rows->give_back(row); }
  };
  using Row = std::unique_ptr<Entry[], GiveBack>;

  [[nodiscard]] std::span<Entry> row() { return {row_.get(), row_.get_deleter().rows->length()}; }
  void take_row(Rows& rows) {
    row_ = Row(rows.take(), GiveBack{&rows});
    for (Entry& each : row()) each.about = kNobody;
    for (const Entry& each : few_) row_[each.about] = each;
    few_ = {};
  }
  void leave_row() {
    for_each([&](const Entry& each) { few_.add(each); });
    row_.reset();
  }

  Row row_;
  std::size_t size_ = 0;
  NumberMap<Entry, Entries> few_;  // empty while there is a row
};

}  // namespace flatline
