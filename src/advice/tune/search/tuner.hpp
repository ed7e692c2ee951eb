#pragma once
// Searches a scenario for a setting. On a grid it takes the choice of a sweep, and elsewhere it
// narrows the values down from a coarse look.

#include <optional>
#include <vector>

#include "flatline/report/conclusion.hpp"
#include "tune/settings/trial_setting.hpp"
#include "tune/trials/trial.hpp"

namespace flatline::study {

/// A setting of an answer, and what it does.
struct Shown {
  TrialSetting setting;
  Figures figures;
  bool is_beside = true;  ///< Otherwise only the page's slider has it.
};

/// What a search has found.
struct Selection {
  std::vector<Shown> all;             ///< They go from short to long waits.
  std::size_t chosen = 0;             ///< An index into `all`.
  bool is_listed = false;             ///< `all` are the values that an axis lists.
  std::optional<Standing> concluded;  ///< The verdict of a sweep, if its conclusion has chosen.
  bool is_counted = false;            ///< That sweep has no "down_to".
  std::string headline;               ///< The opening sentences of that sweep.
  std::string cautions;           ///< What that sweep says of one-off faults and useless settings.
  bool rests_on_tie = false;      ///< With any jitter, the chosen one would miss a target.
  std::optional<Shown> unlisted;  ///< A better setting, whose value is not listed.
  std::optional<report::Headroom> headroom;
  std::vector<report::GroupRate> groups;  ///< Only if a conclusion has chosen, like the incident.
  std::optional<report::Incident> incident;
};

/// The longest detection time that can matter.
Duration longest_time(const TuneRequest& request, const Question& question);

/// Throws Failure(kInvalid): no setting that was tried is of any use.
[[noreturn]] void fail_as_useless(const TuneRequest& request);

/// `given`: the plan before prepared(). Throws Failure.
Selection best_setting(const TuneRequest& request, const sweep::Plan& given,
                       const Question& question, const TrialOptions& options);

}  // namespace flatline::study
