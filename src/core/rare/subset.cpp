// Maps the rows of some settings to their numbers in a tally of all settings.
#include "rare/subset.hpp"

#include <algorithm>

namespace flatline::rare {

Subset::Subset(const scenario::Scenario& scenario, const std::vector<scenario::JudgedSetting>& all,
               const std::vector<std::size_t>& places) {
  for (const std::size_t place : places) settings.push_back(all[place]);
  const bool several = sim::has_several_monitors(scenario.push);
  all_rows = sim::rows_of(all, several);
  for (const auto& [own, state, row] : sim::rows_of(settings, several))
    rows.push_back({places[own], state, row, among_all(places[own], state)});
}

std::size_t Subset::among_all(std::size_t setting, State state) const {
  const auto first = std::ranges::lower_bound(all_rows, setting, {}, &sim::JudgedRow::setting);
  const auto has_state = [&](const sim::JudgedRow& row) { return row.state == state; };
  return std::find_if(first, all_rows.end(), has_state)->tallied;
}

}  // namespace flatline::rare
