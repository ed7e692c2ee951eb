#pragma once
// Lets `tune` answer a scenario as `sweep` does: by the same search, table and rule.

#include <map>
#include <optional>
#include <string>
#include <vector>

#include "conclusion/choice/robustness.hpp"
#include "report/html/page_of_charts.hpp"
#include "tune/request/question.hpp"
#include "tune/settings/trial_setting.hpp"
#include "tune/trials/trial.hpp"

namespace flatline::study {

/// A setting of an answer, and what it does.
struct Shown {
  TrialSetting setting;
  Figures figures;
  bool is_beside = true;                             ///< Otherwise only the page's slider has it.
  std::map<std::string, Figures> by_condition = {};  ///< By the "KEY=VALUE" of each.
};

/// What the sweep has found.
struct Selection {
  std::vector<Shown> all;  ///< They go from short to long waits.
  std::size_t chosen = 0;  ///< An index into `all`.
  bool is_listed = false;  ///< `all` are the values that the user's axis lists.
  bool is_swept = false;   ///< Only then is the rest set.
  Verdict standing = Verdict::missed;
  std::string cautions =
      {};  ///< On one-off faults and useless settings. May be empty, like the rest.
  std::string headline = {};
  std::string step = {};  ///< On a value that is not listed, or on how to decide an open verdict.
  std::optional<conclusion::Headroom> headroom = {};
  std::vector<conclusion::GroupRate> groups = {};
  std::optional<conclusion::Incident> incident = {};
  std::vector<std::string> on_costs = {};  ///< Sentences, if costs have chosen.
  std::optional<report::LineChart> cost_chart = {};
};

/// The longest detection time that can matter.
Duration longest_time(const TuneRequest& request, const Question& question);

/// Throws Failure(kInvalid): no setting that was tried is of any use.
[[noreturn]] void fail_as_useless(const TuneRequest& request);

/// Whether a sweep can answer. It knows nothing of --seen, --survives and recordings.
bool can_be_swept(const TuneRequest& request);

/// `given` is the plan before prepared(). The request gets the plan that was swept. REQUIRES:
/// can_be_swept(). Throws Failure.
Selection swept_setting(TuneRequest& request, const sweep::Plan& given, const Question& question,
                        const TrialOptions& options);

}  // namespace flatline::study
