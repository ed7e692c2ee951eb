#include "report/text/scope_words.hpp"

#include "base/words.hpp"

namespace flatline::report {
namespace {

// An upper bound without a group holds for each of them.
bool holds_for_any_group(const conclusion::Figure& figure) {
  return figure.group().empty() && !figure.has_mean();
}

bool needs_state(const Grid& grid, const conclusion::Figure& figure) {
  return grid.names_states && !figure.state().empty();
}

}  // namespace

std::string scope_lead(const Grid& grid, const conclusion::Figure& figure) {
  return state_lead(grid, figure) +
         (figure.group().empty() ? "" : "for the worst group (" + figure.group() + "), ");
}

std::string state_lead(const Grid& grid, const conclusion::Figure& figure) {
  return needs_state(grid, figure) ? "in the state " + figure.state() + ", " : "";
}

void SharedScope::add(const conclusion::Figure& figure) {
  if (needs_state(*grid_, figure)) states_.insert(figure.state());
  if (!holds_for_any_group(figure)) groups_.insert(figure.group());
}

std::string SharedScope::heading(const std::string& joint) const {
  return (states_.size() == 1 ? joint + "state " + *states_.begin() : "") + group_heading(joint);
}

std::string SharedScope::group_heading(const std::string& joint) const {
  if (has_several_groups()) return joint + "worst group";
  return groups_.empty() || groups_.contains("") ? "" : joint + "group " + *groups_.begin();
}

std::string SharedScope::beside(const conclusion::Figure& figure) const {
  std::vector<std::string> parts;
  if (needs_state(*grid_, figure) && states_ != std::set{figure.state()})
    parts.push_back(figure.state());
  const std::string group = figure.group();
  if (!holds_for_any_group(figure) && groups_ != std::set{group} &&
      !(group.empty() && groups_.empty()))
    parts.push_back(group.empty() ? "all alike" : group);
  return parts.empty() ? "" : " (" + joined(parts, ", ") + ")";
}

}  // namespace flatline::report
