#pragma once
// What a cluster has really done, as evidence on a setting: its alarms, its pauses or its
// heartbeats. `tune` and `check` count through this class.

#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "conclusion/verdict/limit.hpp"
#include "product_study/tolerance.hpp"
#include "recordings/alarm_causes.hpp"
#include "recordings/alarm_count.hpp"
#include "recordings/crashes.hpp"
#include "recordings/observed.hpp"
#include "recordings/possible_outages.hpp"

namespace flatline::study {

/// A setting that is judged by a record.
struct Tried {
  scenario::Scenario scenario;      ///< Its first detector, or its protocol, is the setting.
  Tolerance tolerance;              ///< Which pauses it survives.
  std::optional<double> noticed_s;  ///< Simulated mean; nothing if no crash was noticed.
  Duration back_after{};            ///< The delay with which the product logs a return.
};

class Record {
 public:
  /// A log of alarms needs `product`. `ran` has the settings that are taken to have written such a
  /// log; lines that name another setting raise a doubt. Throws Failure.
  Record(std::shared_ptr<const Observed> observed, const std::optional<systems::System>& product,
         const SaidExtent& said, const std::vector<systems::System>& ran = {});

  /// The false alarms that the setting would have made. `ran` is the setting that wrote a log of
  /// alarms; other records ignore it. A setting that waits longer never has more.
  [[nodiscard]] conclusion::Count count(const Tried& setting, const Tried& ran) const;

  /// A cautious estimate of the false alarms in a record of this length, from the tail of its
  /// silences. It is for records that are too short for a proof, and it falls as the setting waits
  /// longer. Nothing if the record has no usable tail.
  [[nodiscard]] std::optional<double> estimate(const Tried& setting, const Tried& ran) const;

  /// How many false alarms the target allows in what was watched.
  [[nodiscard]] double allowed(const scenario::Target& target) const;
  /// How a count stands to a target. as_read() trusts the files, and standing() includes the doubts
  /// about them.
  [[nodiscard]] conclusion::Verdict as_read(const conclusion::Count& count,
                                            const scenario::Target& target,
                                            conclusion::Bar bar) const;
  [[nodiscard]] conclusion::Verdict standing(const conclusion::Count& count,
                                             const scenario::Target& target,
                                             conclusion::Bar bar) const;

  /// Short warnings on what the count of this setting hides: one node that has most of the false
  /// alarms, or alarms that cluster on a few days. With `targets` it also tells whether that node
  /// breaks a limit per node.
  [[nodiscard]] std::vector<std::string> cautions(
      const Tried& setting, const Tried& ran,
      const std::vector<scenario::Target>& targets = {}) const;

  /// What the files tell of the causes of their alarms or silences.
  [[nodiscard]] AlarmCauses causes() const;
  /// The part of count() that comes from silences of nearly all senders, if causes() leads with
  /// them.
  [[nodiscard]] double shared_alarms(const Tried& setting) const;

  [[nodiscard]] const RecordedCrashes& crashes() const;
  /// Nothing if the user has said what a crash is.
  [[nodiscard]] std::optional<PossibleOutages> possible_outages(
      std::optional<Duration> time_limit) const;
  /// The false alarms that count() would expect with this --crash-after.
  [[nodiscard]] double alarms_apart_from(Duration crash_after, const Tried& setting,
                                         const Tried& ran) const;

  /// The longest time for which a node was not running or not heard; nothing for a log of alarms.
  [[nodiscard]] std::optional<Duration> longest_silence() const;
  /// Whether count() replays recorded heartbeats through this setting, and so shows their losses.
  [[nodiscard]] bool replays(const Tried& setting) const;

  [[nodiscard]] const Observed& observed() const;
  [[nodiscard]] trace::Kind kind() const { return observed().kind(); }
  /// `seconds` is the mean time for which each node was watched.
  [[nodiscard]] const AlarmExtent& extent() const;
  /// The nodes that are watched at once, however many were recorded.
  [[nodiscard]] std::size_t cluster() const;
  /// "a log of cassandra"
  [[nodiscard]] const std::string& form() const;
  [[nodiscard]] const std::vector<trace::Doubt>& doubts() const;
  /// Sentences on how the files were read.
  [[nodiscard]] const std::vector<std::string>& notes() const;

 private:
  struct Parts;
  std::shared_ptr<const Parts> parts_;
};

}  // namespace flatline::study
