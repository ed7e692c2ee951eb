#pragma once
// Many deadlines, in the order in which they were added. A change writes to one known position, so
// it avoids the cache misses of a heap.

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <span>
#include <vector>

#include "base/prefetch.hpp"
#include "flatline/base/time.hpp"

namespace flatline::protocol {

class DeadlineList {
 public:
  /// Returns the position of the deadline. REQUIRES: `at` is not never().
  std::uint32_t add(std::uint32_t about, LocalInstant at) {
    const auto place = static_cast<std::uint32_t>(all_.size());
    all_.push_back({at, about});
    if (place % kBlock == 0) bounds_.push_back(at);
    ++waiting_;
    lower_to(place, at);
    return place;
  }
  void move(std::uint32_t place, LocalInstant at) {
    all_[place].at = at;
    is_exact_ = is_exact_ && place != first_place_;
    lower_to(place, at);
  }
  void remove(std::uint32_t place) {
    all_[place].at = LocalInstant::never();
    is_exact_ = is_exact_ && place != first_place_;
    if (--waiting_ == 0) clear();
  }

  /// Compacts the list if most positions are empty, and then calls moved(about, place) for each
  /// deadline.
  template <typename Moved>
  void close_gaps(Moved&& moved) {
    if (all_.size() < kSparse * (waiting_ + kBlock)) return;
    const std::vector<Deadline> old = std::move(all_);
    clear();
    for (const Deadline& deadline : old) {
      if (deadline.at != LocalInstant::never())
        moved(deadline.about, add(deadline.about, deadline.at));
    }
  }

  /// The earliest deadline; never() if there is none.
  [[nodiscard]] LocalInstant first() {
    while (!is_exact_) tighten_least_bound();
    return first_;
  }
  /// The members whose deadlines have passed by `now`, in the order in which they were added.
  [[nodiscard]] std::vector<std::uint32_t> ended(LocalInstant now) const {
    std::vector<std::uint32_t> found;
    for (std::size_t b = 0; b < bounds_.size(); ++b) {
      if (bounds_[b] > now) continue;
      for (const Deadline& deadline : block(b)) {
        if (deadline.at <= now) found.push_back(deadline.about);
      }
    }
    return found;
  }

  /// Prefetches the memory that add() and move() touch.
  void expect() const {
    prefetch_all(std::span(bounds_));
    prefetch(all_.data() + all_.size());
  }
  void expect(std::uint32_t place) const { prefetch(&all_[place]); }

 private:
  static constexpr std::size_t kBlock = 32;
  // Positions per deadline at which the list is compacted.
  static constexpr std::size_t kSparse = 4;
  struct Deadline {
    LocalInstant at{};  // never(): the position is empty
    std::uint32_t about = 0;
  };

  [[nodiscard]] std::span<const Deadline> block(std::size_t b) const {
    return std::span(all_).subspan(b * kBlock, std::min(kBlock, all_.size() - b * kBlock));
  }
  void clear() {
    all_.clear();
    bounds_.clear();
    waiting_ = 0;
    first_ = LocalInstant::never();
    is_exact_ = true;
  }
  void lower_to(std::uint32_t place, LocalInstant at) {
    LocalInstant& bound = bounds_[place / kBlock];
    bound = std::min(bound, at);
    if (at > first_) return;
    first_ = at;
    first_place_ = place;
    is_exact_ = true;
  }
  // Makes the lowest bound of a block exact. If it was exact already, that block has the earliest
  // deadline.
  void tighten_least_bound() {
    const auto least = std::min_element(bounds_.begin(), bounds_.end());
    const std::span<const Deadline> deadlines =
        block(static_cast<std::size_t>(least - bounds_.begin()));
    const Deadline& soonest =
        *std::min_element(deadlines.begin(), deadlines.end(),
                          [](const Deadline& a, const Deadline& b) { return a.at < b.at; });
    is_exact_ = soonest.at == *least;
    *least = soonest.at;
    if (!is_exact_) return;
    first_ = soonest.at;
    first_place_ = static_cast<std::uint32_t>(&soonest - all_.data());
  }

  LocalInstant first_ = LocalInstant::never();  // a lower bound on all deadlines
  std::uint32_t first_place_ = 0, waiting_ = 0;
  bool is_exact_ = true;  // the deadline at first_place_ equals first_
  std::vector<Deadline> all_;
  std::vector<LocalInstant> bounds_;  // by block: a lower bound on its deadlines
};

}  // namespace flatline::protocol
