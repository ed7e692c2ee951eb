#pragma once
// Groups of settings that share their episodes, because their timeouts and their windows are about
// equally long.
//
// One run judges all settings of a group, but its episodes must be as long as the longest needs
// them:
//
//   lead = a margin above the longest silence that a setting tolerates, plus lingering effects
//   past = the longest memory + lead
//
// Episodes that are too long only cost time. Episodes that are too short miss false alarms, and no
// weight corrects that.

#include <cstddef>
#include <optional>
#include <set>
#include <vector>

#include "flatline/scenario/scenario.hpp"
#include "rare/episodes.hpp"
#include "rare/senders.hpp"
#include "rare/timeout_order.hpp"
#include "sim/prices.hpp"
#include "world/fault_list.hpp"

namespace flatline::rare {

/// A limit on the listed mistakes that is so high that a run lists all of them.
inline constexpr std::size_t kAllMistakes = std::size_t{1} << 30;

struct Group {
  std::vector<std::size_t> settings;  ///< Indices into the list of all settings.
  struct Member {
    Duration patience{};  ///< See patience_of().
    /// How much earlier its slot lies. All timeouts of a group then count the same silences.
    Duration earlier{};
    /// The next longer timeout, as an index into `members`, and beyond them into `guests`.
    std::optional<std::size_t> longer;
    bool has_checks = false;  ///< Its deadlines wait for the next check of the monitor.
  };
  std::vector<Member> members;  ///< As `settings`.
  /// Timeouts of other groups. They run along, to show which false alarms they would spare.
  std::vector<scenario::JudgedSetting> guests;
  Episodes episodes;
  Duration wait{};  ///< Where monitors ask: the shortest time after which a check has failed.
  double alarms_per_s = 0;      ///< Of all rows of a watched node together, if nothing is forced.
  std::set<State> unread = {};  ///< Their false alarms are neither forced nor weighed.
  bool few_losses_fail_a_ping = false;  ///< See scattered_losses.hpp.

  [[nodiscard]] bool needs_agreement() const {
    return !unread.contains(State::majority) || !unread.contains(State::all);
  }
};

/// Work follows from counts, so that it is the same on every machine. Its unit is about a
/// nanosecond of a core with 2 GHz.
double work_of_run(const scenario::Scenario& steady, const Episodes& episodes);
inline double work_of_alarms(double alarms) {
  return sim::price::kIncidentNs * alarms;
}
/// What a detector adds to the work of each heartbeat, if it solves an equation for its deadline.
double work_of_solving(const scenario::JudgedSetting& judged);

/// The mean time from the end of a fault to the start of the next, in seconds.
double mean_gap_s(const world::FaultIn<const world::Faults>& fault);

/// About how many occurrences of faults concern one watched node in a second.
double faults_per_second(const scenario::Scenario& steady);

/// How much later than a plain silence a fault may cause or prevent a false alarm, in seconds.
double lingering_s(const scenario::Scenario& scenario);

/// How long a setting remembers heartbeats and faults, in seconds.
double memory_s(const scenario::Scenario& scenario, const scenario::JudgedSetting& judged);

/// Whether the setting's window can be put back to an earlier state, so that it forgets a trial.
bool can_forget(const scenario::Scenario& scenario, const scenario::JudgedSetting& judged);

/// For each setting, the longest time from the start of a silence to the false alarm. The time is
/// measured in short simulations, so this works for every detector.
std::vector<Duration> patience_of(const scenario::Scenario& steady,
                                  const std::vector<SenderClass>& classes,
                                  const std::vector<scenario::JudgedSetting>& settings);

class Grouping {
 public:
  /// `patience`: by setting. `negligible`: a rate of false alarms per month. REQUIRES: `steady`
  /// and `settings` outlive this.
  Grouping(const scenario::Scenario& steady, const std::vector<scenario::JudgedSetting>& settings,
           const std::vector<Duration>& patience, double negligible);

  /// The groups of some of the settings, with the shortest waits first.
  [[nodiscard]] std::vector<Group> groups_of(std::vector<std::size_t> settings) const;
  /// The setting needs many episodes, so they should not be longer than it needs them.
  void mark_as_hard(std::size_t setting) { needs_[setting].is_hard = true; }
  [[nodiscard]] const TimeoutOrder& order() const { return order_; }

 private:
  struct Needs {
    double lead_s = 0, memory_s = 0;
    Duration patience{};
    Wait wait;
    double alarms_per_s = 0;
    bool may_share_past = false;
    double past_s = 0;  // what the memory adds to each episode
    bool is_hard = false;
  };
  [[nodiscard]] bool may_join(const Needs& own, const Needs& longest) const;
  [[nodiscard]] Group group_of(std::vector<std::size_t> settings) const;

  const scenario::Scenario& steady_;
  const std::vector<scenario::JudgedSetting>& settings_;
  TimeoutOrder order_;
  std::vector<Needs> needs_;  // by setting
};

}  // namespace flatline::rare
