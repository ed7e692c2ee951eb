#include "world/packets.hpp"

#include <cstring>
#include <limits>
#include <type_traits>
#include <utility>

#include "flatline/base/lanes.hpp"

namespace flatline::world {
namespace {

// Four lanes. As arrays, the compiler would keep sums from row to row in memory.
using Four = std::int64_t __attribute__((vector_size(32)));
using FourWords = std::uint64_t __attribute__((vector_size(32)));

template <typename Lanes>
constexpr std::size_t kWidth = std::is_same_v<Lanes, Four> ? 4 : 1;

// Shifts numbers that are not negative. AVX2 cannot shift signed lanes.
void shift_down(Four& numbers, int bits) {
  numbers = __builtin_convertvector(__builtin_convertvector(numbers, FourWords) >> bits, Four);
}
void shift_down(std::int64_t& number, int bits) {
  number >>= bits;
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

void Packets::draw_next() {
  if (!at_.empty()) begin_ = {at_.back()};
  depth_bits_ = next_depth_bits_;
  at_.resize(kLanes << depth_bits_);
  draw_gaps();
  if (!is_small_) return add_up_one_by_one();
  idle_.resize(size());
  if (lanes::instruction_set() == lanes::InstructionSet::portable) {
    // Baseline x86-64 can neither multiply nor compare lanes of 64 bits.
    bounded_ ? add_up<std::int64_t, true>() : add_up<std::int64_t, false>();
  } else {
    lanes::run([this] { bounded_ ? add_up<Four, true>() : add_up<Four, false>(); });
  }
}

// Into at_: the gap before each packet.
void Packets::draw_gaps() {
  // NOLINTNEXTLINE(cppcoreguidelines-pro-type-member-init): the loop fills what is read.
  std::array<std::uint64_t, kMost> bits;
  lanes::run([out = bits.data(), draws = draws_, first = drawn_, depth = size() / kLanes] {
    // Each lane reads a stream of its own, which begins further on.
    std::array<std::uint64_t, kLanes> keys{};
    for (std::size_t lane = 0; lane < kLanes; ++lane)
      keys[lane] = draws.k0() + (first + lane * depth) * random::kWeyl;
    for (std::size_t row = 0; row < depth; ++row) {
#pragma GCC unroll 1
      for (std::size_t lane = 0; lane < kLanes; ++lane)
        out[row * kLanes + lane] = random::Stream(keys[lane], draws.k1()).bits(row);
    }
  });
  cross_.gap.fill(std::span(bits).first(size()), at_);
  drawn_ += size();
}

void Packets::add_up_one_by_one() {
  // Later than anything happens, and a gap more does not overflow.
  constexpr std::int64_t kBeyond = 4 * kLongestTime.ns;
  std::int64_t last = begin_.ns;
  for (std::size_t i = 0; i < size(); ++i) {
    const std::int64_t gap = fraction_ + at_[slot(i)];
    at_[slot(i)] = last = std::min(last + (gap >> cross_.fraction_bits), kBeyond);
    fraction_ = gap & ((std::int64_t{1} << cross_.fraction_bits) - 1);
  }
}

// Where each lane begins, in fractions of a nanosecond since begin_.
template <typename Lanes>
Packets::Row Packets::lane_starts() {
  Row starts{};
  for (std::size_t first = 0; first < kLanes; first += kWidth<Lanes>) {
    Lanes sums{}, gaps{};
    for (std::size_t i = first; i < size(); i += kLanes) {
      std::memcpy(&gaps, &at_[i], sizeof gaps);
      sums += gaps;
    }
    std::memcpy(&starts[first], &sums, sizeof sums);
  }
  std::int64_t sum = fraction_;
  for (std::int64_t& start : starts) sum += std::exchange(start, sum);
  fraction_ = sum & ((std::int64_t{1} << cross_.fraction_bits) - 1);
  return starts;
}

// The service leads by what it could have done when a packet comes, less the packets before. Its
// longest lead so far is what it has spent idle.
template <typename Lanes, bool kBounded>
void Packets::add_up() {
  std::int64_t* const at = at_.data();
  std::int64_t* const idle = idle_.data();
  const std::size_t n = size();
  const std::int64_t rate = rate_, packet = packet_, begin = begin_.ns;
  const int bits = cross_.fraction_bits;
  const Row starts = lane_starts<Lanes>();
  Row earlier{}, least_leads{}, most_waiting{};
  for (std::size_t lane = 0; lane < kLanes; ++lane)
    earlier[lane] = static_cast<std::int64_t>(lane << depth_bits_) * packet;
  for (std::size_t first = 0; first < kLanes; first += kWidth<Lanes>) {
    Lanes when{}, come{}, gaps{}, waiting{};
    std::memcpy(&when, &starts[first], sizeof when);
    std::memcpy(&come, &earlier[first], sizeof come);
    Lanes longest = Lanes{} + std::numeric_limits<std::int64_t>::min(), least = ~longest;
    for (std::size_t i = first; i < n; i += kLanes) {
      std::memcpy(&gaps, at + i, sizeof gaps);
      when += gaps;
      Lanes ns = when;
      shift_down(ns, bits);
      const Lanes lead = ns * rate - come, instants = ns + begin;
      come += packet;
      longest = longest > lead ? longest : lead;
      std::memcpy(at + i, &instants, sizeof instants);
      std::memcpy(idle + i, &longest, sizeof longest);
      if constexpr (kBounded) {
        least = least < lead ? least : lead;
        waiting = waiting > longest - lead ? waiting : longest - lead;
      }
    }
    std::memcpy(&least_leads[first], &least, sizeof least);
    std::memcpy(&most_waiting[first], &waiting, sizeof waiting);
  }
  std::int64_t before = 0, most = 0;
  for (std::size_t lane = 0; lane < kLanes; ++lane) {
    if constexpr (kBounded) most = std::max({most, most_waiting[lane], before - least_leads[lane]});
    idle_before_[lane] = std::exchange(before, std::max(before, idle[n - kLanes + lane]));
  }
  peak_ = most + packet;
}

}  // namespace flatline::world
