// The phi accrual detector with exponentially distributed gaps, the form that products chose; and
// the exponential distribution detector, which states the same level as a probability.

#include <cmath>
#include <limits>

#include "base/plain_math.hpp"
#include "detect/family_of.hpp"
#include "detect/gap_window.hpp"

namespace flatline::detect {
namespace {

/// 1 itself would never be reached; beyond twelve nines phi_exponential says the same with fewer
/// digits.
constexpr double kLargestProbability = 0.999999999999;

/// `kLevel` is the level of a silence, given the mean gap.
template <double (*kLevel)(double silence, double mean)>
class Exponential {
 public:
  struct View {
    LocalInstant last;
    Wide mean;  ///< 2^-16 ns.
    bool ready;
  };

  explicit Exponential(const SettingReader& setting) : gaps_(setting) {}

  void beat(LocalInstant now, const Observation& /*observation*/) { gaps_.beat(now); }
  void reset() { gaps_.reset(); }

  [[nodiscard]] View view() const {
    if (gaps_.last() == LocalInstant::never() || !gaps_.ready()) return {{}, 0, false};
    return {gaps_.last(), gaps_.mean().fixed(), true};
  }

  std::optional<std::array<View, 2>> slide_noting(const Beats& beats, RunNotes& notes) {
    if (!gaps_.full()) return std::nullopt;
    const auto [least, most] = gaps_.slide(beats.at, notes);
    return std::array{View{{}, least.fixed(), true}, View{{}, most.fixed(), true}};
  }
  [[nodiscard]] auto views_of(const Sliding::Slid& run) const {
    return [at = run.at.data(), mean = gaps_.means_of(*run.notes)](std::size_t i) {
      return View{at[i], mean(i).fixed(), true};
    };
  }

  /// From the last arrival on, in mean gaps.
  [[nodiscard]] static Line line(const View& view) {
    if (!view.ready) return {LocalInstant::never(), {}};
    return {view.last, {view.mean, 0}};
  }
  [[nodiscard]] static double level(const View& view, LocalInstant now) {
    if (!view.ready) return 0;
    if (view.mean == 0) return kLevel(std::numeric_limits<double>::infinity(), 1);
    return kLevel(static_cast<double>((now - view.last).ns), to_nanoseconds(view.mean));
  }
  [[nodiscard]] bool warmed_up() const { return gaps_.full(); }

  [[nodiscard]] Recall recall() const { return gaps_.recall(); }
  void resume(LocalInstant now, std::int64_t /*passed*/) { gaps_.resume(now); }
  template <typename Use>
  void corners(const Range& gaps, Use use) const {
    if (!gaps_.ready()) return;
    const auto [shortest, longest] = gaps_.range_with(gaps);
    for (const std::int64_t mean : {shortest, longest})
      use(View{{}, Wide{mean} << kTimeBits, true});
  }

 private:
  GapWindow gaps_;
};

double phi(double silence, double mean) {
  return silence / (mean * kLn10);
}

double chance(double silence, double mean) {
  return -std::expm1(-silence / mean);
}

using PhiExponential = Exponential<phi>;
using Ed = Exponential<chance>;

}  // namespace

Entry phi_exponential_entry() {
  Entry entry = entry_for<SlidingFamilyOf<PhiExponential>>("phi_exponential");
  entry.info.summary =
      "Accrual detector: the level is -log10 of the chance that an exponentially distributed gap "
      "is longer than the silence.";
  entry.info.notes = "Threshold 8 suspects 18.42 mean gaps after the last arrival.";
  entry.info.source =
      "The accrual scheme of Hayashibara, Defago, Yared, Katayama, SRDS 2004, with the exponential "
      "distribution that Apache Cassandra uses";
  entry.parameters = {
      Parameter::threshold().factor([](double phi) { return phi * kLn10; }),
      Parameter::window("Number of latest gaps between arrivals that are kept (WS)."),
      GapWindow::first_beat_estimate()};
  return entry;
}

Entry ed_entry() {
  Entry entry = phi_exponential_entry();
  entry.info.name = "ed";
  entry.info.summary =
      "Accrual detector: the level is the chance that an exponentially distributed gap is no "
      "longer than the silence.";
  entry.info.notes = "Threshold 0.95 suspects 2.996 mean gaps after the last arrival.";
  entry.info.source =
      "Xiong, Defago, ED FD: Improving the phi accrual failure detector, JAIST research report "
      "IS-RR-2007-007, 2007";
  entry.parameters.front() =
      Parameter::threshold(
          "Chance that a gap is no longer than the silence, at which the process is suspected "
          "(E_d); the same as phi_exponential with threshold -log10(1 - E_d).")
          .to(kLargestProbability)
          .factor(log_of_rest);
  entry.make = make<SlidingFamilyOf<Ed>>;
  return entry;
}

}  // namespace flatline::detect
