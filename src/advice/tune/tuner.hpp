#pragma once
// Searches a scenario for a setting, and confirms it in worlds that had no part in the search.

#include <vector>

#include "tune/question.hpp"

namespace flatline::study {

/// One setting with what it does, in worlds that had no part in choosing it.
struct Option {
  scenario::JudgedSetting setting;
  Figures figures;
};

struct Verdict {
  Standing standing = Standing::undecided;
  Site site;                    ///< Of the setting.
  std::vector<Option> options;  ///< The setting and others along its dial, ascending.
  std::size_t chosen = 0;       ///< An index into `options`.
  std::vector<Option> all;      ///< The settings of the page's slider, ascending.
  Line line;                    ///< At `site`, with all values of the same trial.

  [[nodiscard]] const Option& option() const { return options[chosen]; }
};

/// The longest detection time that can matter.
Duration longest_time(const TuneRequest& request, const Question& question);

/// Throws Failure(kInvalid): no setting that was tried is of any use.
[[noreturn]] void fail_as_useless();

/// Searches for the best setting and confirms it. Throws Failure.

Verdict best_setting(const TuneRequest& request, const Question& question,
                     const TrialOptions& options);

}  // namespace flatline::study
