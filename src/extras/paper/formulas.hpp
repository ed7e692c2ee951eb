#pragma once
// The predictions of published formulas, for scenarios that meet their assumptions.

#include <optional>
#include <string>

#include "base/units.hpp"
#include "flatline/scenario/scenario.hpp"

namespace flatline::study {

/// Rates are per node and second. A value is NaN if the formula does not predict it.
struct Formula {
  std::string source;  ///< "Chen et al.", "losses in a row"
  double mistake_rate = kAbsent;
  double inaccuracy = kAbsent;  ///< 1 - P_A
  double detection_s = kAbsent;
  double failed_probe_rate = kAbsent;
};

std::optional<Formula> formula_for(const scenario::Scenario& scenario,
                                   const scenario::JudgedSetting& judged);

/// Whether formula_for() may take seconds, because heartbeats can overtake each other.
bool is_slow_formula(const scenario::Scenario& scenario, const scenario::JudgedSetting& judged);

}  // namespace flatline::study
