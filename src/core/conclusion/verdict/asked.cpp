#include "conclusion/verdict/asked.hpp"

#include "scenario/target_words.hpp"

namespace flatline::conclusion {

Asked asked_by(const Question& question) {
  Asked asked{.limits = {},
              .question = std::make_shared<const Question>(question),
              .prefer = question.prefer};
  for (const scenario::Target& target : question.targets) {
    asked.limits.push_back({.measure = results::measure_named(target.measure),
                            .most = target.most,
                            .state = target.state,
                            .said = target.is_rate() ? limit_text(target) : "",
                            .period = rate_period_of(target)});
  }
  return asked;
}

}  // namespace flatline::conclusion
