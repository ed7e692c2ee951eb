#pragma once
// What a conclusion rests on: troubles that somebody guessed, and a grid with gaps.

#include <atomic>
#include <string>

#include "flatline/report/conclusion.hpp"
#include "flatline/sweep/plan.hpp"
#include "flatline/tune/judging.hpp"

namespace flatline::study {

struct Effort {
  unsigned jobs = 1;                        ///< Threads. The result does not depend on them.
  const std::atomic<bool>* stop = nullptr;  ///< Once it is set, the result is incomplete.
};

/// The doubts of the conclusion of `folder`, whose rows come from `plan`. Margins take further
/// simulations of the chosen setting, for some seconds at most.
report::Doubts doubts_of(const std::string& folder, const report::Conclusion& conclusion,
                         const sweep::Plan& plan, const Judging& judging, const Effort& effort);

}  // namespace flatline::study
