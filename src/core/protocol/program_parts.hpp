#pragma once
// Small parts that the programs of several protocols are made of.

#include <cstddef>
#include <cstdint>
#include <cstring>
#include <span>
#include <string_view>
#include <vector>

#include "flatline/base/draws.hpp"
#include "flatline/protocol/program.hpp"

namespace flatline::protocol {

/// A message of one form (no pointers) as its bytes, and back.
template <typename Letter>
std::span<const std::byte> bytes_of(const Letter& letter) {
  return std::as_bytes(std::span(&letter, 1));
}
/// REQUIRES: `payload` begins with such a message.
template <typename Letter>
Letter read_as(std::span<const std::byte> payload) {
  Letter letter;
  std::memcpy(&letter, payload.data(), sizeof letter);
  return letter;
}

/// The draws of one process. The next process of the same node has others.
class OwnDraws {
 public:
  void open(Context& context, std::string_view purpose) {
    draws_ = context.open_draws(purpose);
    drawn_ = std::uint64_t{context.incarnation().value} << 40;
  }
  /// 64 bits that no other call has seen.
  std::uint64_t next(const Context& context) { return context.draw(draws_, ++drawn_); }
  /// What the n-th call of next() from now will give.
  [[nodiscard]] std::uint64_t coming(const Context& context, std::uint64_t n) const {
    return context.draw(draws_, drawn_ + n);
  }

 private:
  DrawsId draws_{};
  std::uint64_t drawn_ = 0;
};

/// A time that is less than `width`, at random.
inline Duration time_below(std::uint64_t bits, Duration width) {
  return {static_cast<std::int64_t>(uniform_below(bits, static_cast<std::uint64_t>(width.ns)))};
}

/// The first tick after `now` on the grid of `tick`, which is due: ticks that a stall has swallowed
/// are left out.
inline LocalInstant next_tick(LocalInstant tick, Duration interval, LocalInstant now) {
  if (now - tick < interval) [[likely]]  // and a division takes as long as all the rest
    return tick + interval;
  return tick + interval * ((now - tick).ns / interval.ns + 1);
}

/// The place of each node in a list, by NodeId, in a cluster of so many; 0 if it is not there.
inline std::vector<std::uint32_t> places_in(const std::vector<NodeId>& list, std::uint32_t nodes) {
  std::vector<std::uint32_t> places(nodes);
  for (std::uint32_t i = 0; i < list.size(); ++i) places[list[i].value] = i;
  return places;
}

}  // namespace flatline::protocol
