#pragma once
// Selects detector settings to simulate alone, and maps their result rows to those of the full set.

#include <cstddef>
#include <vector>

#include "flatline/sim/run.hpp"

namespace flatline::rare {

struct Subset {
  /// `places`: the indices of the chosen settings in `all`, ascending.
  Subset(const scenario::Scenario& scenario, const std::vector<scenario::JudgedSetting>& all,
         const std::vector<std::size_t>& places);

  struct Row {
    std::size_t setting = 0;  ///< The index of its setting in `all`.
    State state = State::suspected;
    std::size_t own = 0;        ///< Its number in a tally of the subset.
    std::size_t among_all = 0;  ///< Its number in a tally of all settings.
  };
  /// The number of a row in a tally of all settings. REQUIRES: the setting has this state.
  [[nodiscard]] std::size_t among_all(std::size_t setting, State state) const;

  std::vector<sim::JudgedRow> all_rows;
  std::vector<scenario::JudgedSetting> settings;
  std::vector<Row> rows;
};

}  // namespace flatline::rare
