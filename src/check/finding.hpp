#pragma once
// What is found of each block of a configuration, before it is put into words.

#include <cstddef>
#include <optional>
#include <string>
#include <vector>

#include "check/configuration.hpp"
#include "flatline/check/check.hpp"
#include "flatline/recordings/record.hpp"
#include "flatline/tune/tune.hpp"

namespace flatline::study {

/// A setup against the targets.
struct Standings {
  const Setup* setup = nullptr;
  Assessment simulated;            ///< Empty if the setup has an unknown value.
  std::optional<Count> counted;    ///< In the evidence, which then judges the rates.
  std::vector<Standing> each;      ///< By target.
};

struct Finding {
  Standings now;
  std::optional<Standings> before;
  Promise promise = Promise::held;
  std::size_t target = 0;  ///< The one that decides, or that comes nearest to its limit.
  double excess = 0;       ///< Its figure over its limit.
  bool is_changed = true;
  bool is_excused = false;  ///< It does not meet the target, but the change is not to blame.
};

/// Whether the record counts every change of the leader, because it does not tell which were
/// needless.
bool counts_leaders(const Record& record);

/// One for each setup. REQUIRES: all arguments outlive the result.
std::vector<Finding> findings_of(const CheckRequest& request, const Configuration& now,
                                 const std::optional<Configuration>& before,
                                 const std::optional<Record>& record);

/// The one that decides. REQUIRES: there is one.
const Finding& weakest_of(const std::vector<Finding>& findings);

/// The names of the settings in which two setups differ, the dial first.
std::vector<std::string> differences(const Setup& a, const Setup& b);

}  // namespace flatline::study
