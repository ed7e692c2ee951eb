#pragma once
// The limits of a question, in the form in which the choice and the views take them.

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "base/rates.hpp"
#include "conclusion/verdict/question.hpp"
#include "flatline/base/preference.hpp"
#include "results/rows.hpp"

namespace flatline::conclusion {

/// An upper limit on a measure.
struct Limit {
  results::Measure measure = results::Measure::detection_p99;
  double most = 0;    ///< In the unit of the measure.
  std::string state;  ///< Empty: the state that results::judged_state() picks.
  /// A rate in the unit that was typed: "once in 1000 hours in the cluster". May be empty.
  std::string said = {};
  RatePeriod period = {};
  std::string typed = {};  ///< Of a time: "150s".

  [[nodiscard]] bool is_rate() const {
    return measure == results::Measure::alarms_of_node ||
           measure == results::Measure::alarms_of_cluster;
  }
};

/// One of what a limit counts, in seconds or per second.
inline double unit_of(const Limit& limit) {
  if (!limit.is_rate()) return 1;
  return limit.measure == results::Measure::alarms_of_cluster ? kOnceAWeek : kOnceAMonth;
}

struct Asked {
  std::vector<Limit> limits;
  /// What rows are judged by. Null if they are only to be shown.
  std::shared_ptr<const Question> question = {};
  /// Nothing: safe.
  std::optional<Preference> prefer = {};

  [[nodiscard]] const scenario::Scenario* scenario() const {
    return question ? question->scenario.get() : nullptr;
  }
  /// Whether there is more than one limit on a time, or more than one on a rate.
  [[nodiscard]] bool has_further_limits() const {
    const auto on_rates = std::ranges::count_if(limits, &Limit::is_rate);
    return on_rates > 1 || std::ssize(limits) - on_rates > 1;
  }
};

Asked asked_by(const Question& question);

}  // namespace flatline::conclusion
