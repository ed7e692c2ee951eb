// Finds which packets of a block have arrived by an instant. The search has three steps of seven
// comparisons: for the lane, for the group of eight rows, and for the row. The comparisons of a
// step are independent and need no branch.

#include <bit>

#include "base/lanes.hpp"
#include "world/packets.hpp"

#if defined(__x86_64__)
#include <immintrin.h>
#endif

namespace flatline::world {
namespace {

constexpr std::size_t kRow = random::kSampleLanes, kGroupOfRows = 8 * kRow;

// Counts how many of seven values are at most `since`. As unsigned numbers, each comparison is one
// addition with carry.
template <std::size_t kApart>
std::size_t count_of_seven(const std::int64_t* first, Duration since) {
  const auto beyond = static_cast<std::uint64_t>(since.ns) + 1;
  std::size_t count = 0;
  for (std::size_t i = 0; i < 7; ++i)
    count += static_cast<std::uint64_t>(first[i * kApart]) < beyond ? 1 : 0;
  return count;
}

#if defined(__x86_64__)
// The first two steps for eight instants at once, in a block of eight groups. Returns how many of
// the n instants lie before the block's last packet.
FLATLINE_V4 std::size_t seek_groups(const std::int64_t* at, SimInstant begin,
                                    const SimInstant* times, std::size_t n, std::size_t* slots) {
  const auto there = static_cast<__mmask8>(_bzhi_u32(0xff, static_cast<unsigned>(n)));
  const __m512i since = _mm512_maskz_loadu_epi64(there, times) - _mm512_set1_epi64(begin.ns);
  const std::int64_t* const last_row = at + 8 * kGroupOfRows - kRow;
  __m512i lanes = _mm512_setzero_si512();
  for (std::size_t lane = 0; lane < 7; ++lane) {
    const __mmask8 come = _mm512_cmpge_epi64_mask(since, _mm512_set1_epi64(last_row[lane]));
    lanes = _mm512_mask_add_epi64(lanes, come, lanes, _mm512_set1_epi64(1));
  }
  __m512i found = lanes;
  for (std::size_t group = 1; group < 8; ++group) {
    const __m512i row = _mm512_load_si512(at + group * kGroupOfRows - kRow);
    const __mmask8 come =
        _mm512_cmpge_epi64_mask(since, _mm512_maskz_permutexvar_epi64(there, lanes, row));
    found = _mm512_mask_add_epi64(found, come, found, _mm512_set1_epi64(kGroupOfRows));
  }
  _mm512_storeu_si512(slots, found);
  const unsigned within =
      _mm512_mask_cmplt_epi64_mask(there, since, _mm512_set1_epi64(last_row[7]));
  return static_cast<std::size_t>(std::popcount(within));
}
#endif

}  // namespace

std::size_t Packets::seek_in_eight(std::size_t first, SimInstant t) const {
  return first + kRow * count_of_seven<kRow>(&at_[first], t - begin_);
}

std::size_t Packets::seek(SimInstant t) const {
  std::size_t first = count_of_seven<1>(&at_[size() - kRow], t - begin_);
  if (size() > kGroupOfRows) {
    first +=
        kGroupOfRows * count_of_seven<kGroupOfRows>(&at_[first + kGroupOfRows - kRow], t - begin_);
  }
  return seek_in_eight(first, t);
}

std::size_t Packets::seek(std::span<const SimInstant> times,
                          std::array<std::size_t, kSought>& slots) const {
  const std::size_t most = std::min(times.size(), kSought);
  std::size_t n = 0;
#if defined(__x86_64__)
  static_assert(kMost == 8 * kGroupOfRows && kSought == 16);
  if (most > 8 && size() == kMost && lanes::instruction_set() == lanes::InstructionSet::x86_64_v4) {
    n = seek_groups(at_.data(), begin_, times.data(), 8, slots.data()) +
        seek_groups(at_.data(), begin_, times.data() + 8, most - 8, slots.data() + 8);
    for (std::size_t i = 0; i < n; ++i) slots[i] = seek_in_eight(slots[i], times[i]);
    return n;
  }
#endif
  for (; n < most && times[n] < last(); ++n) slots[n] = seek(times[n]);
  return n;
}

}  // namespace flatline::world
