#pragma once
// Simulates parts of plans over threads and gives away what each adds up to.

#include <functional>
#include <span>
#include <variant>
#include <vector>

#include "flatline/base/result.hpp"
#include "sweep/execute.hpp"
#include "sweep/measure.hpp"
#include "sweep/plan.hpp"
#include "sweep/portions.hpp"
#include "sweep/strands.hpp"

namespace flatline::sweep {

/// Where it goes what worlds add up to. Called from several threads; only `keep` must be there.
struct Store {
  /// A portion is done.
  std::function<Result<std::monostate>(const Portion&, const World&, const Measured&)> keep;
  /// A portion is not done yet. Empty: it is not kept until then.
  std::function<Result<std::monostate>(const Portion&, const Sum&)> keep_begun = {};
  /// What is done of it already. Empty: nothing.
  std::function<Sum(const Portion&)> begun = {};
  /// Whether there is nothing left to do for it, not even to keep it. Empty: there is.
  std::function<bool(const Portion&)> is_done = {};
  /// Whether Executed::timeline is of use.
  bool wants_timeline = false;
  /// For each whole world. Empty: only the count.
  std::optional<Want> want = {};
};

/// Runs these portions. `lists_mistakes`: whether what is kept names them one by one.
Result<Executed> run_portions(std::span<const Plan> plans, std::vector<Portion> portions,
                              Store store, const ExecuteOptions& options, bool lists_mistakes);

}  // namespace flatline::sweep
