#include "conclusion/verdict/asked.hpp"

#include "scenario/target_words.hpp"

namespace flatline::conclusion {

namespace {

// "150s" of "detection_time p99 <= 150s of dead".
std::string typed_time(const std::string& target) {
  const std::size_t begin = target.find_first_of("0123456789", target.find("<="));
  return begin == std::string::npos ? "" : target.substr(begin, target.find(' ', begin) - begin);
}

}  // namespace

Asked asked_by(const Question& question) {
  Asked asked{.limits = {},
              .question = std::make_shared<const Question>(question),
              .prefer = question.prefer};
  for (const scenario::Target& target : question.targets) {
    asked.limits.push_back({.measure = results::measure_named(target.measure),
                            .most = target.most,
                            .state = target.state,
                            .said = target.is_rate() ? limit_text(target) : "",
                            .period = rate_period_of(target),
                            .typed = target.is_rate() ? "" : typed_time(target.text)});
  }
  return asked;
}

}  // namespace flatline::conclusion
