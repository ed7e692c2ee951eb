// The phi accrual detector with normally distributed gaps, as published, and with the logistic
// stand-in for them.

#include "detect/family_of.hpp"
#include "detect/gap_window.hpp"
#include "detect/phi.hpp"

namespace flatline::detect {
namespace {

/// `kPhi` is the level of a silence that is so many deviations longer than the mean gap.
template <double (*kPhi)(double deviations)>
class Phi : public GapMoments {
 public:
  struct Rule {
    explicit Rule(const SettingReader& setting)
        : min_deviation(fixed_time(setting.duration("min_deviation"))),
          pause(setting.duration("acceptable_pause")) {}
    bool operator==(const Rule&) const = default;

    Wide min_deviation;  ///< 2^-16 ns.
    Duration pause;      ///< Added to the mean.
  };

  explicit Phi(const SettingReader& setting)
      : GapMoments(setting, setting.choice("deviation") == "population") {}

  /// From the last arrival plus pause and mean on, in deviations.
  [[nodiscard]] static Line line(const View& view, const Rule& rule) {
    if (!view.ready) return {LocalInstant::never(), {}};
    return {view.last + rule.pause + nanoseconds(view.mean_ns),
            {std::max(view.deviation, rule.min_deviation), view.fraction}};
  }
  /// With no deviation at all it jumps from 0 to infinity at the mean.
  [[nodiscard]] static double level(const View& view, const Rule& rule, LocalInstant now) {
    if (!view.ready) return 0;
    const double deviation = to_nanoseconds(std::max(view.deviation, rule.min_deviation));
    const double late =
        static_cast<double>((now - view.last - rule.pause).ns) - to_nanoseconds(view.mean());
    if (deviation > 0) return kPhi(late / deviation);
    return late < 0 ? 0 : std::numeric_limits<double>::infinity();
  }
};

using PhiNormal = Phi<normal_phi>;
using PhiLogistic = Phi<logistic_phi>;

}  // namespace

Entry phi_normal_entry() {
  Entry entry = entry_for<SlidingFamilyOf<PhiNormal>>("phi_normal");
  entry.info.summary =
      "Accrual detector: the level is -log10 of the chance that a normally distributed gap is "
      "longer than the silence.";
  entry.info.notes = "Threshold 8 suspects 5.612 standard deviations after the mean gap.";
  entry.info.source =
      "Hayashibara, Defago, Yared, Katayama, The phi accrual failure detector, SRDS 2004; "
      "min_deviation, acceptable_pause and first_beat_estimate as Akka adds them";
  entry.parameters = {
      Parameter::threshold().factor(normal_phi_inverse),
      Parameter::window("Number of latest gaps between arrivals that are kept (WS)."),
      // No floor by default, as published: a floor is what products add, and what it buys is worth
      // measuring.
      Parameter::duration("min_deviation",
                          "Least standard deviation (sigma) with which the level is calculated.")
          .by_default(Duration{0})
          .rule(),
      Parameter::duration("acceptable_pause",
                          "Silence that is always allowed, added to the mean gap (mu).")
          .by_default(Duration{0})
          .rule(),
      Parameter::choice(
          "deviation", {"population", "sample"},
          "Whether the variance divides by the number of gaps (population) or one less (sample).")
          .by_default(std::string("population")),
      GapWindow::first_beat_estimate()};
  entry.outgrows_jitter = [](const SettingReader& /*setting*/) { return true; };
  return entry;
}

Entry phi_logistic_entry() {
  Entry entry = phi_normal_entry();
  entry.info.name = "phi_logistic";
  entry.info.summary =
      "Accrual detector: phi by a logistic approximation of the normal distribution, which rises "
      "faster in the tail.";
  entry.info.notes =
      "Threshold 8 suspects 5.226 standard deviations after the mean gap, phi_normal with 8 at "
      "5.612: 8 here corresponds to 7.06 there.";
  entry.info.source =
      "The scheme of Hayashibara, Defago, Yared, Katayama, SRDS 2004, with the approximation of "
      "Bowling, Khasawneh, Kaewkuekool, Cho, JIEM 2(1), 2009, that Akka uses; without Akka's whole "
      "milliseconds and bootstrap, for which see akka";
  entry.make = make<SlidingFamilyOf<PhiLogistic>>;
  entry.parameters.front().factor_of = logistic_phi_inverse;
  return entry;
}

}  // namespace flatline::detect
