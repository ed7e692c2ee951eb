// The accrual detector whose gaps have a Weibull distribution, between the exponential one (shape
// 1) and gaps that hardly vary (a large shape).

#include <cmath>
#include <limits>

#include "base/plain_math.hpp"
#include "detect/family_of.hpp"
#include "detect/gap_window.hpp"

namespace flatline::detect {
namespace {

struct LogGamma {
  double value;  ///< ln Gamma(1 + x), absolute error below 1e-11,
  double slope;  ///< and about how fast it rises.
};

/// By Stirling's series from 8 + x on. REQUIRES: x >= 0.
LogGamma log_gamma_one_plus(double x) {
  double product = 1;
  double slope = 0;
  for (int i = 1; i < 8; ++i) {
    product *= x + i;
    slope -= 1 / (x + i);
  }
  const double z = x + 8;
  const double log = plain_log(z);
  const double w = 1 / (z * z);
  const double series = (1.0 / 12 - w * (1.0 / 360 - w * (1.0 / 1260 - w / 1680))) / z;
  constexpr double kHalfLogTwoPi = 0.918938533204672742;
  return {(z - 0.5) * log - z + kHalfLogTwoPi + series - plain_log(product),
          slope + log - 0.5 / z - w / 12};
}

/// 1 / shape of the distribution whose deviation is `variation` times its mean:
/// ln Gamma(1 + 2u) - 2 ln Gamma(1 + u) = ln(1 + variation^2).
double inverse_shape(double variation) {
  // The first two terms for small u: sqrt(6) / pi, and zeta(3) / zeta(2)^1.5.
  const double first = 0.779696801233676 * variation * (1 + 0.569774 * variation);
  constexpr double kSmall = 1e-3;
  if (variation < kSmall) return first;
  const double wanted = plain_log(1 + variation * variation);
  double u = first / (1 + 0.2246 * variation);
  // The left side is convex: after the first of Newton's steps all come from above.
  for (int i = 0; i < 50; ++i) {
    const LogGamma one = log_gamma_one_plus(u);
    const LogGamma two = log_gamma_one_plus(2 * u);
    const double step = (two.value - 2 * one.value - wanted) / (2 * (two.slope - one.slope));
    u -= step;
    if (std::abs(step) < 1e-7 * u) break;
  }
  return u;
}

/// Made of + - * / and exact scaling alone: the same on every machine.
class Weibull {
 public:
  struct Rule {
    explicit Rule(const SettingReader& setting)
        : log_hazard(plain_log(setting.number("threshold") * kLn10)) {}
    bool operator==(const Rule&) const = default;

    double log_hazard;  ///< ln of (silence / scale)^shape at the threshold.
  };
  struct View {
    LocalInstant last;  ///< never(): too few gaps to judge.
    double mean;        ///< ns.
    double inverse_shape;
    double log_scale;  ///< ln(scale / mean).
  };

  explicit Weibull(const SettingReader& setting) : gaps_(setting) {}

  void beat(LocalInstant now, const Observation& observation) { gaps_.beat(now, observation); }
  void reset() { gaps_.reset(); }
  [[nodiscard]] bool warmed_up() const { return gaps_.warmed_up(); }

  [[nodiscard]] View view() const {
    const GapMoments::View gaps = gaps_.view();
    if (!gaps.ready) return {LocalInstant::never(), 0, 0, 0};
    const double mean = to_nanoseconds(gaps.mean());
    if (gaps.deviation == 0) return {gaps.last, mean, 0, 0};
    const double u = inverse_shape(to_nanoseconds(gaps.deviation) / mean);
    return {gaps.last, mean, u, -log_gamma_one_plus(u).value};
  }

  [[nodiscard]] static LocalInstant deadline(const View& view, const Rule& rule) {
    if (view.last == LocalInstant::never()) return view.last;
    const double silence =
        view.mean * plain_exp(view.inverse_shape * rule.log_hazard + view.log_scale);
    if (!(silence < 0x1p62)) return LocalInstant::never();
    return view.last + Duration{static_cast<std::int64_t>(std::ceil(silence))};
  }

  /// Where gaps do not vary it jumps from 0 to infinity at the mean.
  [[nodiscard]] static double level(const View& view, LocalInstant now) {
    if (view.last == LocalInstant::never()) return 0;
    const auto silence = static_cast<double>((now - view.last).ns);
    if (view.inverse_shape == 0)
      return silence < view.mean ? 0 : std::numeric_limits<double>::infinity();
    if (silence <= 0) return 0;
    return plain_exp((plain_log(silence / view.mean) - view.log_scale) / view.inverse_shape) /
           kLn10;
  }

 private:
  GapMoments gaps_;
};

}  // namespace

Entry phi_weibull_entry() {
  Entry entry = entry_for<FamilyOf<Weibull>>("phi_weibull");
  entry.info.summary =
      "Accrual detector: the level is -log10 of the chance that a gap with a Weibull distribution "
      "is longer than the silence.";
  entry.info.notes =
      "Threshold 8 suspects 18.42 mean gaps after the last arrival if gaps vary like exponential "
      "ones, and 2.7 standard deviations after the mean gap if they hardly vary.";
  entry.info.source =
      "Liu, Wu, Wu, Dong, Zhao, Wen, A Weibull distribution accrual failure detector for cloud "
      "computing, PLOS ONE 12(3), 2017, for the distribution; the scale of the level is that of "
      "Hayashibara and others, SRDS 2004, and the fit by mean and deviation is flatline's own";
  entry.parameters = {Parameter::threshold().rule(),
                      Parameter::window("Number of latest gaps between arrivals that are kept."),
                      GapWindow::first_beat_estimate()};
  entry.outgrows_jitter = [](const SettingReader& /*setting*/) { return true; };
  return entry;
}

}  // namespace flatline::detect
