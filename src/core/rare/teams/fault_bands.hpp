#pragma once
// The false alarms that recurring faults add to a team, counted by occurrence.
//
// The scenario says how often a fault comes with a length in some band. So a trial only has to
// tell what one such occurrence adds: the false alarms of a run with it, less those of a twin run
// without it. In both runs, later faults strike as usual, and earlier ones never. Taking away the
// occurrences of a long run one by one, from the first to the last, shows that these differences
// add up to the whole rate, also where faults meet.

#include <cstdint>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "rare/teams/team_script.hpp"

namespace flatline::rare {

/// One entry of the scenario, as it strikes one class of members.
struct TeamFault {
  Tails lengths;
  double per_second = 0;  ///< Over all its streams or links.
  world::OnWake on_wake = world::OnWake::send;
  bool silences = true;  ///< Otherwise its length says little about its harm.
  /// When one stream or link strikes again: this long after its end, or `every` after its start.
  /// Without either it strikes as often as at any time.
  std::optional<random::Sampler> gaps = {};
  Duration every{};
  std::vector<std::string> streams = {};
  std::vector<std::pair<NodeId, NodeId>> links = {};  ///< Instead of streams, for bursts.
};

/// Lengths in (outer.above, inner.above]. A band that the fault never has is still tried, at its
/// longest length: if even that is harmless, the shorter bands are too.
struct LengthBand {
  std::size_t fault = 0;
  Tails::Tail outer, inner;
  double per_second = 0;
  bool is_last = false;  ///< It also stands for all longer occurrences.
};

class FaultBands {
 public:
  /// REQUIRES: the references outlive this.
  FaultBands(const TeamWorld& team, const TeamLinks& links, const OpenEndedWorld& world,
             Duration patience);

  [[nodiscard]] const std::vector<TeamFault>& faults() const { return faults_; }
  /// Fault by fault, with ascending lengths. Bands at the long end that come less often than
  /// `negligible` a second are joined to the last.
  [[nodiscard]] std::vector<LengthBand> bands(double negligible) const;

  /// A run whose trials have no false alarm gets a twin only if `has_noise`.
  [[nodiscard]] TrialYields run(const LengthBand& band, std::uint32_t number, std::size_t trials,
                                bool has_noise) const;

 private:
  struct Trial {
    const TeamFault* fault = nullptr;
    std::size_t target = 0;  // a stream or link of the fault
    SimInstant start{};
    Duration length{};
    // An occurrence that is too long is cut. Its second half then stands for so many halves.
    double halves = 1;
    SimInstant over{}, end{};  // `over`: the end of its direct effects
  };
  void add_bursts();
  [[nodiscard]] Trial trial_at(SimInstant start, const LengthBand& band,
                               SequentialDraws& draws) const;
  void add_later_faults(TeamScript& with, TeamScript& without, const Trial& trial,
                        SequentialDraws& draws) const;

  const TeamWorld& team_;
  const TeamLinks& links_;
  const OpenEndedWorld& world_;
  Duration patience_;
  std::vector<TeamFault> faults_;
};

}  // namespace flatline::rare
