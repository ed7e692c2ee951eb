#pragma once
// Adds up the strata of a team's estimate, and says where more trials would help most.
//
// The hard part is a stratum that has shown no false alarm. It may still hide 3 / n of what one
// alarm in each of its n trials would add. Two things tighten that bound:
// - A shorter fault trips a setting no more often than a longer one. Below the shortest band with
//   alarms, the chance is taken to fall at least to a third from each band to the next.
// - Without faults, a false alarm of any row begins with a suspicion. So it has about the weight of
//   the suspicions that the trials did force.
//
// A trial that skips most of a long fault has hardly looked at the skipped time. So the bound of
// its band grows by the weight that a false alarm would have there, also if the band has other
// alarms.
//
// The trials of one cluster share its past, so the variance is also taken between whole clusters.

#include <array>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <vector>

#include "rare/estimate.hpp"
#include "rare/teams/team_script.hpp"

namespace flatline::rare {

struct TeamStratum {
  /// Over the trials, for one row of a tally.
  struct Sums {
    double sum = 0, squares = 0, hits = 0;
    double peaks = 0, peak_squares = 0;  ///< Of the heaviest alarm of each trial.
    double lasting = 0;                  ///< The part of `sum` that never ended.
    std::array<double, qos::kCauses> by_cause{};
  };

  /// Drops the trials. REQUIRES: each had a cluster of its own.
  void forget() {
    trials = work = most_weights = 0;
    rows.assign(rows.size(), {});
  }

  /// What one unit of a yield adds in a second. For a band: its occurrences a second.
  double scale = 1;
  /// Only for a band. Bands with one number ascend, and so does their harm.
  std::optional<std::size_t> fault = {};
  bool is_brief = false;  ///< A band far shorter than any wait.
  /// The share of the judged nodes, if its fault strikes others. Until it has done harm, it is
  /// taken to harm one node at most, which is among the judged ones only so often.
  double judged_share = 1;
  double trials = 0, work = 0;
  double most_weights = 0;  ///< The sum over the trials.
  std::vector<Sums> rows = {};
};

/// The first stratum counts plain trials, and the second has the forced ones. Bands follow.
struct TeamStrata {
  static constexpr std::size_t kCounted = 0, kForced = 1, kFirstBand = 2;
  /// What the trials of one stratum gave in one cluster.
  struct Part {
    std::size_t cluster = 0, stratum = 0;
    double sum = 0;
  };

  /// Adds a cluster. Its trials without a band belong to `stratum`.
  void add(const TrialYields& yields, std::size_t stratum);

  std::vector<TeamStratum> all;
  bool is_quiet = false;   ///< Without a fault, nothing is left to chance.
  double calm_weight = 1;  ///< About the most that a false alarm of a plain trial weighs.
  std::size_t clusters = 0;
  std::vector<Part> trials;               ///< Their number.
  std::vector<std::vector<Part>> alarms;  ///< By row.
};

/// The false alarms of the whole team in a second.
struct TeamRate {
  Rate rate;
  std::size_t least_known = 0;    ///< The stratum in which work narrows the interval most.
  std::size_t least_precise = 0;  ///< The same for its lower end.
  double calm_share = 0;          ///< Of the rate, that comes without a fault.
  bool is_forced = false;         ///< That part comes from forced loss, and not from the count.
  double lasting_share = 0;
  bool is_only_bound = false;  ///< The trials may have missed several times what they have found.
};

/// `first_row` has the suspicions with which the alarms of `row` begin. `at_once` is how many
/// alarms of the row one mistaken verdict on a node makes.
TeamRate rate_of_row(const TeamStrata& strata, std::size_t row, std::size_t first_row,
                     double at_once);

}  // namespace flatline::rare
