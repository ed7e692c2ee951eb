#pragma once
// The packets of a queue's cross traffic, a block at a time. Each packet costs a draw, and they are
// many. So a block also knows, from vector lanes, what work its packets alone would leave: a queue
// that loses none of them need not take them one by one.

#include <algorithm>
#include <array>
#include <cstddef>
#include <cstdint>
#include <new>
#include <vector>

#include "flatline/random/lane_samples.hpp"
#include "flatline/world/bottleneck.hpp"

namespace flatline::world {

/// Memory that begins with a cache line.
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
  /// Each packet brings `packet` of work, and each nanosecond takes off `rate`. `bounded`: peak()
  /// will be asked for. The first block is drawn at once.
  Packets(CrossTraffic cross, const random::Stream& draws, SimInstant begin, std::int64_t rate,
          __int128 packet, bool bounded);

  /// Replaces the block by the one after it.
  void draw_next();
  /// Later blocks are larger, which is quicker.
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

  /// The first packet that has not come by some instant.
  struct Next {
    std::size_t lane = 0, row = 0;
  };
  /// REQUIRES: `t` lies before last(), and not before the last packet of the block before.
  [[nodiscard]] Next next_after(SimInstant t) const {
    const std::int64_t since = (t - begin_).ns;
    const std::size_t lane = count_of_seven<1>(&at_[size() - kLanes], since);
    const std::int64_t* const of_lane = &at_[lane];
    std::size_t row = 0;
    if (depth_bits_ == kMostDepthBits)
      row = 8 * count_of_seven<8 * kLanes>(of_lane + 7 * kLanes, since);
    return {lane, row + count_of_seven<kLanes>(of_lane + row * kLanes, since)};
  }
  [[nodiscard]] std::size_t number(Next next) const {
    return (next.lane << depth_bits_) + next.row;
  }

  /// Whether the work and the service of a whole block stay below 2^61. The rest REQUIRES that.
  [[nodiscard]] bool is_small() const { return is_small_; }
  /// The work that the packets before `next` leave at `t` in an empty queue that holds everything.
  /// It is negative if they leave none. REQUIRES: `next` is next_after(t).
  [[nodiscard]] std::int64_t work_at(SimInstant t, Next next) const {
    const std::int64_t of_lane = idle_[slot(next)], before = idle_before_[next.lane];
    const std::int64_t idle = of_lane > before ? of_lane : before;
    return static_cast<std::int64_t>(number(next)) * packet_ - rate_ * (t - begin_).ns + idle;
  }
  /// The same for all packets, just after the last.
  [[nodiscard]] std::int64_t work_left() const { return left_; }
  /// The most work that there is just after any packet.
  [[nodiscard]] std::int64_t peak() const { return peak_; }

 private:
  // The packets lie as random::fill_lanes() draws them.
  static constexpr std::size_t kLanes = random::kSampleLanes;
  static constexpr int kLeastDepthBits = 3, kMostDepthBits = 6;
  static constexpr std::size_t kMost = kLanes << kMostDepthBits;
  static_assert(kMost <= kLanes * random::kMostRows);
  using Row = std::array<std::int64_t, kLanes>;
  using Rows = std::vector<std::int64_t, LineAllocator<std::int64_t>>;  // one in each cache line

  [[nodiscard]] std::size_t slot(std::size_t i) const {
    return ((i * kLanes) & (size() - 1)) + (i >> depth_bits_);
  }
  [[nodiscard]] static std::size_t slot(Next next) { return next.row * kLanes + next.lane; }
  // One step of a search: the comparisons need no branch, and none waits for another. Without a
  // sign each is one addition with carry.
  template <std::size_t kApart>
  [[nodiscard]] static std::size_t count_of_seven(const std::int64_t* first, std::int64_t since) {
    const auto beyond = static_cast<std::uint64_t>(since) + 1;
    std::size_t count = 0;
    for (std::size_t i = 0; i < 7; ++i)
      count += static_cast<std::uint64_t>(first[i * kApart]) < beyond ? 1 : 0;
    return count;
  }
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
  std::int64_t fraction_ = 0;  // of the instant of the block's last packet
  Rows at_;                    // since begin_
  // The service that found nothing to do from begin_ to the packet before, as far as the packet's
  // own lane shows; and what the lanes before show.
  Rows idle_;
  Row idle_before_{};
  std::int64_t left_ = 0, peak_ = 0;
};

}  // namespace flatline::world
