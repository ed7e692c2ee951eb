// The windows of the phi detectors over runs of heartbeats, in vector lanes. The notes of a run of
// n beats hold the sum before it and the n sums after its beats. GapMoments adds the n scaled
// spreads, each as its low and its high word.

#include "detect/gap_window.hpp"

#include <bit>

#include "flatline/base/lanes.hpp"

namespace flatline::detect {
namespace {

// Keeps the least of some numbers, and a bound that is at most twice the largest.
struct Extremes {
  std::int64_t least = INT64_MAX, most = 0;
  void take(std::int64_t x) {
    least = x < least ? x : least;
    most |= x;
  }
};

void make_room(RunNotes& notes, std::size_t words) {
  if (notes.size() < words) notes.resize(words);
}

// A gap g replaces a gap o. So the scaled spread, n * squares - sum^2, grows by
// (g - o) * (n * (g + o) - the sum before - the sum after). Returns the last spread.
Wide write_spreads(std::span<const LocalInstant> at, LocalInstant last, std::int64_t n, Wide spread,
                   std::int64_t* notes) {
  return lanes::run([=]() mutable {
    const std::int64_t* const sum = notes;
    std::int64_t* const words = notes + at.size() + 1;
    const auto factors = [&](std::size_t i, std::int64_t gap) {
      const std::int64_t before = sum[i], after = sum[i + 1];
      words[2 * i] = after - before;
      words[2 * i + 1] = n * (2 * gap - (after - before)) - before - after;
    };
    factors(0, (at[0] - last).ns);
    for (std::size_t i = 1; i < at.size(); ++i) factors(i, at[i].ns - at[i - 1].ns);
    // Two words, because g++ keeps a sum of 128 bits in memory.
    auto sum_low = static_cast<std::uint64_t>(spread);
    auto sum_high = static_cast<std::int64_t>(spread >> 64);
#pragma GCC unroll 4
    for (std::size_t i = 0; i < at.size(); ++i) {
      const Wide gain = Wide{words[2 * i]} * words[2 * i + 1];
      const bool carry =
          __builtin_add_overflow(sum_low, static_cast<std::uint64_t>(gain), &sum_low);
      sum_high += static_cast<std::int64_t>(gain >> 64) + (carry ? 1 : 0);
      words[2 * i] = static_cast<std::int64_t>(sum_low);
      words[2 * i + 1] = sum_high;
    }
    return Wide{sum_high} << 64 | sum_low;
  });
}

// Bounds of the spreads that write_spreads() wrote. REQUIRES: none is above `limit` < 2^124.
std::array<Wide, 2> spread_bounds(const std::int64_t* notes, std::size_t beats, Wide limit) {
  const auto cut =
      static_cast<std::uint64_t>(std::bit_width(static_cast<std::uint64_t>(limit >> 62) | 1));
  const Extremes heads = lanes::run([=, words = notes + beats + 1] {
    Extremes all;
    for (std::size_t i = 0; i < beats; ++i) {
      all.take(
          static_cast<std::int64_t>(static_cast<std::uint64_t>(words[2 * i + 1]) << (64 - cut) |
                                    static_cast<std::uint64_t>(words[2 * i]) >> cut));
    }
    return all;
  });
  return {Wide{heads.least} << cut, (Wide{heads.most} + 1) << cut};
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
  // No window of the run has more. Within these limits a spread is rounded only once
  // (scaled_spread()), and the factors of what it gains fit 63 bits.
  const Wide squares = squares_ + Wide{span} * span;
  if (squares >= Wide{1} << 100 || (Wide{gaps_.sum()} + span) * n >= Wide{1} << 60)
    return std::nullopt;
  make_room(notes, 3 * (beats.at.size() + 1));
  const Wide before = squares_ * n - Wide{gaps_.sum()} * gaps_.sum();
  const auto [least_mean, most_mean] = gaps_.slide(beats.at, notes);
  const Wide after = write_spreads(beats.at, last, n, before, notes.data());
  squares_ = (after + Wide{gaps_.sum()} * gaps_.sum()) / n;
  const auto [least, most] = spread_bounds(notes.data(), beats.at.size(), squares * n);
  return std::array{view_of({}, least_mean, nearest_double(least), divisor()),
                    view_of({}, most_mean, nearest_double(most), divisor())};
}

}  // namespace flatline::detect
