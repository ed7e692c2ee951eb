#pragma once
// The recurring faults of a team, crashes included, from which its trials draw their occurrences.
// The lengths of each fault are cut into bands, so that rare lengths can be forced.

#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <utility>
#include <vector>

#include "rare/teams/team_script.hpp"
#include "world/fault_list.hpp"
#include "world/process.hpp"

namespace flatline::rare {

/// One entry of the scenario, as it strikes one class of members.
struct TeamFault {
  Tails lengths;
  world::Process process;
  double per_second = 0;  ///< Over all its streams or links.
  bool silences = true;   ///< Otherwise its length says little about its harm.
  world::FaultKind kind = world::FaultKind::partition;  ///< A burst of loss counts as one.
  std::vector<std::string> streams = {};
  std::vector<std::pair<NodeId, NodeId>> links = {};  ///< Instead of streams, for bursts.
  /// Crashes at set times with one period strike together, as in a rolling restart. By stream: the
  /// time of each, from the start of the first.
  std::vector<world::Interval> in_turn = {};

  [[nodiscard]] bool is_crash() const { return kind == world::FaultKind::crash; }
};

/// Lengths in (outer.above, inner.above]. A band that the fault never has is still tried, at its
/// longest length: if even that is harmless, the shorter bands are too.
struct LengthBand {
  std::size_t fault = 0;
  Tails::Tail outer, inner;
  double per_second = 0;
  bool is_last = false;   ///< It also stands for all longer occurrences.
  bool is_brief = false;  ///< A silence that is far shorter than any wait, also with its effects.
};

/// One occurrence on one stream or link of a band's fault.
struct Strike {
  std::size_t band = 0, target = 0;
  world::Interval when;
};
using Strikes = std::vector<Strike>;

/// A time in which no fault begins or ends, and of which a trial simulates only a part.
struct CalmCut {
  SimInstant end{};  ///< In the trial.
  Duration skipped{};
};

class TeamFaults {
 public:
  /// Bands at the long end that come less often than `negligible` a second are joined to the last.
  /// With `links`, their bursts of loss are faults too. REQUIRES: `team` outlives this.
  TeamFaults(const TeamWorld& team, const OpenEndedWorld& world, const TeamLinks* links,
             Duration patience, double negligible);

  [[nodiscard]] const std::vector<TeamFault>& all() const { return faults_; }
  [[nodiscard]] const std::vector<LengthBand>& bands() const { return bands_; }
  [[nodiscard]] const TeamFault& fault_of(std::size_t band) const {
    return faults_[bands_[band].fault];
  }
  [[nodiscard]] Duration patience() const { return patience_; }
  /// A trial simulates at most so long a time in which no fault begins or ends.
  [[nodiscard]] Duration longest() const { return longest_; }
  /// In the second half of a crash of this length, the team has long reacted to it.
  [[nodiscard]] Duration steady_crash() const { return (patience_ * 2 + backoff_) * 2; }

  /// A trial follows a fault of this band for at most so long, because of the faults that it meets.
  [[nodiscard]] Duration longest_lead(std::optional<std::size_t> band) const;

  [[nodiscard]] Duration length_in(std::size_t band, SequentialDraws& draws) const;
  /// An occurrence that begins at 0.
  [[nodiscard]] Strikes occurrence(std::size_t band, Duration length, SequentialDraws& draws) const;
  /// When the direct effects end: a backlog has drained, a start is complete, TCP has caught up.
  [[nodiscard]] SimInstant over(const Strike& strike) const;

  /// How long the longest occurrence of a band is felt, if it lasts for `most` at most.
  [[nodiscard]] Duration span_of(std::size_t band, Duration most) const;

  /// The occurrences that are under way at 0, or are just over, and those that begin before
  /// `until`, as often as in an endless run. Beside a `lead`, they are only those of bands with
  /// a lower rank, and later ones of its own band. It draws either the brief bands or the others.
  [[nodiscard]] Strikes around(const Strike* lead, SimInstant until, bool is_brief,
                               SequentialDraws& draws) const;
  /// Shortens each time after 0 in which none of the strikes begins or ends to `most`.
  std::vector<CalmCut> cut_calm(Strikes& strikes, Duration most) const;

  /// Adds the strike to a script in which its instant 0 is `zero`.
  void play(const Strike& strike, SimInstant zero, TeamScript& script) const;
  /// Gives a cluster a past of `count` occurrences from `start` on, whose bands have the ratios of
  /// `rates`. Each is followed by a short calm. Returns the end of the last calm.
  SimInstant play_past(std::span<const double> rates, std::size_t count, SimInstant start,
                       std::span<TeamScript* const> scripts, SequentialDraws& draws) const;
  /// The calm in which a team gets over the direct effects of a fault.
  [[nodiscard]] Duration calm() const { return patience_ * 2 + team_.pace * 5; }

 private:
  void add_bursts(const TeamLinks& links);
  void add_bands(std::size_t fault, double negligible);
  [[nodiscard]] bool is_beside(std::size_t band, std::optional<std::size_t> lead,
                               bool is_later) const;
  void add_neighbours(const Strike& lead, SimInstant until, Strikes& out,
                      SequentialDraws& draws) const;

  const TeamWorld& team_;
  Duration patience_, longest_, reconnect_, backoff_;
  std::vector<TeamFault> faults_;
  std::vector<LengthBand> bands_;  // fault by fault, with ascending lengths
};

/// Where a true instant lies after the cuts. A skipped instant lies at the end of its calm.
SimInstant in_trial(SimInstant at, const std::vector<CalmCut>& cuts);
/// How long before 0 the first of them begins.
Duration lead_in(const Strikes& strikes);

}  // namespace flatline::rare
