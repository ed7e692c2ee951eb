#pragma once
// What further simulations show about a choice: how it takes worse faults, and whom its false
// alarms strike. The module `conclusion` finds all this.

#include <optional>
#include <string>
#include <vector>

#include "flatline/report/conclusion.hpp"

namespace flatline::report {

/// A choice with less headroom is called fragile.
inline constexpr double kUsualHeadroom = 1.5;

struct Headroom {
  double asked = 1;
  std::string obstacle = {};          ///< Why it cannot be computed, as a clause. Empty if it can.
  std::optional<double> factor = {};  ///< What the choice is shown to have.
  // What the worse worlds vary.
  bool has_faults = false, has_groups = false, has_round_trips = false;
  bool has_one_offs = false;   ///< They are left out there.
  bool has_rate_limit = true;  ///< Otherwise only detection times were judged there.
};

/// Watched nodes with equal links and faults.
struct GroupRate {
  std::vector<std::string> names;
  Estimate monthly;                   ///< False alarms of one node.
  Standing standing = Standing::met;  ///< Against the targets that hold for each node.
  bool is_too_slow = false;           ///< That standing is one of the detection time.
};

/// One fault makes false alarms of several nodes.
struct Incident {
  std::string faults;  ///< "partitions"
  double per_second = 0;
  double nodes = 0;  ///< The median.
  bool has_all_nodes = false;
};

/// The timeout ends just when a heartbeat is due.
struct TimeoutTie {
  double longer_s = 0;
  double spared = 0;  ///< The share of false alarms that so much more time removes.
};

struct Robustness {
  std::optional<Headroom> headroom;  ///< Empty if none was asked for.
  bool is_fragile = false;           ///< Only without `headroom`.
  std::vector<GroupRate> groups;     ///< The worst first. Empty if they are alike or unknown.
  std::optional<Incident> incident;
  std::optional<TimeoutTie> tie;
  std::string conditions;  ///< Only for `tune`: the axes whose worst case the figures are.
  // Only for a grid.
  std::optional<GridPoint> without_headroom;  ///< The choice without headroom, if that is another.
  std::vector<GridPoint> worse_line;          ///< The choice and its neighbours in a worse world.
};

inline const Robustness& robustness_of(const Conclusion& conclusion) {
  static const Robustness kUnknown;
  return conclusion.robustness ? *conclusion.robustness : kUnknown;
}

/// The settings that were tried under every condition, each with its worst figures.
std::deque<GridPoint> settings_of(const Grid& grid);

}  // namespace flatline::report
