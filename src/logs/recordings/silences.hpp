#pragma once
// The times in which recorded nodes were not running or not heard, and which of them would have
// made a false alarm.

#include <cstddef>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "conclusion/verdict/limit.hpp"
#include "product_study/tolerance.hpp"
#include "recordings/alarm_causes.hpp"
#include "recordings/observed.hpp"
#include "recordings/possible_outages.hpp"
#include "recordings/silence_events.hpp"
#include "recordings/tail.hpp"

namespace flatline::study {

/// REQUIRES: they are in the order of their ends.
conclusion::AlarmTally tally_of(const std::vector<Silence>& silences);

class Silences {
 public:
  struct Node {
    std::string name;
    Duration watched{};
    Duration interval{};  ///< Of its heartbeats; 0 in a log of pauses.
    Duration absence{};   ///< A longer silence between its heartbeats is a crash.
  };
  /// The silences that make false alarms.
  struct Alarming {
    std::vector<Silence> silences;
    double judged = 1;  ///< The share of the record that a warm detector has judged.
  };

  /// `crash_after` stands in for the option. Throws Failure. REQUIRES: the files hold pauses or
  /// heartbeats.
  explicit Silences(const Observed& observed, std::optional<Duration> crash_after = {});

  /// Replays the recorded heartbeats through the scenario's first detector. Nothing if the scenario
  /// has another interval or protocol, or if the detector needs more heartbeats.
  [[nodiscard]] std::optional<Alarming> replayed(const scenario::Scenario& scenario) const;
  /// The false alarms if each silence is taken as a stop of its node.
  [[nodiscard]] Alarming as_stops(const Tolerance& tolerance) const;
  /// The longest silences, in the order of their ends.
  [[nodiscard]] const std::vector<Silence>& longest() const { return longest_; }
  /// The longest silences as lengths of stops. Nothing if there are too few.
  [[nodiscard]] std::optional<Tail> tail() const;

  /// Tells of the silences that nearly all senders share, if one of them is among the longest. The
  /// sentence leads if it is the longest of all.
  [[nodiscard]] AlarmCauses causes() const;
  [[nodiscard]] bool is_shared(const Silence& silence) const {
    return shared_.contains({silence.node, silence.to});
  }
  [[nodiscard]] bool is_longest_shared() const {
    return !events_.empty() && events_.front().is_shared();
  }
  /// Nothing if the user has said what a crash is.
  [[nodiscard]] std::optional<PossibleOutages> possible_outages(
      std::optional<Duration> time_limit) const;

  [[nodiscard]] const std::vector<Node>& nodes() const { return nodes_; }
  [[nodiscard]] const conclusion::WatchedDays& days() const { return days_; }
  [[nodiscard]] const std::string& form() const { return form_; }
  /// The longest interval of any sender. A shorter stop need not show in the heartbeats.
  [[nodiscard]] Duration coarsest() const { return coarsest_; }
  /// The share of the numbered heartbeats that never came.
  [[nodiscard]] double loss() const;
  /// The number of senders that were left out because they have a single heartbeat.
  [[nodiscard]] std::int64_t heard_once() const { return heard_once_; }

 private:
  void take_pauses(const Observed& observed);
  void take_heartbeats(const Observed& observed, std::optional<Duration> crash_after);
  void find_events(std::vector<Silence> crashes);
  [[nodiscard]] double stop_s(const Silence& silence) const;
  [[nodiscard]] std::optional<Alarming> shadowed(const scenario::JudgedSetting& judged,
                                                 Duration interval,
                                                 const std::vector<bool>& takes_part) const;
  // By node: whether it sends at about this interval. Empty if one that matters does not.
  [[nodiscard]] std::vector<bool> senders_at(Duration interval) const;

  std::vector<Node> nodes_;
  std::vector<std::pair<TraceInput, TraceScan>> senders_;  // by node
  LocalInstant zero_ = LocalInstant::never();
  std::vector<Silence> all_, longest_;  // `all_` lacks the ordinary gaps between heartbeats
  double threshold_s_ = 0;              // the longest stop that is not among `longest_`
  std::set<std::pair<std::size_t, Duration>> shared_;  // the node and the end of each
  std::vector<SilenceEvent> events_;  // of more than one lost heartbeat, the longest first
  std::vector<CrashCutter> cutters_;  // by node
  conclusion::WatchedDays days_;
  std::string form_;
  Duration coarsest_{};
  std::int64_t heard_once_ = 0;
};

}  // namespace flatline::study
