#pragma once
// Says which state and which group of nodes a figure is of. Every view takes these words from here.

#include <set>
#include <string>
#include <vector>

#include "report/terms.hpp"

namespace flatline::report {

/// Begins a clause: "in the state dead, for the worst group (bad), ". Empty if there is only one
/// state to mean, and no group fares worse.
std::string scope_lead(const Grid& grid, const conclusion::Figure& figure);

/// The same without the group, for what holds for all nodes of that figure's row.
std::string state_lead(const Grid& grid, const conclusion::Figure& figure);

/// The state and the group of the figures in one column, table or chart. A heading names what they
/// share, and a figure gets the rest beside it. REQUIRES: the grid outlives this.
class SharedScope {
 public:
  explicit SharedScope(const Grid& grid) : grid_(&grid) {}

  void add(const conclusion::Figure& figure);
  /// Each part follows `joint`: ", state dead, group bad", or ", worst group" if the groups differ.
  [[nodiscard]] std::string heading(const std::string& joint = ", ") const;
  /// The same for a heading that names the state by itself.
  [[nodiscard]] std::string group_heading(const std::string& joint) const;
  /// " (lossy)", or nothing if the heading tells all.
  [[nodiscard]] std::string beside(const conclusion::Figure& figure) const;
  [[nodiscard]] bool has_several_groups() const { return groups_.size() > 1; }

 private:
  const Grid* grid_;
  std::set<std::string> states_, groups_;
};

}  // namespace flatline::report
