// Slides the windows of the phi detectors over a run of heartbeats, with vector instructions. The
// notes of a run of n beats hold the window's sum before the run, and its sum after each beat.
// GapMoments appends a centre and n words. Each word is the sum of squared distances from the
// centre. If there is no centre, each word is the scaled spread as a double.

#include "detect/gap_window.hpp"

#include <algorithm>
#include <bit>
#include <utility>

#include "base/lanes.hpp"

namespace flatline::detect {
namespace {

struct Extremes {
  std::int64_t least = INT64_MAX, most = INT64_MIN;
  void take(std::int64_t x) {
    least = x < least ? x : least;
    most = x > most ? x : most;
  }
};

void make_room(RunNotes& notes, std::size_t words) {
  if (notes.size() < words) notes.resize(words);
}

// The work on this many beats fits the L1 cache.
constexpr std::size_t kTile = 128;
// A spread below this limit splits exactly into two doubles.
constexpr Wide kSplitsBelow = Wide{1} << 104;
// Within these limits write_squares() is exact.
constexpr std::uint64_t kMostFactor = std::uint64_t{1} << 31;
constexpr std::int64_t kMostChange = std::int64_t{1} << 62;
constexpr Wide kMostSquares = Wide{3} * kMostChange;
// Within these limits spread_about() and GapMoments::work_out() are exact.
constexpr std::int64_t kMostGaps = std::int64_t{1} << 20, kMostSum = std::int64_t{1} << 49;

// nearest_double() with operations that every vector instruction set has. REQUIRES: the number is
// below kSplitsBelow.
double from_words(std::uint64_t low, std::uint64_t high) {
  const auto exactly = [](std::uint64_t bits) {
    return std::bit_cast<double>(bits | std::bit_cast<std::uint64_t>(0x1p52)) - 0x1p52;
  };
  return exactly(high << 12 | low >> 52) * 0x1p52 + exactly(low << 12 >> 12);
}

std::int64_t longest_gap(std::span<const LocalInstant> at, LocalInstant last) {
  std::int64_t longest = 0;
  for (const LocalInstant now : at)
    longest = std::max(longest, (now - std::exchange(last, now)).ns);
  return longest;
}

struct Spreads {
  Wide last = 0;
  double least = 0, most = 0;
};

// A gap g replaces a gap o. So the scaled spread, n * squares - sum^2, grows by
// (g - o) * (n * (g + o) - the sum before - the sum after).
Spreads write_spreads(std::span<const LocalInstant> at, LocalInstant last, std::int64_t n,
                      Wide spread, std::int64_t* notes) {
  return lanes::run([=] {
    // Two words, because g++ keeps a sum of 128 bits in memory.
    auto low = static_cast<std::uint64_t>(spread);
    auto high = static_cast<std::uint64_t>(spread >> 64);
    std::int64_t least = INT64_MAX, most = 0;  // bits of doubles, which compare as the doubles do
    // NOLINTNEXTLINE(cppcoreguidelines-pro-type-member-init): each tile fills what it reads.
    alignas(64) std::array<std::int64_t, kTile> first, second;
    for (std::size_t begin = 0; begin < at.size(); begin += kTile) {
      const std::size_t size = std::min(kTile, at.size() - begin);
      const std::int64_t* const sum = notes + begin;
      const auto factors = [&](std::size_t i, std::int64_t gap) {
        first[i] = sum[i + 1] - sum[i];
        second[i] = n * (2 * gap - first[i]) - sum[i] - sum[i + 1];
      };
      if (begin == 0) factors(0, (at[0] - last).ns);
      for (std::size_t i = begin == 0 ? 1 : 0; i < size; ++i)
        factors(i, at[begin + i].ns - at[begin + i - 1].ns);
#pragma GCC unroll 8
      for (std::size_t i = 0; i < size; ++i) {
        const Wide gain = Wide{first[i]} * second[i];
        const bool carry = __builtin_add_overflow(low, static_cast<std::uint64_t>(gain), &low);
        high += static_cast<std::uint64_t>(gain >> 64) + (carry ? 1 : 0);
        first[i] = static_cast<std::int64_t>(low);
        second[i] = static_cast<std::int64_t>(high);
      }
      std::int64_t* const out = notes + at.size() + 2 + begin;
      for (std::size_t i = 0; i < size; ++i) {
        out[i] = std::bit_cast<std::int64_t>(from_words(static_cast<std::uint64_t>(first[i]),
                                                        static_cast<std::uint64_t>(second[i])));
        least = std::min(least, out[i]);
        most = std::max(most, out[i]);
      }
    }
    return Spreads{Wide{high} << 64 | low, std::bit_cast<double>(least),
                   std::bit_cast<double>(most)};
  });
}

// A gap g replaces a gap o. So the sum of squared distances from a centre c grows by (g - o) * (g +
// o - 2c). If the gaps are short and even, that sum fits 64 bits. Returns its lowest and highest
// change from `squares`, or nothing if it may have overflowed.
std::optional<Extremes> write_squares(std::span<const LocalInstant> at, LocalInstant last,
                                      std::int64_t centre, std::uint64_t squares,
                                      std::int64_t* notes) {
  return lanes::run([=]() -> std::optional<Extremes> {
    const std::size_t n = at.size();
    auto* const out = reinterpret_cast<std::uint64_t*>(notes + n + 2);
    std::uint64_t factor_bits = 0;
    const auto gain = [&](std::size_t i, std::int64_t gap) {
      const std::int64_t first = notes[i + 1] - notes[i];
      const auto a = static_cast<std::uint64_t>(first);
      const auto b = static_cast<std::uint64_t>(2 * (gap - centre) - first);
      factor_bits |= (a + kMostFactor) | (b + kMostFactor);
      out[i] = a * b;
    };
    gain(0, (at[0] - last).ns);
    for (std::size_t i = 1; i < n; ++i) gain(i, at[i].ns - at[i - 1].ns);
    if (factor_bits >= 2 * kMostFactor) return std::nullopt;
    std::uint64_t sum = squares;
#pragma GCC unroll 16
    for (std::size_t i = 0; i < n; ++i) out[i] = sum += out[i];
    Extremes change;
    for (std::size_t i = 0; i < n; ++i) change.take(static_cast<std::int64_t>(out[i] - squares));
    // No gain is larger than this limit, so a sum cannot wrap without first being seen beyond it.
    if (change.least <= -kMostChange || change.most >= kMostChange) return std::nullopt;
    return change;
  });
}

}  // namespace

std::array<GapMean, 2> GapWindow::slide(std::span<const LocalInstant> at, RunNotes& notes) {
  make_room(notes, at.size() + 1);
  notes[0] = sum();
  const Extremes sums =
      lanes::run([ring = &ends_, at, to_total = total_ - last_.ns, after = notes.data() + 1] {
        Extremes all;
        ring->slide(at.size(), [&](std::size_t i, std::int64_t left) {
          const std::int64_t total = at[i].ns + to_total;
          all.take(after[i] = total - left);
          return total;
        });
        return all;
      });
  total_ += (at.back() - last_).ns;
  left_ = total_ - notes[at.size()];
  last_ = at.back();
  return {GapMean(sums.least, count(), by_window_), GapMean(sums.most, count(), by_window_)};
}

std::pair<std::int64_t, std::int64_t> GapWindow::range_with(const Range& coming) const {
  return lanes::run([parts = ends_.parts(), left = left_, coming] {
    std::int64_t least = coming.least.ns, most = coming.most.ns, before = left;
    const auto take = [&](std::int64_t gap) {
      least = gap < least ? gap : least;
      most = gap > most ? gap : most;
    };
    for (const std::span<const std::int64_t> ends : parts) {
      if (ends.empty()) continue;
      take(ends.front() - before);
      for (std::size_t i = 1; i < ends.size(); ++i) take(ends[i] - ends[i - 1]);
      before = ends.back();
    }
    return std::pair(least, most);
  });
}

std::optional<std::array<GapMoments::View, 2>> GapMoments::slide_noting(const Beats& beats,
                                                                        RunNotes& notes) {
  if (!gaps_.full()) return std::nullopt;
  const LocalInstant last = gaps_.last();
  const std::int64_t n = gaps_.count(), span = (beats.at.back() - last).ns;
  // `fits` bounds the sum of squares of every window in the run. Within these limits a spread is
  // rounded only once (scaled_spread()), and the factors of its change fit 63 bits.
  const auto fits = [&](std::int64_t gap) {
    return squares_ + Wide{span} * gap < kSplitsBelow / n;
  };
  if ((!fits(span) && !fits(longest_gap(beats.at, last))) ||
      (Wide{gaps_.sum()} + span) * n >= Wide{1} << 60)
    return std::nullopt;
  const std::size_t size = beats.at.size();
  make_room(notes, 2 * size + 2);
  const std::int64_t sum_before = gaps_.sum();
  const GapMean mean_before = gaps_.mean();
  const std::array<GapMean, 2> means = gaps_.slide(beats.at, notes);
  const auto views = [&](double least, double most) {
    return std::array{view_of({}, means[0], least, divisor()),
                      view_of({}, means[1], most, divisor())};
  };
  const std::int64_t centre = mean_before.whole;
  const Wide about_centre = squares_about({sum_before, squares_}, mean_before);
  if (const std::optional<Extremes> change =
          about_centre < kMostSquares && n <= kMostGaps && sum_before < kMostSum
              ? write_squares(beats.at, last, centre, static_cast<std::uint64_t>(about_centre),
                              notes.data())
              : std::nullopt) {
    notes[size + 1] = centre;
    squares_ = static_cast<std::uint64_t>(notes[2 * size + 1]) +
               Wide{centre} * (2 * gaps_.sum() - n * centre);
    const Wide furthest = Wide{n} * std::max(centre - means[0].whole, means[1].whole + 1 - centre);
    const Wide least = (about_centre + change->least) * n - furthest * furthest;
    return views(nearest_double(std::max(least, Wide{0})),
                 nearest_double((about_centre + change->most) * n));
  }
  notes[size + 1] = kNoCentre;
  const Wide before = squares_ * n - Wide{sum_before} * sum_before;
  const Spreads spreads = write_spreads(beats.at, last, n, before, notes.data());
  squares_ = (spreads.last + Wide{gaps_.sum()} * gaps_.sum()) / n;
  return views(spreads.least, spreads.most);
}

void GapMoments::work_out(Tile& tile, std::size_t size, std::int64_t centre) const {
  lanes::run([of = &tile, size, centre, n = gaps_.count(), by = divisor()] {
    // Divides by n, rounding down. Adding 0.5 keeps the product so far from a whole number that its
    // rounding error cannot cross one.
    const auto over_n = [inverse = 1 / static_cast<double>(n)](std::int64_t x) {
      return static_cast<std::int64_t>((static_cast<double>(x) + 0.5) * inverse);
    };
    // Whole vectors only: a loop for the rest would cost more than the spare lanes.
    for (std::size_t i = 0; i < (size + 7) / 8 * 8; ++i) {
      const std::int64_t sum = of->sum[i];
      const double deviation = std::sqrt(spread_about(of->squares[i], sum - n * centre, n) / by);
      of->deviation[i] = static_cast<std::int64_t>(deviation * (1 << kTimeBits));
      of->mean_ns[i] = over_n(sum);
      of->fraction[i] = over_n((sum - of->mean_ns[i] * n) << kTimeBits);
    }
  });
}

}  // namespace flatline::detect
