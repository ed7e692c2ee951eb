#include "conclusion/outlasting.hpp"

#include <algorithm>

#include "conclusion/rerun.hpp"
#include "flatline/base/holds.hpp"
#include "flatline/rare/one_offs.hpp"
#include "report/adapter/one_offs.hpp"
#include "sweep/axes.hpp"

namespace flatline::study {

bool outlasts_at(const report::DialLine& line, double value) {
  return std::ranges::any_of(line.points, [&](const report::DialPoint& one) {
    return one.is_listed && one.value <= value && one.at.outlasts;
  });
}

bool may_be_tripped(const sweep::World& world, const report::Grid& grid) {
  const auto has_restart = [](const auto& names) {
    return holds(names, std::string(report::kRestarts));
  };
  const auto trips = rare::tripped_by(world.scenario, settings_in(world.cells), world.warm_up);
  const std::vector<sim::JudgedRow> rows = judged_rows(world);
  const auto state_of = [](const sim::JudgedRow& row) { return name_of(row.state); };
  return !trips[row_in_state(rows, grid.state, state_of).tallied].empty() ||
         std::ranges::any_of(grid.trips, has_restart);
}

}  // namespace flatline::study
