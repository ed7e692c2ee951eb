#pragma once
// A scenario, prepared for many short runs of all its members. A short run has no warm-up of the
// engine: it begins at 0, and its caller ignores the false alarms that begin too early.

#include <algorithm>
#include <cstdint>
#include <optional>
#include <vector>

#include "flatline/sim/run.hpp"
#include "rare/sequential_draws.hpp"

namespace flatline::rare {

/// The protocols whose false alarms from loss can be forced. `probes`: SWIM and memberlist.
enum class Family : std::uint8_t {
  probes,
  push_gossip,
  exchange_gossip,
  raft,
  vrrp,
  controller,
  lease,
  session,
  sentinel,
  other
};
Family family_of(const scenario::Scenario& scenario);

/// Otherwise members have roles and fixed partners.
inline bool meets_at_random(Family family) {
  return family == Family::probes || family == Family::push_gossip ||
         family == Family::exchange_gossip;
}

/// Whether a member may wait for the answer to its message.
inline bool may_ask(Family family) {
  return family != Family::raft && family != Family::vrrp && family != Family::controller;
}

/// No fault of a trial is felt for more paces. A run has room for a trial with many such faults.
inline constexpr std::int64_t kLongestTrial = 200'000;

/// A scenario that lasts longer than any short run.
class OpenEndedWorld {
 public:
  explicit OpenEndedWorld(scenario::Scenario scenario);
  OpenEndedWorld(const OpenEndedWorld&) = delete;
  OpenEndedWorld& operator=(const OpenEndedWorld&) = delete;

  const scenario::Scenario scenario;
  const sim::PreparedWorld prepared;
};

/// Gossip does not depend on the verdicts of its detectors, and in a large cluster those are nearly
/// all of the work. So only about this many of its watched members are judged.
double judged_members(const scenario::Scenario& scenario, std::size_t settings);
/// Leaves only these among the watched nodes, some of each kind. Returns TeamWorld::weight_of.
std::vector<double> watch_sample(scenario::Scenario& scenario, std::size_t settings);

struct TeamWorld {
  /// REQUIRES: both outlive this.
  TeamWorld(const scenario::Scenario& given, const std::vector<scenario::JudgedSetting>& judged);

  /// The draws of the estimate itself in the run with this number.
  [[nodiscard]] SequentialDraws draws_of(std::uint32_t run) const;
  /// A random instant at which the members have settled. A leader may still be missing.
  [[nodiscard]] SimInstant settled_at(SequentialDraws& draws) const;
  /// About how many nanoseconds the run of this tally took. Budgets use this, and never a clock.
  [[nodiscard]] double work_of(const qos::Tally& tally) const;
  /// How many pairs or nodes a row watches at once.
  [[nodiscard]] double watched_by(const sim::JudgedRow& row) const;
  [[nodiscard]] bool has_leader() const;
  /// Whether faults change the team for long: who leads, or which server a client uses. Any other
  /// team is as good as new once it has recovered.
  [[nodiscard]] bool has_past() const;
  /// Whether a further fault that begins at this instant still fits into a run.
  [[nodiscard]] bool has_room_at(SimInstant start) const;

  const scenario::Scenario& scenario;
  const std::vector<scenario::JudgedSetting>& settings;
  const std::vector<NodeId>& members;
  std::vector<sim::JudgedRow> rows;
  Family family;
  Duration pace;                      ///< Between two probes, rounds or heartbeats of a member.
  Duration warm_up{};                 ///< Until detectors have learnt, or a leader is elected.
  bool forgets = false;               ///< Its detectors can forget one trial before the next.
  std::vector<NodeId> watched;        ///< Whose false alarms count; all members if one leads.
  double judged_share = 1;            ///< Of the watched nodes, after watch_sample().
  std::vector<double> weight_of;      ///< By NodeId: of a false alarm about it. The mean is 1.
  std::vector<std::size_t> class_of;  ///< By NodeId. Members of one class are sampled together.
};

/// How long a silence can go on by chance, before or after a forced one, and so reach the patience.
/// Members that exchange their news end it within a few rounds.
inline Duration reach_of(const TeamWorld& team, Duration patience) {
  constexpr std::int64_t kRounds = 10;
  return team.family == Family::exchange_gossip ? std::min(patience, team.pace * kRounds)
                                                : patience;
}

/// The longest time from a crash to its detection by any row, in a few trials. A silence of that
/// length is enough for a false alarm. Empty if no crash is detected. It sets the warm-up where a
/// leader has to be elected first, or the members have to find each other.
std::optional<Duration> measure_patience(TeamWorld& team, const OpenEndedWorld& calm);

}  // namespace flatline::rare
