// Checks the estimate of a group against the false alarms that chance alone would make.
#include <algorithm>

#include "rare/group_estimate.hpp"
#include "sim/uncertainty/phases.hpp"

namespace flatline::rare {

// Computes how often short faults in a row trip each row by chance alone. That checks the estimate,
// whose aimed faults miss heartbeats that jitter or drift. The patience is that of a setting's
// slowest row, so the result is a lower bound for its other rows.
void GroupEstimate::add_chance_rates() {
  for (const auto& [setting, state, row] : judged_rows_) {
    is_joint_[row] = state == State::majority || state == State::all;
    if (is_joint_[row]) continue;
    for (std::size_t c = 0; c < classes_.size(); ++c) {
      const auto pairs = static_cast<double>(sources_[c].pairs.size());
      for (const FaultSources::Pair& pair : sources_[c].pairs) {
        coincidences_[row] += classes_[c].share_of_pairs / pairs *
                              monthly_runs(pair.struck_briefly, group_.episodes.interval,
                                           group_.members[setting].patience);
      }
    }
  }
}

// Computes how often independent monitors would agree, and how often monitors may agree at phases
// that no run has met. Both follow from the setting's last row of pairs.
void GroupEstimate::update_coincidences() {
  std::size_t of_pairs = 0;
  for (const auto& [setting, state, row] : judged_rows_) {
    if (state == State::suspected || state == State::dead) of_pairs = row;
    if (!is_joint_[row]) continue;
    if (may_fail_together_ && fewest_runs() > 0) {
      Rate of_pair = rows_[of_pairs].all.rate();
      for (double& share : of_pair.shares) share *= of_pair.monthly.mean.value_or(0);
      at_unseen_phases_[row] = sim::at_unseen_phases(rows_[row].all.rate().monthly.mean.value_or(0),
                                                     of_pair.shares, fewest_runs());
    }
    coincidences_[row] = 0;
    for (std::size_t c = 0; c < classes_.size(); ++c) {
      if (progress_[c].runs == 0) continue;
      std::vector<Suspicion> monitors = progress_[c].suspicions[of_pairs];
      if (monitors.empty()) continue;
      const std::size_t enough = state == State::all ? monitors.size() : monitors.size() / 2 + 1;
      // Monitors that miss the same heartbeat suspect together, however briefly. If they have to
      // remember the right past for that, the episodes may never show it.
      const bool may_hide =
          group_.episodes.is_remembered && !scenario_.push.asks && count_of(row) < kFewestToBound;
      const Duration least = may_hide ? group_.episodes.interval : Duration{};
      for (Suspicion& monitor : monitors) monitor = monitor.mean(progress_[c].runs, least, enough);
      coincidences_[row] += classes_[c].share_of_nodes * monthly_coincidences(monitors, enough);
    }
  }
}

// Whether chance alone should give far more false alarms than were found. A precise estimate is
// trusted anyway, because its monitors may be unable to err together.
bool GroupEstimate::lies_below_chance(std::size_t row) const {
  // An estimate may lie this much below the coincidences, which are rough themselves.
  constexpr double kBelowChance = 3;
  const double most =
      std::max(rows_[row].all.rate().monthly.hi.value_or(0), kLowest * task_.down_to);
  return coincidences_[row] > kBelowChance * most && count_of(row) < kPromised;
}

}  // namespace flatline::rare
