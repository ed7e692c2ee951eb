// Hazelcast's failure detectors.

#include <cmath>

#include "detect/akka_phi.hpp"
#include "detect/family_of.hpp"

namespace flatline::detect {
namespace {

class HazelcastPhi : public AkkaPhi {
 public:
  struct Rule : AkkaPhi::Rule {
    explicit Rule(const SettingReader& setting)
        : AkkaPhi::Rule(static_cast<double>(setting.count("threshold")),
                        setting.duration("min_std_deviation"),
                        setting.duration("max_no_heartbeat")) {}
  };

  explicit HazelcastPhi(const SettingReader& setting)
      : AkkaPhi(setting.count("sample_size"), setting.duration("heartbeat_interval")) {}

  /// The product asks whether the member is alive only after it has stored the heartbeat, so the
  /// silence it judges is 0 and every gap enters, however long: unless the deviation is no number,
  /// which is below no threshold.
  void beat(LocalInstant now, const Observation& /*observation*/) {
    take_in(now, !std::isnan(history().deviation()));
  }
};

class HazelcastDeadline : public MillisecondDeadline {
 public:
  using MillisecondDeadline::MillisecondDeadline;
  [[nodiscard]] static Duration shift(const SettingReader& setting) {
    return milliseconds(whole_milliseconds(setting.duration("max_no_heartbeat")));
  }
};

}  // namespace

Entry hazelcast_entry() {
  Entry entry = entry_for<FamilyOf<HazelcastPhi>>("hazelcast");
  entry.info.level_with = "type=phi-accrual";
  entry.info.summary =
      "Hazelcast's detectors: a deadline of max_no_heartbeat, or its port of Akka's accrual "
      "detector.";
  entry.info.notes =
      "phi-accrual uses max_no_heartbeat as the acceptable "
      "pause, so it is slower than the deadline. It stores the new heartbeat before it judges the "
      "old silence, so gaps that ended a suspicion are added to its window, too.";
  entry.info.source =
      "Hazelcast 3.10 to 5, internal/cluster/fd: DeadlineClusterFailureDetector, "
      "PhiAccrualClusterFailureDetector";
  entry.parameters = {
      Parameter::choice("type", {"deadline", "phi-accrual"},
                        "Which detector (hazelcast.heartbeat.failuredetector.type).")
          .by_default(std::string("deadline"))
          .kind(),
      Parameter::duration("max_no_heartbeat",
                          "Silence after which the member is dead, or the pause that phi-accrual "
                          "adds to the mean gap (hazelcast.max.no.heartbeat.seconds).")
          .dial()
          .from(kOneMillisecond)
          .by_default(seconds(60))
          .shift(),
      Parameter::duration(
          "heartbeat_interval",
          "Expected gap that phi-accrual starts from (hazelcast.heartbeat.interval.seconds).")
          .from(kOneMillisecond)
          .by_default(seconds(5)),
      Parameter::count(
          "threshold",
          "Level at which phi-accrual declares the member dead; the product reads a whole number.")
          .from(1)
          .to(kLargestThreshold)
          .by_default(std::int64_t{10})
          .rule(),
      Parameter::samples("sample_size", "Number of latest gaps that phi-accrual keeps.")
          .by_default(std::int64_t{200}),
      Parameter::duration("min_std_deviation",
                          "Least standard deviation that phi-accrual uses, in whole milliseconds.")
          .from(kOneMillisecond)
          .by_default(milliseconds(100))
          .rule()};
  entry.info.resolution = milliseconds(1);
  entry.info.nan_suspects = true;
  entry.make = [](const Order& order) {
    return order.reader(0).choice("type") == "deadline" ? make<FamilyOf<HazelcastDeadline>>(order)
                                                        : make<FamilyOf<HazelcastPhi>>(order);
  };
  return entry;
}

}  // namespace flatline::detect
