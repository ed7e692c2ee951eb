#pragma once
// The packets of a queue's cross traffic, drawn a block at a time. Packets are many, so each block
// also computes, with vector instructions, the backlog that its packets alone would cause. A queue
// that drops none of them can then skip over them.

#include <algorithm>
#include <array>
#include <cstddef>
#include <cstdint>
#include <new>
#include <span>
#include <vector>

#include "flatline/world/bottleneck.hpp"
#include "random/lane_samples.hpp"

namespace flatline::world {

/// Allocates memory that is aligned to a cache line.
template <typename T>
struct LineAllocator {
  using value_type = T;
  static constexpr std::align_val_t kLine{64};

  [[nodiscard]] T* allocate(std::size_t n) {
    return static_cast<T*>(::operator new(n * sizeof(T), kLine));
  }
  void deallocate(T* first, std::size_t /*n*/) { ::operator delete(first, kLine); }
  bool operator==(const LineAllocator&) const = default;
};

class Packets {
 public:
  /// Each packet brings `packet` of work, and each nanosecond serves `rate` of it. `bounded`:
  /// peak() will be asked for. The first block is drawn at once.
  Packets(CrossTraffic cross, const random::Stream& draws, SimInstant begin, std::int64_t rate,
          __int128 packet, bool bounded);

  /// Replaces the block by the one after it.
  void draw_next();
  /// Switches to larger blocks, which are faster.
  void draw_ahead();

  [[nodiscard]] std::size_t size() const { return at_.size(); }
  /// When packet i of the block comes.
  [[nodiscard]] SimInstant at(std::size_t i) const { return {begin_.ns + at_[slot(i)]}; }
  /// Calls use(at(i)) for i from `begin` up to `end`.
  template <typename Use>
  void for_each(std::size_t begin, std::size_t end, Use use) const {
    while (begin < end) {
      const std::size_t lane_end = std::min(end, ((begin >> depth_bits_) + 1) << depth_bits_);
      for (std::size_t place = slot(begin); begin < lane_end; ++begin, place += kLanes)
        use(SimInstant{begin_.ns + at_[place]});
    }
  }
  /// When the block's last packet comes.
  [[nodiscard]] SimInstant last() const { return {begin_.ns + at_.back()}; }

  /// seek() handles up to this many instants at once.
  static constexpr std::size_t kSought = 16;
  /// For each of `times`, writes the slot of the first packet that arrives later. Returns how many
  /// of `times` it handled: at most kSought, and only those before last(). REQUIRES: the times
  /// ascend, and none precedes the last packet of the previous block.
  std::size_t seek(std::span<const SimInstant> times,
                   std::array<std::size_t, kSought>& slots) const;
  /// The same for one instant. REQUIRES: it lies before last().
  [[nodiscard]] std::size_t seek(SimInstant t) const;
  /// How many packets of the block come before the one in this slot.
  [[nodiscard]] std::size_t number(std::size_t slot) const {
    return ((slot % kLanes) << depth_bits_) + slot / kLanes;
  }

  /// Whether the work and the service of a whole block stay below 2^61. The functions below REQUIRE
  /// that.
  [[nodiscard]] bool is_small() const { return is_small_; }
  /// The service capacity from the start of the block until `t`, minus the work of the first `come`
  /// packets. A queue's backlog is the capacity that it left idle or spent on other work, minus
  /// this lead.
  [[nodiscard]] std::int64_t lead(SimInstant t, std::size_t come) const {
    return rate_ * (t - begin_).ns - static_cast<std::int64_t>(come) * packet_;
  }
  /// The capacity that an unbounded, initially empty queue leaves idle until the packet before this
  /// slot arrives.
  [[nodiscard]] std::int64_t idle_before(std::size_t slot) const {
    const std::int64_t of_lane = done_[slot] - static_cast<std::int64_t>(number(slot)) * packet_;
    return std::max(of_lane, idle_before_[slot % kLanes]);
  }
  /// The backlog of such a queue just after the last packet.
  [[nodiscard]] std::int64_t work_left() const { return left_; }
  /// The largest backlog just after any packet.
  [[nodiscard]] std::int64_t peak() const { return peak_; }

 private:
  // The packets have the layout of random::fill_lanes().
  static constexpr std::size_t kLanes = random::kSampleLanes;
  static constexpr int kLeastDepthBits = 3, kMostDepthBits = 6;
  static constexpr std::size_t kMost = kLanes << kMostDepthBits;
  static_assert(kMost <= kLanes * random::kMostRows);
  using Row = std::array<std::int64_t, kLanes>;
  using Rows = std::vector<std::int64_t, LineAllocator<std::int64_t>>;  // one in each cache line

  [[nodiscard]] std::size_t slot(std::size_t i) const {
    return ((i * kLanes) & (size() - 1)) + (i >> depth_bits_);
  }
  [[nodiscard]] std::size_t seek_in_eight(std::size_t first, SimInstant t) const;
  void add_up_one_by_one();
  [[nodiscard]] Row lane_starts(const random::LaneSums& gaps);
  // Lanes is a number, or a vector of several.
  template <typename Lanes, bool kBounded>
  void add_up(const Row& starts);

  CrossTraffic cross_;
  random::Stream draws_;
  std::uint64_t drawn_ = 0;
  std::int64_t rate_, packet_ = 0;
  bool bounded_, is_small_ = false, has_small_steps_ = false;
  int depth_bits_ = 0, next_depth_bits_ = kLeastDepthBits;
  SimInstant begin_;           // when the packet before the block came
  std::int64_t fraction_ = 0;  // of a nanosecond, at the block's last packet
  Rows at_;                    // since begin_
  // For each packet, the service since begin_ at which the previous packet is done. Only the
  // packets of the same lane count.
  Rows done_;
  Row idle_before_{};  // by lane: the idle capacity that the earlier lanes imply
  std::int64_t left_ = 0, peak_ = 0;
};

}  // namespace flatline::world
