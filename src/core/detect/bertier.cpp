// Bertier, Marin and Sens' detector: the expected arrival plus a margin that follows the error of
// the expectation, as TCP's retransmission timer follows the round trip (Jacobson).

#include "detect/expected_arrival.hpp"
#include "detect/family_of.hpp"

namespace flatline::detect {
namespace {

/// Keeps weight times margin inside 127 bits, far beyond any use.
constexpr double kLargestWeight = 10'000;

class Bertier {
 public:
  struct Rule {
    explicit Rule(const SettingReader& setting)
        : delay_weight(fixed_factor(setting.number("delay_weight"))),
          variation_weight(fixed_factor(setting.number("variation_weight"))),
          min_margin(fixed_time(setting.duration("min_margin")) << kFactorBits) {}
    bool operator==(const Rule&) const = default;

    std::int64_t delay_weight;      ///< beta, 2^-32.
    std::int64_t variation_weight;  ///< phi, 2^-32.
    Wide min_margin;                ///< 2^-48 ns.
  };
  struct View {
    LocalInstant expected;  ///< before_all(): none yet.
    std::int64_t fraction;  ///< Of the expected instant, 2^-16 ns.
    Wide delay;             ///< 2^-16 ns.
    Wide variation;         ///< 2^-16 ns.
  };

  explicit Bertier(const SettingReader& setting)
      : arrivals_(setting, "window"), gain_(fixed_factor(setting.number("gain"))) {}

  /// Only a heartbeat newer than all before moves the margin, by the error of the expectation that
  /// was in force when it came. Late and repeated ones enter the window alone, and so change the
  /// next expectation only. REQUIRES: |seq| * interval <= kLongestTime.
  void beat(LocalInstant now, const Observation& observation) {
    const SeqNo seq = observation.seq;
    const bool newer = seq > newest_;
    if (newer && arrivals_.any()) {
      const LocalInstant expected = expected_ + arrivals_.between(SeqNo{newest_.value + 1}, seq);
      learn(fixed_time(now - expected) - fraction_);
    }
    arrivals_.add(now, seq);
    if (!newer) return;
    newest_ = seq;
    expected_ = arrivals_.after(seq);
    fraction_ = arrivals_.fraction();
  }
  void reset() {
    arrivals_.reset();
    newest_ = kNoSeq;
    expected_ = LocalInstant::before_all();
    delay_ = 0;
    variation_ = 0;
  }
  [[nodiscard]] View view() const { return {expected_, fraction_, delay_, variation_}; }
  [[nodiscard]] static LocalInstant deadline(const View& view, const Rule& rule) {
    if (view.expected == LocalInstant::before_all()) return view.expected;
    const Wide margin = view.delay * rule.delay_weight + view.variation * rule.variation_weight;
    return first_instant_after(
        view.expected, (Wide{view.fraction} << kFactorBits) + std::max(margin, rule.min_margin));
  }
  [[nodiscard]] bool warmed_up() const { return arrivals_.full(); }

 private:
  /// One step of both averages, rounded to the nearest 2^-16 ns so that they do not drift down.
  void learn(Wide late) {
    const Wide error = late - delay_;
    delay_ += step(error);
    variation_ += step((error < 0 ? -error : error) - variation_);
  }
  [[nodiscard]] Wide step(Wide difference) const {
    constexpr Wide kHalf = Wide{1} << (kFactorBits - 1);
    return (difference * gain_ + kHalf) >> kFactorBits;
  }

  ExpectedArrival arrivals_;
  std::int64_t gain_;  ///< gamma, 2^-32.
  SeqNo newest_ = kNoSeq;
  LocalInstant expected_ = LocalInstant::before_all();
  std::int64_t fraction_ = 0;
  Wide delay_ = 0;
  Wide variation_ = 0;
};

}  // namespace

Entry bertier_entry() {
  Entry entry = entry_for<FamilyOf<Bertier>>("bertier");
  entry.info.summary =
      "Suspects after the expected arrival time plus a margin that follows the errors of that "
      "expectation.";
  entry.info.notes =
      "Late and repeated heartbeats enter the window of arrivals but do not move the margin.";
  entry.info.source =
      "Bertier, Marin, Sens, Implementation and performance evaluation of an adaptable failure "
      "detector, DSN 2002; Jacobson's estimate of the margin";
  entry.parameters = {
      Parameter::number("delay_weight",
                        "Weight of the mean error in the margin (beta); the paper's value.")
          .to(kLargestWeight)
          .by_default(1.0)
          .rule(),
      Parameter::number("variation_weight",
                        "Weight of the mean absolute error in the margin (phi); the paper's value.")
          .dial()
          .to(kLargestWeight)
          .by_default(4.0)
          .rule(),
      Parameter::number("gain",
                        "How fast the margin follows the errors (gamma); the paper's value.")
          .above(0)
          .to(1)
          .by_default(0.1),
      Parameter::window("Number of latest arrivals that the expected one is averaged over (n); "
                        "open in the paper."),
      Parameter::duration("min_margin",
                          "Least margin. Not in the paper: there the margin falls to 0 if arrivals "
                          "do not vary, so ties decide.")
          .by_default(Duration{0})
          .rule()};
  entry.info.initial = InitialOutput::suspect;
  entry.info.needs_interval = true;
  entry.outgrows_jitter = [](const SettingReader& setting) {
    return setting.number("variation_weight") > 0 && setting.duration("min_margin").ns == 0;
  };
  return entry;
}

}  // namespace flatline::detect
