#pragma once
// Takes members down for a whole trial of loss. A trial of a crash follows it only until the team
// has reacted, but a repair can take days, and a smaller team has far more false alarms from loss.
//
// A trial has k members down with the probability q(k), and picks them one by one, in proportion to
// their odds of being down. Let P be the share of the time in which none is down, and R_j the odds
// that are left before pick j. The trial then weighs P * R_1 / 1 * ... * R_k / k / q(k).

#include <cstdint>
#include <string>
#include <vector>

#include "rare/teams/team_faults.hpp"

namespace flatline::rare {

class DownMembers {
 public:
  /// `calm` is the team's scenario without faults. REQUIRES: `team` outlives this.
  DownMembers(const TeamWorld& team, scenario::Scenario calm, Duration patience);

  /// No crash outlasts its trials.
  [[nodiscard]] bool empty() const { return streams_.empty(); }
  /// The world of the trials in which members are down.
  [[nodiscard]] const OpenEndedWorld& world() const { return world_; }

  struct Drawn {
    double weight = 1;
    /// If members are down: when the team has got used to that.
    std::optional<SimInstant> settled;
  };
  /// Adds the crashes of the run with this number to its script. REQUIRES: not empty().
  Drawn play(std::uint32_t number, TeamScript& script) const;
  /// The weight of a trial with a whole team, which is about the largest.
  [[nodiscard]] double weight_if_whole() const;

 private:
  const TeamWorld& team_;
  OpenEndedWorld world_;
  SimInstant crash_, settled_;
  std::vector<std::string> streams_;
  std::vector<double> odds_;     // as streams_
  std::vector<double> chances_;  // q
  double log_of_none_ = 0;       // of P
};

}  // namespace flatline::rare
