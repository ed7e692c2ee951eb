#pragma once
// Searches a scenario for a setting. On a grid it takes the choice of a sweep, and elsewhere it
// narrows the values down from a coarse look.

#include <vector>

#include "tune/settings/trial_setting.hpp"
#include "tune/trials/swept_grid.hpp"

namespace flatline::study {

/// A setting of an answer, and what it does.
struct Shown {
  TrialSetting setting;
  Figures figures;
  bool is_beside = true;  ///< Otherwise only the page's slider has it.
};

/// What a search has found.
struct Selection {
  std::vector<Shown> all;  ///< They go from short to long waits.
  std::size_t chosen = 0;  ///< An index into `all`.
  bool is_listed = false;  ///< `all` are the values that an axis lists.
  bool is_swept = false;   ///< A sweep has chosen. Else `told` has only cautions and headroom.
  SweepChoice told;
};

/// The longest detection time that can matter.
Duration longest_time(const TuneRequest& request, const Question& question);

/// Throws Failure(kInvalid): no setting that was tried is of any use.
[[noreturn]] void fail_as_useless(const TuneRequest& request);

/// Throws Failure.
Selection best_setting(const TuneRequest& request, const Question& question,
                       const TrialOptions& options);

}  // namespace flatline::study
