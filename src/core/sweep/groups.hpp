#pragma once
// Groups of watched nodes with equal links and faults. A limit per node holds for the worst group,
// so a world whose groups differ is also measured group by group.

#include <optional>
#include <string>
#include <vector>

#include "sweep/estimated.hpp"

namespace flatline::sweep {

/// The watched nodes, sorted into groups of alike ones. Empty if all are alike.
std::vector<std::vector<NodeId>> unlike_groups(const scenario::Scenario& scenario);

/// A name for each group of the file that has some of these nodes: "eu", or "us/2 with 4 others".
std::vector<std::string> names_of_group(const scenario::Scenario& scenario,
                                        const std::vector<NodeId>& nodes);
/// Those names as one, for the column "worst_group".
std::string name_of_group(const std::vector<std::string>& names);

/// Why the groups cannot be tried one by one in further worlds, as a clause. Empty if they can, or
/// are alike.
std::string obstacle_to_groups(const scenario::Scenario& scenario);

struct WorstGroup {
  std::string name;  ///< Empty if no group is known to be worse than the average.
  /// False alarms of one node. The upper end holds for every group. It has both ends but no mean if
  /// a group that could not be measured may be far worse than the others.
  qos::Estimate monthly;
};

/// The worst group of each row of a tally. `averages` has the rates of all nodes together, and
/// `estimated` their estimate. Empty if
/// the work is stopped, or once the budget is spent. REQUIRES: the world has no one-off faults.
std::optional<std::vector<WorstGroup>> worst_groups(const World& world,
                                                    const std::vector<qos::Estimate>& averages,
                                                    const std::optional<Estimated>& estimated,
                                                    const std::vector<WantedRate>& wanted,
                                                    double most_ns, Budget& budget,
                                                    const Control& control);

}  // namespace flatline::sweep
