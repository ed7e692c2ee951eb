// Xiong and others' self-tuning detector: the expected arrival plus a margin that it moves itself,
// slot by slot, until the mistakes and the detection time that it saw are those that were asked
// for.

#include <cmath>

#include "detect/expected_arrival.hpp"
#include "detect/family_of_each.hpp"

namespace flatline::detect {
namespace {

constexpr double kLargestRate = 1e9;

class Sfd {
 public:
  explicit Sfd(const SettingReader& setting)
      : arrivals_(setting, "window"),
        most_detection_time_(setting.duration("target_detection_time")),
        most_mistakes_(setting.number("target_mistake_rate")),
        least_accuracy_(setting.number("target_query_accuracy")),
        first_margin_(setting.duration("safety_margin")),
        step_{std::llround(static_cast<double>(setting.duration("step").ns) *
                           setting.number("gain"))},
        slot_(setting.count("slot")),
        ties_(setting.ties()),
        margin_(first_margin_) {}

  /// Late and repeated heartbeats enter the window alone. REQUIRES: |seq| * interval <=
  /// kLongestTime.
  void beat(LocalInstant now, const Observation& observation) {
    arrivals_.add(now, observation.seq);
    if (observation.seq <= newest_) return;
    if (newest_ == kNoSeq) {
      seen_ = {};
      seen_.start = now;
    } else {
      take_in(now);
    }
    newest_ = observation.seq;
    last_ = now;
    deadline_ = arrivals_.after(newest_) + margin_;
    seen_.detection += (deadline_ - now).ns;
  }
  void reset() {
    arrivals_.reset();
    newest_ = kNoSeq;
    margin_ = first_margin_;
    deadline_ = LocalInstant::before_all();
  }
  [[nodiscard]] LocalInstant view() const { return deadline_; }
  [[nodiscard]] bool warmed_up() const { return arrivals_.full(); }

 private:
  /// What happened in the running slot.
  struct Slot {
    LocalInstant start{};
    std::int64_t beats = 0;
    std::int64_t mistakes = 0;
    Duration suspected{};
    Wide detection = 0;  ///< Sum over its arrivals, nanoseconds.
  };

  /// Counts the gap that ends now: its suspicion was a mistake.
  void take_in(LocalInstant now) {
    if (is_late(now, deadline_, ties_)) {
      if (deadline_ > last_) ++seen_.mistakes;  // else it was suspected all along
      seen_.suspected += now - std::max(deadline_, last_);
    }
    if (++seen_.beats < slot_) return;
    tune(now - seen_.start);
    seen_ = {};
    seen_.start = now;
  }

  void tune(Duration length) {
    const bool slow = seen_.detection > Wide{most_detection_time_.ns} * seen_.beats;
    const bool wrong = static_cast<double>(seen_.mistakes) > most_mistakes_ * length.seconds() ||
                       seen_.suspected.seconds() > (1 - least_accuracy_) * length.seconds();
    // Both missed: no margin serves, so it stays (the paper stops and says so).
    if (slow == wrong) return;
    margin_ = std::clamp(margin_ + (wrong ? step_ : -step_), Duration{0}, kLongestTime);
  }

  ExpectedArrival arrivals_;
  Duration most_detection_time_;  ///< Mean, from an arrival to the freshness point that it sets.
  double most_mistakes_;          ///< Per second.
  double least_accuracy_;         ///< Share of the time in which it trusts.
  Duration first_margin_;
  Duration step_;
  std::int64_t slot_;
  Ties ties_;
  Duration margin_;
  SeqNo newest_ = kNoSeq;
  LocalInstant last_{};  ///< Arrival of the newest.
  LocalInstant deadline_ = LocalInstant::before_all();
  Slot seen_;
};

}  // namespace

Entry sfd_entry() {
  Entry entry = entry_for<FamilyOfEach<Sfd>>("sfd");
  entry.info.summary =
      "Suspects after the expected arrival time plus a margin. The detector adjusts this margin "
      "towards a wanted quality.";
  entry.info.notes =
      "Each setting adjusts its own margin: wider after a slot with too many or too long mistakes, "
      "narrower after one with slow detection, unchanged if both targets are met or both missed.";
  entry.info.source =
      "Xiong, Vasilakos, Wu, Yang, Rindos, Zhou, Song, Pan, A self-tuning failure detection scheme "
      "for cloud computing service, IPDPS 2012; where both targets are missed it keeps its margin "
      "instead of stopping";
  entry.parameters = {
      Parameter::duration("safety_margin", "The margin at the start (SM_1); open in the paper.")
          .dial(),
      Parameter::duration("target_detection_time",
                          "Longest mean time from an arrival to the freshness point that it sets "
                          "(T_D), without the message's delay."),
      Parameter::number("target_mistake_rate", "Most mistakes per second (MR).").to(kLargestRate),
      Parameter::number("target_query_accuracy",
                        "Least share of the time in which it trusts (QAP).")
          .to(1),
      Parameter::duration(
          "step", "How far the margin moves at a time, before the gain (alpha); open in the paper.")
          .above(0),
      Parameter::number("gain", "Share of the step that is taken (beta); open in the paper.")
          .above(0)
          .to(1)
          .by_default(0.5),
      Parameter::count(
          "slot",
          "Number of heartbeats after which the margin is checked and moved; open in the paper.")
          .from(1)
          .to(static_cast<double>(kLargestWindow))
          .by_default(std::int64_t{100}),
      Parameter::window("Number of latest arrivals from which the expected arrival is averaged.")};
  entry.info.initial = InitialOutput::suspect;
  entry.info.needs_interval = true;
  return entry;
}

}  // namespace flatline::detect
