#pragma once
// Widens confidence intervals for the random troubles of a simulated world. A run that saw few
// troubles, or only part of a long one, is less informative than its length suggests.

#include <cstdint>
#include <functional>
#include <vector>

#include "flatline/base/time.hpp"
#include "qos/intervals.hpp"

namespace flatline::qos {

/// If an event is expected this many times in a run, one run in forty has none: -ln 0.025.
inline constexpr double kMayBeMissed = 3.688879;

/// Whose verdict a row holds: that of one monitor, or of so many monitors of a node.
enum class Quorum : std::uint8_t { pair, first, majority, all };

/// A trouble that comes and goes, at random or at set times.
struct Trouble {
  double times = 0;  ///< The expected number of occurrences in a run.
  double pairs = 1;  ///< The monitored pairs that one occurrence strikes.
  double nodes = 1;  ///< The monitored nodes that one occurrence strikes.
  /// The mean length of the longest occurrences, of which a run expects kMayBeMissed.
  double longest_s = 0;
  /// The length that this share of the occurrences exceeds. Empty if all are about equally long.
  std::function<double(double share)> exceeded_s;
  /// A crash during it is detected only after its end, as when the monitor pauses.
  bool delays_detection = false;
  /// It also ends the wait for a node that has crashed just before, as a crash of the monitor does.
  bool ends_waits = false;
  /// The rows that it concerns. One monitor's fault does not delay the `first` of several.
  std::function<bool(Quorum)> concerns = [](Quorum) { return true; };
  /// Above 0 if it comes at set times. Each node then meets it at one phase of its heartbeats, and
  /// a run has so many phases.
  double phases = 0;
  /// The correlation time: two moments are correlated by exp(-distance / memory_s).
  double memory_s = 0;
  /// Its rate during the run divided by its long-run rate, as with a rate that follows the time of
  /// day.
  double season = 1;
  /// The share of its long-run time that it fills in a run, which begins without it.
  double built_up = 1;
  /// The mean false alarms per occurrence and pair, for a detector with this detection time.
  std::function<double(double detection_s)> alarms;
};

/// How the measured time is cut into batches.
struct Batches {
  double length_s = 0;
  double per_replication = 1;

  /// The factor by which correlation between batches raises the variance of their sum
  /// (Reach::alike).
  [[nodiscard]] double alike(double memory_s) const;
};

/// How much less (`lacking`) or more (`beyond`) of its time this run may have spent in trouble than
/// an average run of its length, as shares of the time.
struct Unusual {
  double lacking = 0, beyond = 0;
  double later_s = 0, sooner_s = 0;  ///< By so much either may move the mean detection time.
  double ended_waits_per_s = 0;      ///< How often a trouble ends the wait of one pair or node.
};

/// Corrects intervals for troubles that a run may have missed, and for the correlation that
/// troubles cause.
class Outlook {
 public:
  Outlook(const std::vector<Trouble>& troubles, const Batches& batches, Quorum quorum)
      : troubles_(&troubles), batches_(batches), quorum_(quorum) {}

  /// Adjusts `reach` for a rate of false alarms, of which the run saw `alarms`. `detection_s`:
  /// equally likely detection times. `window_s`: the length of the detector's window.
  [[nodiscard]] Reach for_alarms(Reach reach, double alarms, const std::vector<double>& detection_s,
                                 double window_s = 0) const;
  /// Adjusts `reach` for a measure that is averaged over time.
  [[nodiscard]] Reach for_moments(Reach reach, double window_s) const;
  /// The shares are of `watched_s`. A trouble affects the detector for `window_s` after its end.
  [[nodiscard]] Unusual unusual(double watched_s, double window_s) const;
  /// Bounds the length of a trouble, as a multiple of the longest one in this run. Troubles beyond
  /// the bound affect the detector for at most a share `rest` of the time. Infinite if the run may
  /// have missed the trouble altogether.
  [[nodiscard]] double longer_than_seen(double rest, double watched_s, double window_s) const;

 private:
  [[nodiscard]] double struck_by(const Trouble& trouble) const {
    if (!trouble.concerns(quorum_)) return 0;
    return quorum_ == Quorum::pair ? trouble.pairs : trouble.nodes;
  }
  // How long one of the longest occurrences affects the detector, summed over all pairs or nodes
  // that it strikes.
  [[nodiscard]] double told_s(const Trouble& trouble, double window_s) const {
    return struck_by(trouble) * (trouble.longest_s + window_s);
  }

  const std::vector<Trouble>* troubles_;
  Batches batches_;
  Quorum quorum_;
};

}  // namespace flatline::qos
