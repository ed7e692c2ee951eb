// The kappa accrual detector: the level is the number of heartbeats that are missing, each counted
// by how sure it is that it should have come.

#include <cmath>
#include <limits>

#include "detect/family_of.hpp"
#include "detect/gap_window.hpp"
#include "detect/kappa_sum.hpp"

namespace flatline::detect {
namespace {

/// No level is asked for later than this after the last arrival.
constexpr std::int64_t kLongestSilence = kLongestTime.ns * 4;

/// The level that a silence of `elapsed`, the offset taken off, has.
KappaSum sum_at(std::int64_t elapsed, double gap, double deviation) {
  return kappa_sum(static_cast<double>(elapsed), gap, deviation);
}

/// The least whole number of nanoseconds from `low` + 1 on at which the level reaches the
/// threshold: Newton's steps, rounded to the side that is not known yet, inside a bracket that only
/// shrinks. REQUIRES: the level at `low` is below the threshold.
std::int64_t crossing(std::int64_t low, double threshold, double gap, double deviation) {
  // By then each of the heartbeats that the threshold asks for lies nine deviations back, and
  // counts as a whole one.
  const double enough = (threshold + 2) * gap + 9 * deviation + 1;
  std::int64_t high = enough < static_cast<double>(kLongestSilence)
                          ? static_cast<std::int64_t>(enough) + 1
                          : kLongestSilence;
  // Where many heartbeats are missing, the level is their number less a half.
  double next = (threshold + 0.5) * gap;
  for (int steps = 0; high - low > 1; ++steps) {
    constexpr int kPatience = 24;
    const bool inside =
        next > static_cast<double>(low) && next < static_cast<double>(high) && steps < kPatience;
    std::int64_t at = inside ? static_cast<std::int64_t>(next) : low + (high - low) / 2;
    at = std::clamp(at, low + 1, high - 1);
    const KappaSum sum = sum_at(at, gap, deviation);
    const double root = static_cast<double>(at) - (sum.level - threshold) / sum.slope;
    if (sum.level >= threshold) {
      high = at;
      next = std::min(std::ceil(root) - 1, static_cast<double>(at - 1));
    } else {
      low = at;
      next = std::max(std::ceil(root), static_cast<double>(at + 1));
    }
  }
  return high;
}

/// The j-th heartbeat after the last arrival is expected j mean gaps later. What it contributes
/// rises from 0 to 1: at once (step), or as the normal law of the gaps kept (normal).
class Kappa : public GapMoments {
 public:
  struct Rule {
    explicit Rule(const SettingReader& setting)
        : threshold(setting.number("threshold")),
          step(setting.choice("contribution") == "step"),
          offset(setting.duration("offset")),
          min_deviation(fixed_time(setting.duration("min_deviation"))) {}
    bool operator==(const Rule&) const = default;

    double threshold;
    bool step;
    Duration offset;     ///< How much later than expected a heartbeat begins to count.
    Wide min_deviation;  ///< 2^-16 ns.
  };

  using GapMoments::GapMoments;

  /// The first nanosecond at which level() reaches the threshold. Found from level() itself, which
  /// is made of + - * / alone: the same on every machine.
  [[nodiscard]] static LocalInstant deadline(const View& view, const Rule& rule) {
    if (!view.ready) return LocalInstant::never();
    const LocalInstant start = view.last + rule.offset;
    if (view.mean() == 0) return start;
    const Wide deviation = deviation_of(view, rule);
    if (deviation == 0) {
      const auto missing = static_cast<std::int64_t>(std::ceil(rule.threshold));
      return first_instant_after(start, (view.mean() * missing) << kFactorBits);
    }
    const double gap = to_nanoseconds(view.mean());
    const double width = to_nanoseconds(deviation);
    // Suspected already at the arrival: when exactly it would have been is of no use.
    const std::int64_t arrival = -rule.offset.ns;
    if (sum_at(arrival, gap, width).level >= rule.threshold) return view.last;
    const std::int64_t elapsed = crossing(arrival, rule.threshold, gap, width);
    return elapsed == kLongestSilence ? LocalInstant::never() : start + Duration{elapsed};
  }

  /// Infinite from the offset on if the mean gap is 0.
  [[nodiscard]] static double level(const View& view, const Rule& rule, LocalInstant now) {
    if (!view.ready) return 0;
    const std::int64_t elapsed = (now - view.last - rule.offset).ns;
    if (view.mean() == 0) return elapsed < 0 ? 0 : std::numeric_limits<double>::infinity();
    const Wide deviation = deviation_of(view, rule);
    if (deviation == 0) {
      if (elapsed < 0) return 0;
      return static_cast<double>((Wide{elapsed} << kTimeBits) / view.mean());
    }
    return sum_at(elapsed, to_nanoseconds(view.mean()), to_nanoseconds(deviation)).level;
  }

 private:
  /// The contributions' deviation; 0 if they are steps.
  static Wide deviation_of(const View& view, const Rule& rule) {
    return rule.step ? 0 : std::max(view.deviation, rule.min_deviation);
  }
};

}  // namespace

Entry kappa_entry() {
  Entry entry = entry_for<FamilyOf<Kappa>>("kappa");
  entry.info.summary =
      "Accrual detector: the level is the number of missing heartbeats, each weighted by how "
      "certain it is that it is missing.";
  entry.info.notes =
      "Threshold 2.5 suspects about three mean gaps after the last arrival if gaps vary little. "
      "The level grows with the silence, not with its square as in phi_normal.";
  entry.info.source =
      "Defago, Urban, Hayashibara, Katayama, Definition and specification of accrual failure "
      "detectors, DSN 2005; Hayashibara's thesis, JAIST 2004";
  entry.parameters = {
      Parameter::threshold("Number of missing heartbeats at which the process is suspected. With "
                           "normal contributions, choose a value between whole numbers: near a "
                           "whole number the level hardly rises if gaps vary little.")
          .rule(),
      Parameter::choice(
          "contribution", {"normal", "step"},
          "How a missing heartbeat begins to count (c): gradually, following the normal "
          "distribution of the kept gaps, or at once. The paper leaves the function open.")
          .by_default(std::string("normal"))
          .rule(),
      Parameter::duration(
          "offset", "How much later than expected a heartbeat begins to count; open in the paper.")
          .by_default(Duration{0})
          .rule(),
      Parameter::window("Number of latest gaps between arrivals that are kept; open in the paper."),
      Parameter::duration("min_deviation",
                          "Least standard deviation of a normal contribution. Not in the paper.")
          .by_default(Duration{0})
          .rule(),
      GapWindow::first_beat_estimate()};
  entry.outgrows_jitter = [](const SettingReader& setting) {
    return setting.choice("contribution") != "step";
  };
  return entry;
}

}  // namespace flatline::detect
