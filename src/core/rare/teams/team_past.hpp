#pragma once
// Learns which faults change a team for long, and plans the lives of its clusters accordingly.
//
// Who leads depends on the ratios among all faults that can end a term, so a cluster's past has
// these in their true ratios. It leaves out the faults that trials have shown to change nothing. A
// forced fault that may end the term would distort the past of the next, so it ends its cluster.

#include <vector>

#include "rare/teams/fault_trials.hpp"

namespace flatline::rare {

class TeamPast {
 public:
  /// REQUIRES: both outlive this.
  TeamPast(const TeamWorld& team, const TeamFaults& faults)
      : team_(team), faults_(faults), bands_(faults.bands().size()) {}

  void learn(const TrialYields& yields);
  /// From now on clusters get a past. `budget_s` is the time that all clusters together can live.
  void begin(double budget_s);
  /// The next cluster that is to tell about this band.
  [[nodiscard]] Life life_for(std::size_t band) const;
  /// A past for a cluster that is to tell about calm time. It has no trials.
  [[nodiscard]] Life past() const;
  [[nodiscard]] double longest_past_s() const { return longest_past_s_; }

 private:
  struct Band {
    double trials = 0, changes = 0;
    bool lasts = false;
  };

  const TeamWorld& team_;
  const TeamFaults& faults_;
  std::vector<Band> bands_;
  double longest_past_s_ = 0;  // 0 before begin()
};

}  // namespace flatline::rare
