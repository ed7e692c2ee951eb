#pragma once
// Akka's accrual detector, digit for digit, but for what it learns: Hazelcast took it over.

#include <cmath>
#include <cstdint>
#include <limits>

#include "detect/crossing.hpp"
#include "detect/entry.hpp"
#include "detect/sample_ring.hpp"

namespace flatline::detect {

/// The level of a silence of `silence_ms` as the product computes it: -0.0 well before the mean,
/// infinity about 21.6 deviations after it, NaN for a deviation that is NaN. `mean_ms` includes the
/// acceptable pause.
double akka_phi(std::int64_t silence_ms, double mean_ms, double deviation_ms);

/// The last gaps in whole milliseconds, with the sums that the product keeps: 64 bits, wrapping.
class AkkaHistory {
 public:
  explicit AkkaHistory(std::int64_t size) : gaps_(size) {}

  bool operator==(const AkkaHistory&) const = default;

  void add(std::int64_t gap_ms) {
    const std::int64_t oldest = gaps_.push(gap_ms);
    sum_ += static_cast<std::uint64_t>(gap_ms) - static_cast<std::uint64_t>(oldest);
    squares_ += square(gap_ms) - square(oldest);
  }

  /// Two gaps, a quarter below and above the estimate in whole milliseconds.
  void bootstrap(std::int64_t estimate_ms) {
    clear();
    const std::int64_t quarter = estimate_ms / 4;
    add(estimate_ms - quarter);
    add(estimate_ms + quarter);
  }

  void clear() {
    gaps_.clear();
    sum_ = 0;
    squares_ = 0;
  }

  [[nodiscard]] bool full() const { return gaps_.full(); }
  [[nodiscard]] const SampleRing& gaps() const { return gaps_; }

  /// REQUIRES: not empty.
  [[nodiscard]] double mean() const {
    return static_cast<double>(static_cast<std::int64_t>(sum_)) / static_cast<double>(gaps_.size());
  }

  /// NaN if rounding made the variance negative. REQUIRES: not empty.
  [[nodiscard]] double deviation() const {
    const double average = mean();
    const double variance = static_cast<double>(static_cast<std::int64_t>(squares_)) /
                                static_cast<double>(gaps_.size()) -
                            average * average;
    return variance >= 0 ? std::sqrt(variance) : std::numeric_limits<double>::quiet_NaN();
  }

 private:
  static std::uint64_t square(std::int64_t gap) {
    return static_cast<std::uint64_t>(gap) * static_cast<std::uint64_t>(gap);
  }

  // The sums first: that two histories differ is seen at once.
  std::uint64_t sum_ = 0;
  std::uint64_t squares_ = 0;
  SampleRing gaps_;
};

/// A threshold, and where the level certainly is below or above it.
class AkkaThreshold {
 public:
  explicit AkkaThreshold(double threshold);
  bool operator==(const AkkaThreshold&) const = default;

  /// Whether a silence of `silence_ms` is suspect: level < threshold does not hold.
  [[nodiscard]] bool reached(std::int64_t silence_ms, double mean_ms, double deviation_ms) const {
    const double y = (static_cast<double>(silence_ms) - mean_ms) / deviation_ms;
    if (y > crossing_y_ + band_) return true;
    if (y < crossing_y_ - band_) return false;
    return !(akka_phi(silence_ms, mean_ms, deviation_ms) < threshold_);
  }

  /// The first whole millisecond of silence that is suspect; kNeverMs if there is none before.
  [[nodiscard]] std::int64_t first_reached(double mean_ms, double deviation_ms) const {
    // With a band twice as wide the roundings here do not count, for a deviation of 1 on and below
    // 2^30. If no whole millisecond lies in it, the next one is the first.
    constexpr double kSurelyExact = 1 << 30;
    const double crossing = mean_ms + crossing_y_ * deviation_ms;
    const double wide = 2 * band_ * deviation_ms;
    if (deviation_ms >= 1 && crossing - wide > 0 && crossing + wide < kSurelyExact) [[likely]] {
      const auto last_before = static_cast<std::int64_t>(crossing - wide);
      if (last_before == static_cast<std::int64_t>(crossing + wide)) return last_before + 1;
    }
    return search(mean_ms, deviation_ms);
  }

  /// More milliseconds than any instant holds.
  static constexpr std::int64_t kNeverMs = std::int64_t{1} << 44;

 private:
  [[nodiscard]] std::int64_t search(double mean_ms, double deviation_ms) const;

  double threshold_;
  double crossing_y_;  ///< About where the level crosses the threshold, in deviations,
  double band_ = std::numeric_limits<double>::infinity();  ///< and how far around rounding decides.
};

/// The estimator but for beat().
class AkkaPhi {
 public:
  struct Rule {
    Rule(double level, Duration min_deviation, Duration pause)
        : threshold(level),
          least_deviation(static_cast<double>(whole_milliseconds(min_deviation))),
          pause_ms(static_cast<double>(whole_milliseconds(pause))) {}
    bool operator==(const Rule&) const = default;

    AkkaThreshold threshold;
    double least_deviation;  ///< ms.
    double pause_ms;         ///< Silence that is always allowed.
  };
  struct View {
    bool started;
    std::int64_t last_ms;
    double mean;       ///< ms, without the pause.
    double deviation;  ///< ms, before any floor; may be NaN.
  };

  AkkaPhi(std::int64_t size, Duration first_estimate)
      : estimate_ms_(whole_milliseconds(first_estimate)), history_(size) {}
  bool operator==(const AkkaPhi&) const = default;

  void reset() {
    started_ = false;
    history_.clear();
  }
  [[nodiscard]] View view() const {
    if (!started_) return {false, 0, 0, 0};
    return {true, last_ms_, history_.mean(), history_.deviation()};
  }
  [[nodiscard]] static LocalInstant deadline(const View& view, const Rule& rule) {
    if (!view.started) return LocalInstant::never();
    const std::int64_t silence =
        rule.threshold.first_reached(view.mean + rule.pause_ms, floored(view, rule));
    if (silence == AkkaThreshold::kNeverMs) return LocalInstant::never();
    return at_millisecond(view.last_ms + silence);
  }
  [[nodiscard]] static double level(const View& view, const Rule& rule, LocalInstant now) {
    if (!view.started) return 0;
    return akka_phi(whole_milliseconds(now) - view.last_ms, view.mean + rule.pause_ms,
                    floored(view, rule));
  }
  [[nodiscard]] bool warmed_up() const { return history_.full(); }

  [[nodiscard]] Recall recall() const { return {history_.gaps().window()}; }
  void resume(LocalInstant now, std::int64_t /*passed*/) { take_in(now, false); }
  [[nodiscard]] static Duration rounding(const Rule& /*rule*/) { return milliseconds(1); }
  template <typename Use>
  void corners(const Range& gaps, Use use) const {
    if (!started_) return;
    const auto [shortest, longest] = history_.gaps().range_with(whole_milliseconds(gaps.least),
                                                                whole_milliseconds(gaps.most) + 1);
    const auto least = static_cast<double>(shortest), most = static_cast<double>(longest);
    // Beyond this, rounding can make the product's variance negative, and it suspects at once.
    constexpr double kVarianceIsSafe = 0x1p48;
    if (most * most * static_cast<double>(history_.gaps().window()) > kVarianceIsSafe) return;
    for (const double mean : {least, most}) {
      for (const double deviation : {0.0, most - least}) use(View{true, 0, mean, deviation});
    }
  }

 protected:
  /// The first heartbeat fills the window; of the others those enter that are `wanted`.
  void take_in(LocalInstant now, bool wanted) {
    const std::int64_t now_ms = whole_milliseconds(now);
    if (!started_) {
      history_.bootstrap(estimate_ms_);
    } else if (wanted) {
      history_.add(now_ms - last_ms_);
    }
    started_ = true;
    last_ms_ = now_ms;
  }
  [[nodiscard]] const AkkaHistory& history() const { return history_; }

 private:
  /// NaN stays.
  static double floored(const View& view, const Rule& rule) {
    return view.deviation < rule.least_deviation ? rule.least_deviation : view.deviation;
  }

  std::int64_t estimate_ms_;
  std::int64_t last_ms_ = 0;
  bool started_ = false;
  AkkaHistory history_;
};

/// The deadline detector of products that read their clock in whole milliseconds: remembers the
/// millisecond of the last heartbeat.
class MillisecondDeadline {
 public:
  explicit MillisecondDeadline(const SettingReader& /*setting*/) {}
  void beat(LocalInstant now, const Observation& /*observation*/) {
    last_ = at_millisecond(whole_milliseconds(now));
  }
  void reset() { last_ = LocalInstant::never(); }
  [[nodiscard]] LocalInstant view() const { return last_; }
  template <typename Use>
  void corners(const Range& /*gaps*/, Use use) const {
    use(LocalInstant{} - milliseconds(1));
    use(LocalInstant{});
  }

 private:
  LocalInstant last_ = LocalInstant::never();
};

}  // namespace flatline::detect
