#pragma once
// The packets of a queue's cross traffic, a block at a time. Each packet costs a draw, and they are
// many. So a block also knows, from vector lanes, what work its packets alone would leave: a queue
// that loses none of them need not take them one by one.

#include <algorithm>
#include <array>
#include <cstddef>
#include <cstdint>
#include <vector>

#include "flatline/world/bottleneck.hpp"

namespace flatline::world {

class Packets {
 public:
  /// Each packet brings `packet` of work, and each nanosecond takes off `rate`. `bounded`: peak()
  /// will be asked for. The first block is drawn at once.
  Packets(CrossTraffic cross, const random::Stream& draws, SimInstant begin, std::int64_t rate,
          __int128 packet, bool bounded);

  /// Replaces the block by the one after it.
  void draw_next();
  /// Later blocks are larger, which is quicker.
  void draw_ahead() { next_depth_bits_ = kMostDepthBits; }

  [[nodiscard]] std::size_t size() const { return at_.size(); }
  /// When packet i of the block comes.
  [[nodiscard]] SimInstant at(std::size_t i) const { return {at_[slot(i)]}; }
  /// Calls use(at(i)) for i from `begin` up to `end`.
  template <typename Use>
  void for_each(std::size_t begin, std::size_t end, Use use) const {
    while (begin < end) {
      const std::size_t lane_end = std::min(end, ((begin >> depth_bits_) + 1) << depth_bits_);
      for (std::size_t place = slot(begin); begin < lane_end; ++begin, place += kLanes)
        use(SimInstant{at_[place]});
    }
  }
  /// How many have come by `t`.
  [[nodiscard]] std::size_t count_by(SimInstant t) const {
    const std::int64_t* const last_row = &at_[size() - kLanes];
    if (last_row[kLanes - 1] <= t.ns) return size();
    const std::size_t lane = count_of_seven(last_row, 1, t);
    std::size_t row = 0;
    if (depth_bits_ == kMostDepthBits)
      row = 8 * count_of_seven(&at_[7 * kLanes + lane], 8 * kLanes, t);
    return (lane << depth_bits_) + row + count_of_seven(&at_[row * kLanes + lane], kLanes, t);
  }

  /// Whether the work and the service of a whole block stay below 2^61. The rest REQUIRES that.
  [[nodiscard]] bool is_small() const { return is_small_; }
  /// The work that packets 0 to i leave, just after i, in an empty queue that holds everything.
  [[nodiscard]] std::int64_t work_after(std::size_t i) const {
    const std::int64_t idle = std::max(idle_[slot(i)], idle_before_[i >> depth_bits_]);
    return static_cast<std::int64_t>(i + 1) * packet_ + idle - rate_ * (at(i) - begin_).ns;
  }
  /// The largest work_after() of the block.
  [[nodiscard]] std::int64_t peak() const { return peak_; }

 private:
  // Each lane holds packets that follow each other, and a row holds one of each lane. So sums and
  // maxima from packet to packet run in all lanes at once.
  static constexpr std::size_t kLanes = 8;
  static constexpr int kLeastDepthBits = 3, kMostDepthBits = 6;
  static constexpr std::size_t kMost = kLanes << kMostDepthBits;
  using Row = std::array<std::int64_t, kLanes>;

  [[nodiscard]] std::size_t slot(std::size_t i) const {
    return ((i * kLanes) & (size() - 1)) + (i >> depth_bits_);
  }
  // One step of a search: the comparisons need no branch, and none waits for another.
  [[nodiscard]] static std::size_t count_of_seven(const std::int64_t* first, std::size_t apart,
                                                  SimInstant t) {
    std::size_t count = 0;
    for (std::size_t i = 0; i < 7; ++i) count += first[i * apart] <= t.ns ? 1 : 0;
    return count;
  }
  void draw_gaps();
  void add_up_one_by_one();
  // Lanes is a number, or a vector of several.
  template <typename Lanes>
  [[nodiscard]] Row lane_starts();
  template <typename Lanes, bool kBounded>
  void add_up();

  CrossTraffic cross_;
  random::Stream draws_;
  std::uint64_t drawn_ = 0;
  std::int64_t rate_, packet_ = 0;
  bool bounded_, is_small_ = false;
  int depth_bits_ = kLeastDepthBits, next_depth_bits_ = kLeastDepthBits;
  SimInstant begin_;           // when the packet before the block came
  std::int64_t fraction_ = 0;  // of the instant of the block's last packet
  std::vector<std::int64_t> at_;
  // The service that found nothing to do since begin_, as far as the packet's own lane shows; and
  // what the lanes before show.
  std::vector<std::int64_t> idle_;
  Row idle_before_{};
  std::int64_t peak_ = 0;
};

}  // namespace flatline::world
