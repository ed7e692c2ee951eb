#pragma once
// The estimators of the phi detectors: exact sums over the last `window` gaps between arrivals, and
// the mean and the deviation that follow.

#include <algorithm>
#include <array>
#include <bit>
#include <cmath>
#include <optional>
#include <span>
#include <utility>

#include "detect/entry.hpp"
#include "detect/fixed_point.hpp"
#include "detect/reciprocal.hpp"
#include "detect/sample_ring.hpp"
#include "detect/sliding.hpp"
#include "flatline/base/time.hpp"

namespace flatline::detect {

/// The exact sums of a number of gaps.
struct GapSums {
  std::int64_t sum = 0;  ///< Below 2^63: the gaps span the run, plus twice the first estimate.
  Wide squares = 0;      ///< At most sum^2.
};

/// What the sum of squares gains when `gap` takes the place of `oldest`.
inline Wide squares_gained(std::int64_t oldest, std::int64_t gap) {
  return Wide{gap - oldest} * (gap + oldest);
}

/// The mean of n gaps, rounded down to 2^-16 ns. `by` divides by n.
struct GapMean {
  template <typename Divider>
  GapMean(std::int64_t sum, std::int64_t n, const Divider& by)
      : whole(static_cast<std::int64_t>(by.quotient(static_cast<std::uint64_t>(sum)))),
        rest(sum - whole * n),
        fraction(static_cast<std::uint32_t>(
            by.quotient(static_cast<std::uint64_t>(rest) << kTimeBits))) {}

  /// In 2^-16 ns.
  [[nodiscard]] Wide fixed() const { return (Wide{whole} << kTimeBits) + fraction; }

  std::int64_t whole;      ///< ns.
  std::int64_t rest;       ///< sum - whole * n, below n.
  std::uint32_t fraction;  ///< 2^-16 ns, below 2^16.
};

/// The sum of squared distances of the gaps from the whole part of their mean.
inline Wide squares_about(const GapSums& sums, const GapMean& mean) {
  return sums.squares - Wide{mean.whole} * (sums.sum + mean.rest);
}

/// The sum of squared distances of n gaps from their mean, times n: the exact integer, rounded
/// once, unless the sum reaches 2^106 (a deviation of three days over a thousand gaps); then a few
/// roundings.
inline double scaled_spread(const GapSums& sums, std::int64_t n, const GapMean& mean) {
  // This sum is exact, and small enough to be multiplied by n.
  const Wide about_centre = squares_about(sums, mean);
  constexpr Wide kRoomForN = Wide{1} << 106;
  const Wide rest_square = Wide{mean.rest} * mean.rest;
  if (about_centre < kRoomForN) [[likely]] {
    return nearest_double(about_centre * n - rest_square);
  }
  return static_cast<double>(about_centre) * static_cast<double>(n) -
         static_cast<double>(rest_square);
}

/// scaled_spread() from the n gaps' squared distances from a centre, a word without a sign, and the
/// sum `off` of these distances. REQUIRES: n <= 2^20.
inline double spread_about(std::int64_t squares, std::int64_t off, std::int64_t n) {
  // n * squares - off^2 is high * 2^32 + low, and a double holds each part whole.
  const std::int64_t upper = off >> 16, lower = off & 0xffff;
  const std::int64_t low = n * (squares & UINT32_MAX) - lower * (2 * off - lower);
  const std::int64_t high = n * ((squares >> 32) & UINT32_MAX) - upper * upper + (low >> 32);
  return static_cast<double>(high) * 0x1p32 + static_cast<double>(low & UINT32_MAX);
}

/// Every arrival ends a gap, whatever its sequence number; a duplicate may end one of 0. With a
/// first estimate the first arrival brings two samples, a quarter below and above it, that leave
/// the window like any others.
class GapWindow {
 public:
  GapWindow(std::int64_t window, std::optional<Duration> first_estimate)
      : ends_(window), by_window_(window), first_estimate_(first_estimate) {}
  explicit GapWindow(const SettingReader& setting)
      : GapWindow(setting.count("window"), setting.optional_duration("first_beat_estimate")) {}

  /// The parameter beside the window.
  static Parameter first_beat_estimate() {
    return Parameter::duration("first_beat_estimate",
                               "Expected gap with which the first heartbeat fills the window (two "
                               "samples, a quarter below and above it); without it, the detector "
                               "suspects only after two gaps.")
        .above(0)
        .may_be_absent();
  }

  /// Calls replaced(oldest, gap) for each gap that it adds; `oldest` is 0 while none leaves.
  template <typename Replaced>
  void beat(LocalInstant now, Replaced replaced) {
    const auto add = [&](Duration gap) {
      total_ += gap.ns;
      const std::int64_t begin = std::exchange(left_, ends_.push(total_));
      replaced(left_ - begin, gap.ns);
    };
    if (last_ != LocalInstant::never()) {
      add(now - last_);
    } else if (first_estimate_) {
      add(*first_estimate_ - *first_estimate_ / 4);
      add(*first_estimate_ + *first_estimate_ / 4);
    }
    last_ = now;
  }
  void beat(LocalInstant now) {
    beat(now, [](std::int64_t /*oldest*/, std::int64_t /*gap*/) {});
  }

  /// beat() for each of `at`. Returns bounds of the means after each. REQUIRES: full().
  std::array<GapMean, 2> slide(std::span<const LocalInstant> at, RunNotes& notes);
  /// A function that gives the mean after each beat of that run.
  [[nodiscard]] auto means_of(const RunNotes& notes) const {
    return [sums = notes.data() + 1, n = count(), by = by_window_](std::size_t i) {
      return GapMean(sums[i], n, by);
    };
  }

  void reset() {
    ends_.clear();
    total_ = left_ = 0;
    last_ = LocalInstant::never();
  }

  void resume(LocalInstant now) { last_ = now; }
  [[nodiscard]] Recall recall() const { return {ends_.window()}; }
  /// The shortest and the longest gap, in ns, of the window and of those to come.
  [[nodiscard]] std::pair<std::int64_t, std::int64_t> range_with(const Range& coming) const;

  /// The last arrival; never() before the first.
  [[nodiscard]] LocalInstant last() const { return last_; }
  [[nodiscard]] std::int64_t count() const { return ends_.size(); }
  [[nodiscard]] bool full() const { return ends_.full(); }

  /// Whether there are samples enough to judge: two, or one if the window holds no more.
  [[nodiscard]] bool ready() const {
    return ends_.size() >= std::min<std::int64_t>(2, ends_.window());
  }

  [[nodiscard]] std::int64_t sum() const { return total_ - left_; }

  /// REQUIRES: ready().
  [[nodiscard]] GapMean mean() const {
    if (ends_.full()) return {sum(), ends_.size(), by_window_};
    return {sum(), ends_.size(), Division(ends_.size())};
  }

 private:
  // The ring holds the total of all gaps up to the end of each. So the window's sum is one
  // difference, and no beat of a run waits for the one before it.
  SampleRing ends_;
  Reciprocal by_window_;
  std::int64_t total_ = 0;
  std::int64_t left_ = 0;  // the total of the gaps that have left the window
  LocalInstant last_ = LocalInstant::never();
  std::optional<Duration> first_estimate_;
};

/// An estimator of the mean and the deviation of the gaps.
class GapMoments {
 public:
  struct View {
    LocalInstant last;
    std::int64_t mean_ns;    ///< The mean, rounded down to a whole nanosecond,
    std::uint32_t fraction;  ///< and what that leaves out of it, 2^-16 ns.
    bool ready;
    Wide deviation;  ///< 2^-16 ns, before any floor.

    /// In 2^-16 ns.
    [[nodiscard]] Wide mean() const { return (Wide{mean_ns} << kTimeBits) + fraction; }
  };

  explicit GapMoments(const SettingReader& setting, bool of_population = true)
      : gaps_(setting), of_population_(of_population) {}

  void beat(LocalInstant now, const Observation& /*observation*/) {
    gaps_.beat(now, [&](std::int64_t oldest, std::int64_t gap) {
      squares_ += squares_gained(oldest, gap);
    });
  }
  void reset() {
    gaps_.reset();
    squares_ = 0;
  }

  [[nodiscard]] View view() const {
    if (gaps_.last() == LocalInstant::never() || !gaps_.ready()) return {{}, 0, 0, false, 0};
    const GapMean mean = gaps_.mean();
    return view_of(gaps_.last(), mean, scaled_spread({gaps_.sum(), squares_}, gaps_.count(), mean),
                   divisor());
  }

  std::optional<std::array<View, 2>> slide_noting(const Beats& beats, RunNotes& notes);
  [[nodiscard]] auto views_of(const Sliding::Slid& run) const {
    const auto spread = [noted = Noted(run), n = gaps_.count()](std::size_t i) {
      return noted.centre == kNoCentre
                 ? std::bit_cast<double>(noted.words[i])
                 : spread_about(noted.words[i], noted.sums[i] - n * noted.centre, n);
    };
    return [at = run.at.data(), mean = gaps_.means_of(*run.notes), spread,
            by = divisor()](std::size_t i) { return view_of(at[i], mean(i), spread(i), by); };
  }

  /// Calls use(beat(k), its view) for each k below `count`. Quicker than views_of() for many.
  template <typename Beat, typename Use>
  void for_views(const Sliding::Slid& run, std::size_t count, Beat beat, Use use) const {
    const auto [sums, centre, squares] = Noted(run);
    if (centre == kNoCentre || count < Tile::kFewest) {
      const auto view = views_of(run);
      for (std::size_t k = 0; k < count; ++k) use(beat(k), view(beat(k)));
      return;
    }
    // NOLINTNEXTLINE(cppcoreguidelines-pro-type-member-init): each part is filled first.
    Tile tile;
    for (std::size_t first = 0; first < count; first += Tile::kMost) {
      const std::size_t size = std::min(Tile::kMost, count - first);
      for (std::size_t k = 0; k < (size + 7) / 8 * 8; ++k) {
        const std::size_t i = beat(first + std::min(k, size - 1));
        tile.sum[k] = sums[i];
        tile.squares[k] = squares[i];
      }
      work_out(tile, size, centre);
      for (std::size_t k = 0; k < size; ++k) {
        const std::size_t i = beat(first + k);
        use(i, View{run.at[i], tile.mean_ns[k], static_cast<std::uint32_t>(tile.fraction[k]), true,
                    tile.deviation[k]});
      }
    }
  }

  [[nodiscard]] bool warmed_up() const { return gaps_.full(); }

  [[nodiscard]] Recall recall() const { return gaps_.recall(); }
  void resume(LocalInstant now, std::int64_t /*passed*/) { gaps_.resume(now); }
  template <typename Use>
  void corners(const Range& gaps, Use use) const {
    if (!gaps_.ready()) return;
    const auto [shortest, longest] = gaps_.range_with(gaps);
    for (const std::int64_t mean : {shortest, longest}) {
      for (const Wide deviation : {Wide{0}, Wide{longest - shortest} << kTimeBits})
        use(View{{}, mean, 0, true, deviation});
    }
  }

 private:
  static constexpr std::int64_t kNoCentre = -1;

  /// The parts of a run's notes, as gap_window.cpp lays them out.
  struct Noted {
    explicit Noted(const Sliding::Slid& run)
        : sums(run.notes->data() + 1),
          centre(sums[run.at.size()]),
          words(sums + run.at.size() + 1) {}
    const std::int64_t* sums;
    std::int64_t centre;
    const std::int64_t* words;
  };

  /// The notes of some beats side by side, and the parts of their views.
  struct alignas(64) Tile {
    static constexpr std::size_t kFewest = 6, kMost = 128;
    std::array<std::int64_t, kMost> sum, squares, mean_ns, fraction, deviation;
  };
  void work_out(Tile& tile, std::size_t size, std::int64_t centre) const;

  /// What the scaled spread is divided by to give the variance. One gap has no spread.
  [[nodiscard]] double divisor() const {
    const auto n = static_cast<double>(gaps_.count());
    return of_population_ ? n * n : n * std::max(1.0, n - 1);
  }

  static View view_of(LocalInstant last, const GapMean& mean, double spread, double divisor) {
    return {last, mean.whole, mean.fraction, true, fixed_time(std::sqrt(spread / divisor))};
  }

  GapWindow gaps_;
  Wide squares_ = 0;
  bool of_population_;  ///< Else of a sample.
};

}  // namespace flatline::detect
