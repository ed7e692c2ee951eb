// Akka's and Pekko's failure detectors.

#include "detect/akka_phi.hpp"
#include "detect/family_of.hpp"
#include "detect/family_of_each.hpp"

namespace flatline::detect {
namespace {

/// The gap that a heartbeat ends enters the window only if the process was available until then.
class Akka : public AkkaPhi {
 public:
  struct Rule : AkkaPhi::Rule {
    explicit Rule(const SettingReader& setting)
        : AkkaPhi::Rule(setting.number("threshold"), setting.duration("min_std_deviation"),
                        setting.duration("acceptable_heartbeat_pause")) {}
  };

  explicit Akka(const SettingReader& setting)
      : AkkaPhi(setting.count("max_sample_size"), setting.duration("first_heartbeat_estimate")) {}

  [[nodiscard]] static bool suspected(LocalInstant deadline, LocalInstant now) {
    return deadline <= now;
  }
  void beat(LocalInstant now, const Observation& /*observation*/, bool suspected) {
    take_in(now, !suspected);
  }
};

class AkkaDeadline : public MillisecondDeadline {
 public:
  using MillisecondDeadline::MillisecondDeadline;
  [[nodiscard]] static Duration shift(const SettingReader& setting) {
    return milliseconds(whole_milliseconds(setting.duration("acceptable_heartbeat_pause")) +
                        whole_milliseconds(setting.duration("heartbeat_interval")));
  }
};

}  // namespace

Entry akka_entry() {
  Entry entry = entry_for<FamilyOfEach<Akka>>("akka");
  entry.info.summary =
      "Akka's and Pekko's accrual detector, exactly as in the product: a logistic approximation of "
      "the normal tail.";
  entry.info.notes =
      "Starts from two made-up gaps. A gap that ended a "
      "suspicion is not added to the window. Threshold 8 suspects 5.23 standard deviations after "
      "the mean gap plus the pause.";
  entry.info.source =
      "Apache Pekko 1.7.0, PhiAccrualFailureDetector (the same in Akka); defaults of "
      "pekko.cluster.failure-detector";
  entry.parameters = {
      Parameter::number("threshold",
                        "Level at which the process is unavailable (threshold); watchers of remote "
                        "actors use 10.")
          .above(0)
          .to(kLargestThreshold)
          .by_default(8.0)
          .rule(),
      Parameter::samples("max_sample_size",
                         "Number of latest gaps that are kept (max-sample-size).")
          .by_default(std::int64_t{1000}),
      Parameter::duration(
          "min_std_deviation",
          "Least standard deviation of the gaps, in whole milliseconds (min-std-deviation).")
          .from(kOneMillisecond)
          .by_default(milliseconds(100))
          .rule(),
      Parameter::duration("acceptable_heartbeat_pause",
                          "Silence that is always allowed, added to the mean gap, in whole "
                          "milliseconds (acceptable-heartbeat-pause).")
          .dial()
          .by_default(seconds(3))
          .rule(),
      Parameter::duration("first_heartbeat_estimate",
                          "Expected gap that the window starts from, a quarter below and above it, "
                          "in whole milliseconds (heartbeat-interval).")
          .from(kOneMillisecond)
          .by_default(seconds(1))};
  entry.info.resolution = milliseconds(1);
  entry.info.nan_suspects = true;
  return entry;
}

Entry akka_deadline_entry() {
  Entry entry = entry_for<FamilyOf<AkkaDeadline>>("akka_deadline");
  entry.info.summary =
      "Akka's and Pekko's deadline detector: the node is unavailable when the last heartbeat is "
      "older than interval plus pause.";
  entry.info.source =
      "Apache Pekko 1.7.0, DeadlineFailureDetector; defaults of "
      "pekko.cluster.multi-data-center.failure-detector";
  entry.parameters = {
      Parameter::duration("acceptable_heartbeat_pause",
                          "Silence allowed beyond the interval (acceptable-heartbeat-pause).")
          .dial()
          .by_default(seconds(10))
          .shift(),
      Parameter::duration("heartbeat_interval", "Interval of the heartbeats (heartbeat-interval).")
          .from(kOneMillisecond)
          .by_default(seconds(3))
          .shift()};
  entry.info.resolution = milliseconds(1);
  return entry;
}

}  // namespace flatline::detect
