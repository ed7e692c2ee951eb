#pragma once
// Follows the steps of the rule `safe` for one detector or protocol: first only another wait, then
// a shorter interval. docs/reference/RESULTS.md has the rule.

#include <deque>

#include "conclusion/search/line_search.hpp"

namespace flatline::conclusion {

/// The lines that a table needs for its choice.
struct FoundLines {
  /// At the scenario's interval, or else at the listed one that the rule tries first.
  SearchLine own;
  /// The line of the choice at another interval. Of `cheap`, also the one before it.
  std::deque<SearchLine> others = {};
  bool meets_limits = false;
  std::optional<SearchLine> fallback = {};  ///< For a table that cannot prove the choice.

  [[nodiscard]] const SearchLine& of_choice() const {
    return meets_limits && !others.empty() ? others.back() : own;
  }
};

/// A user's list of intervals is kept to, and without one `may_change_interval` decides.
FoundLines follow_rule(const loading::LoadedScenario& loaded, const Tunable& tunable,
                       bool may_change_interval, Probes& probes, const Question& question);

/// Whether the user lists another key that acts as a wait, such as `retries`, and one of its values
/// meets the limits.
bool listed_key_is_enough(const loading::LoadedScenario& loaded, const Tunable& tunable,
                          Probes& probes, const Question& question);

}  // namespace flatline::conclusion
