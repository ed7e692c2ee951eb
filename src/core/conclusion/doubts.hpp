#pragma once
// What a conclusion rests on: assumed fault rates, and a grid with gaps.

#include <atomic>
#include <string>

#include "flatline/report/conclusion.hpp"
#include "flatline/study/input_file.hpp"
#include "flatline/sweep/plan.hpp"
#include "flatline/tune/judging.hpp"

namespace flatline::study {

struct Effort {
  unsigned jobs = 1;                        ///< Threads. The result does not depend on them.
  const std::atomic<bool>* stop = nullptr;  ///< Once it is set, the result is incomplete.
};

/// How another command can load the scenario of some results.
struct ScenarioOrigin {
  std::string input;  ///< A file, a shipped scenario or a product.
  Overrides overrides = {};
  std::vector<std::string> plugins = {};
  bool is_product = false;
};
/// What the manifest names, if that still gives the scenario of the plan. Otherwise the folder's
/// own scenario. Throws Failure.
ScenarioOrigin origin_of(const std::string& folder, const sweep::Plan& plan);

/// The doubts of a conclusion whose rows come from `plan`. Margins take further
/// simulations of the chosen setting, for some seconds at most.
report::Doubts doubts_of(const ScenarioOrigin& origin, const report::Conclusion& conclusion,
                         const sweep::Plan& plan, const Judging& judging, const Effort& effort);

}  // namespace flatline::study
