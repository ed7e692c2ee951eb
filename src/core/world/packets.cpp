// Draws the cross traffic of a link's queue in blocks, with the backlog after each packet. A block
// is cut into lanes, which vector instructions add up side by side.
#include "world/packets.hpp"

#include <cstring>
#include <limits>
#include <type_traits>
#include <utility>

#include "base/lanes.hpp"

namespace flatline::world {
namespace {

// Vector types. With arrays, the compiler would keep the running sums in memory.
using Four = std::int64_t __attribute__((vector_size(32)));
using FourWords = std::uint64_t __attribute__((vector_size(32)));
using Eight = std::int64_t __attribute__((vector_size(64)));

template <typename Lanes>
constexpr std::size_t kWidth = std::is_same_v<Lanes, Eight>  ? 8
                               : std::is_same_v<Lanes, Four> ? 4
                                                             : 1;

// Shifts numbers that are not negative. AVX2 cannot shift signed lanes.
void shift_down(Four& numbers, int bits) {
  numbers = __builtin_convertvector(__builtin_convertvector(numbers, FourWords) >> bits, Four);
}
template <typename Lanes>
void shift_down(Lanes& numbers, int bits) {
  numbers >>= bits;
}

}  // namespace

Packets::Packets(CrossTraffic cross, const random::Stream& draws, SimInstant begin,
                 std::int64_t rate, __int128 packet, bool bounded)
    : cross_(std::move(cross)), draws_(draws), rate_(rate), bounded_(bounded), begin_(begin) {
  constexpr __int128 kMostOfOne = (__int128{1} << 61) / kMost;
  const std::int64_t longest = cross_.gap.max_ns();
  is_small_ = longest < kMostOfOne && packet < kMostOfOne &&
              __int128{rate} * ((longest >> cross_.fraction_bits) + 1) < kMostOfOne;
  if (is_small_) packet_ = static_cast<std::int64_t>(packet);
  draw_next();
}

void Packets::draw_ahead() {
  if (std::exchange(next_depth_bits_, kMostDepthBits) != kMostDepthBits)
    has_small_steps_ = random::has_small_steps(cross_.gap);
}

void Packets::draw_next() {
  if (!at_.empty()) begin_ = last();
  depth_bits_ = next_depth_bits_;
  at_.resize(kLanes << depth_bits_);
  done_.resize(size());
  // At first at_ holds the gap before each packet.
  const random::LaneSums gaps =
      random::fill_lanes(cross_.gap, draws_, drawn_, at_, has_small_steps_);
  drawn_ += size();
  if (!is_small_) return add_up_one_by_one();
  const Row starts = lane_starts(gaps);
  const lanes::InstructionSet set = lanes::instruction_set();
  if (set == lanes::InstructionSet::x86_64_v4) {
    lanes::run([&] { bounded_ ? add_up<Eight, true>(starts) : add_up<Eight, false>(starts); });
  } else if (set == lanes::InstructionSet::x86_64_v3) {
    lanes::run([&] { bounded_ ? add_up<Four, true>(starts) : add_up<Four, false>(starts); });
  } else {
    // Baseline x86-64 can neither multiply nor compare lanes of 64 bits.
    bounded_ ? add_up<std::int64_t, true>(starts) : add_up<std::int64_t, false>(starts);
  }
}

void Packets::add_up_one_by_one() {
  // An instant beyond every run, to which one more gap can be added without overflow.
  constexpr std::int64_t kBeyond = 4 * kLongestTime.ns;
  std::int64_t at = begin_.ns;
  for (std::size_t i = 0; i < size(); ++i) {
    const std::int64_t gap = fraction_ + at_[slot(i)];
    at = std::min(at + (gap >> cross_.fraction_bits), kBeyond);
    at_[slot(i)] = at - begin_.ns;
    fraction_ = gap & ((std::int64_t{1} << cross_.fraction_bits) - 1);
  }
}

// Where each lane begins, in fractions of a nanosecond since begin_.
Packets::Row Packets::lane_starts(const random::LaneSums& gaps) {
  Row starts{};
  std::int64_t sum = fraction_;
  for (std::size_t lane = 0; lane < kLanes; ++lane)
    starts[lane] = std::exchange(sum, sum + static_cast<std::int64_t>(gaps[lane]));
  fraction_ = sum & ((std::int64_t{1} << cross_.fraction_bits) - 1);
  return starts;
}

// Lindley's recursion in each lane, as if the queue were empty at the lane's begin. Work and
// service count from begin_, so `done` is the service by which the queue has passed on the packets
// so far.
template <typename Lanes, bool kBounded>
void Packets::add_up(const Row& starts) {
  std::int64_t* const at = at_.data();
  std::int64_t* const done = done_.data();
  const std::size_t n = size();
  const std::int64_t rate = rate_, packet = packet_;
  const int bits = cross_.fraction_bits;
  Row lane_done{}, least_leads{}, most_waiting{};
  for (std::size_t first = 0; first < kLanes; first += kWidth<Lanes>) {
    Lanes when{}, gaps{}, busy{}, come{}, waiting{};
    std::memcpy(&when, &starts[first], sizeof when);
    Lanes least = Lanes{} + std::numeric_limits<std::int64_t>::max();
    for (std::size_t i = first; i < n; i += kLanes) {
      std::memcpy(&gaps, at + i, sizeof gaps);
      when += gaps;
      Lanes ns = when;
      shift_down(ns, bits);
      const Lanes served = ns * rate;
      std::memcpy(at + i, &ns, sizeof ns);
      std::memcpy(done + i, &busy, sizeof busy);
      busy = (busy > served ? busy : served) + packet;
      if constexpr (kBounded) {
        least = least < served - come ? least : served - come;
        waiting = waiting > busy - served ? waiting : busy - served;
        come += packet;
      }
    }
    std::memcpy(&lane_done[first], &busy, sizeof busy);
    std::memcpy(&least_leads[first], &least, sizeof least);
    std::memcpy(&most_waiting[first], &waiting, sizeof waiting);
  }
  // The lanes before may keep the queue busy for longer.
  const std::int64_t of_lane = packet << depth_bits_;
  std::int64_t before = 0;
  peak_ = packet;
  for (std::size_t lane = 0; lane < kLanes; ++lane) {
    if constexpr (kBounded)
      peak_ = std::max({peak_, most_waiting[lane], before - least_leads[lane] + packet});
    idle_before_[lane] = before - static_cast<std::int64_t>(lane) * of_lane;
    before = std::max(before + of_lane, lane_done[lane]);
  }
  left_ = before - rate * at[n - 1];
}

}  // namespace flatline::world
