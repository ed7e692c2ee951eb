#pragma once
// The search for a setting in a scenario, and then a look at worlds that had no part in choosing.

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
  std::size_t chosen = 0;       ///< Which of them it is.
  std::vector<Option> all;      ///< What a page lets its reader slide through, ascending.
  Line line;                    ///< At `site`, with all that met the same worlds.

  [[nodiscard]] const Option& option() const { return options[chosen]; }
};

/// The longest detection time that can matter.
Duration longest_time(const TuneRequest& request, const Question& question);

/// Throws Failure(kInvalid): no setting that was tried is of any use.
[[noreturn]] void fail_as_useless();

/// Throws Failure.

Verdict best_setting(const TuneRequest& request, const Question& question,
                     const TrialOptions& options);

}  // namespace flatline::study
