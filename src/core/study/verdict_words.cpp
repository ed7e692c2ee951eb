#include "study/verdict_words.hpp"

#include <cmath>

#include "base/text.hpp"
#include "report/text/rates.hpp"
#include "report/text/units.hpp"
#include "scenario/target_period.hpp"
#include "study/months.hpp"

namespace flatline::study {

std::string rounded(double value) {
  constexpr int kDigits = 2;
  return report::plain_number(report::in_digits(value, kDigits));
}

std::string rounded_up(double value) {
  if (value <= 0) return "0";
  const double step = std::pow(10, std::floor(std::log10(value)) - 1);
  // What is whole but for the last digits stays as it is.
  return rounded(std::ceil(value / step * (1 - 1e-9)) * step);
}

std::string said(const detect::Value& value) {
  if (const auto* duration = std::get_if<Duration>(&value))
    return report::exact_time(duration->seconds());
  return detect::format_value(value);
}

double low_end(double lo, double mean) {
  return lo < 0.01 * mean ? 0 : lo;
}

std::string watched_for(double nodes, double seconds) {
  const auto [unit, name] = seconds >= 2 * kDay ? std::pair(kDay, " day")
                            : seconds >= kHour  ? std::pair(kHour, " hour")
                                                : std::pair(60.0, " minute");
  const std::string count = rounded_up(seconds / unit);
  return report::readable_count(nodes) + (nodes == 1 ? " node for " : " nodes for ") + count +
         name + (count == "1" ? "" : "s");
}

std::string limit_text(const scenario::Target& target) {
  if (!target.is_rate()) return report::readable_time(target.most);
  const scenario::TargetPeriod period = scenario::period_of(target);
  const bool is_whole = period.count == std::floor(period.count);
  const std::string whose = target.of_cluster() ? " in the cluster" : "";
  // Nobody types 0.0821918 a month. That is how older results folders store once a year.
  constexpr int kTypedDigits = 4;
  const std::string count =
      is_whole ? report::readable_count(period.count) : format_number(period.count);
  if (!is_whole && count != format_number(period.count, kTypedDigits)) {
    const double once = target.of_cluster() ? report::kOnceAWeek : report::kOnceAMonth;
    return report::limit_said(target.most * once) + whose;
  }
  return report::so_many_times(count) + " " + period.text + whose;
}

std::string quantile_digits(const scenario::Target& target) {
  const std::string quantile = "detection_time_p";
  if (!target.measure.starts_with(quantile)) return "";
  const std::string rest = target.measure.substr(quantile.size());
  return rest.substr(0, rest.find('_'));
}

std::string capital(std::string sentence) {
  if (!sentence.empty() && sentence.front() >= 'a' && sentence.front() <= 'z')
    sentence.front() = static_cast<char>(sentence.front() - 'a' + 'A');
  return sentence;
}

report::RatePeriod rate_period_of(const scenario::Target& target) {
  if (!target.is_rate()) return {};
  const scenario::TargetPeriod period = scenario::period_of(target);
  return {period.text,
          (target.of_cluster() ? report::kOnceAWeek : report::kOnceAMonth) / period.factor};
}

}  // namespace flatline::study
