#pragma once
// A queue of finite rate that messages share with cross traffic, first come, first served (Lindley
// 1952, with the unfinished work kept in time instead of from message to message).

#include <cstddef>
#include <cstdint>
#include <memory>
#include <optional>
#include <span>
#include <string>

#include "flatline/base/time.hpp"
#include "flatline/random/distribution.hpp"
#include "flatline/random/stream.hpp"
#include "flatline/world/divisor.hpp"
#include "flatline/world/model.hpp"

namespace flatline::world {

/// The gaps between packets of cross traffic, compiled: exponential, in fractions of a nanosecond.
struct CrossTraffic {
  random::Sampler gap;
  int fraction_bits = 0;  ///< Gaps are in 2^-fraction_bits ns.
  bool any = false;       ///< False: there is none.
};

/// None if the load is 0, or so small that packets are further apart than any run is long.
CrossTraffic cross_traffic(const Queue& queue);

class Packets;

class Bottleneck {
 public:
  /// Empty at `begin`. Draw i of "NAME/cross" belongs to the gap before packet i. REQUIRES: the
  /// queue has a rate.
  Bottleneck(const Queue& queue, CrossTraffic cross, const random::StreamFactory& streams,
             const std::string& name, SimInstant begin);

  /// How long a message of `bytes` that comes at `t` waits and is being served, rounded up to whole
  /// nanoseconds; nothing if it does not fit. At one instant cross traffic comes first. REQUIRES:
  /// `t` never goes back, bytes >= 0.
  [[nodiscard]] std::optional<Duration> pass(SimInstant t, std::int64_t bytes) {
    const Duration passing = offer(t, bytes);
    if (passing == kNoRoom) return std::nullopt;
    return passing;
  }
  /// pass() for tight loops, where an optional would go through memory: kNoRoom for nothing.
  [[nodiscard]] Duration offer(SimInstant t, std::int64_t bytes);
  static constexpr Duration kNoRoom = Duration::max();
  /// offer() for each of `times` in turn.
  void offer_all(std::span<const SimInstant> times, std::int64_t bytes, Duration* passing);
  /// Draws the cross traffic in larger blocks from now on: quicker, for 8 kB of memory.
  void draw_ahead();

 private:
  // Work is counted in bytes x 1e9: a nanosecond takes off exactly the bytes per second, so nothing
  // is ever rounded.
  using Work = __int128;

  std::size_t offer_quickly(std::span<const SimInstant> times, Work message, Duration* passing);
  [[nodiscard]] Duration offer_slowly(SimInstant t, Work message);
  // Owns the packets, and copies them with the queue.
  struct OwnPackets : std::unique_ptr<Packets> {
    OwnPackets();
    OwnPackets(const OwnPackets& other);
    OwnPackets(OwnPackets&& other) noexcept;
    OwnPackets& operator=(OwnPackets other) noexcept;
    ~OwnPackets();
  };

  void take_packets(SimInstant t);
  void take_together(std::size_t end);
  template <typename Number>
  void take_each(std::size_t end);

  std::int64_t rate_;
  Divisor by_rate_;
  Work room_;  // what fits, or 0: everything
  Work packet_;
  Work work_ = 0;  // unfinished
  SimInstant at_;  // then
  OwnPackets packets_;                // null: there is no cross traffic
  std::size_t next_ = 0;              // of their block, the first that has not come
  SimInstant next_at_ = SimInstant::never();
  bool has_lost_ = false;  // one of this block
};

}  // namespace flatline::world
