#pragma once
// What the formulas of the literature say of a setting, where a scenario is as they assume.

#include <optional>
#include <string>

#include "flatline/report/units.hpp"
#include "flatline/scenario/scenario.hpp"

namespace flatline::study {

/// Rates are those of one node in a second. NaN: the formula does not tell.
struct Formula {
  std::string source;  ///< "Chen et al.", "losses in a row"
  double mistake_rate = report::kAbsent;
  double inaccuracy = report::kAbsent;  ///< 1 - P_A
  double detection_s = report::kAbsent;
  double failed_probe_rate = report::kAbsent;
};

std::optional<Formula> formula_for(const scenario::Scenario& scenario,
                                   const scenario::JudgedSetting& judged);

/// Whether that takes up to seconds, because heartbeats may overtake each other.
bool is_slow_formula(const scenario::Scenario& scenario, const scenario::JudgedSetting& judged);

}  // namespace flatline::study
