#include "scenario/target_words.hpp"

#include <cmath>

#include "base/text.hpp"
#include "scenario/target_period.hpp"

namespace flatline::scenario {

std::string limit_text(const Target& target) {
  if (!target.is_rate()) return readable_time(target.most);
  const TargetPeriod period = period_of(target);
  const bool is_whole = period.count == std::floor(period.count);
  const std::string whose = target.of_cluster() ? " in the cluster" : "";
  // Nobody types 0.0821918 a month. That is how older results folders store once a year.
  constexpr int kTypedDigits = 4;
  const std::string count = is_whole ? readable_count(period.count) : format_number(period.count);
  if (!is_whole && count != format_number(period.count, kTypedDigits)) {
    const double once = target.of_cluster() ? kOnceAWeek : kOnceAMonth;
    return limit_said(target.most * once) + whose;
  }
  return so_many_times(count) + " " + period.text + whose;
}

std::string quantile_digits(const Target& target) {
  const std::string quantile = "detection_time_p";
  if (!target.measure.starts_with(quantile)) return "";
  const std::string rest = target.measure.substr(quantile.size());
  return rest.substr(0, rest.find('_'));
}

RatePeriod rate_period_of(const Target& target) {
  if (!target.is_rate()) return {};
  const TargetPeriod period = period_of(target);
  return {period.text, (target.of_cluster() ? kOnceAWeek : kOnceAMonth) / period.factor};
}

}  // namespace flatline::scenario
