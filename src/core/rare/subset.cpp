#include "rare/subset.hpp"

#include "flatline/sim/run.hpp"

namespace flatline::rare {

Subset::Subset(const scenario::Scenario& scenario, const std::vector<scenario::JudgedSetting>& all,
               const std::vector<std::size_t>& places) {
  for (const std::size_t place : places) settings.push_back(all[place]);
  const bool several = sim::has_several_monitors(scenario.push);
  // Both lists of rows are in the order of their settings, and then of the states.
  const std::vector<sim::JudgedRow> all_rows = sim::rows_of(all, several);
  auto among_all = all_rows.begin();
  for (const sim::JudgedRow& row : sim::rows_of(settings, several)) {
    while (among_all->setting != places[row.setting]) ++among_all;
    rows.push_back({places[row.setting], row.tallied, (among_all++)->tallied});
  }
}

}  // namespace flatline::rare
