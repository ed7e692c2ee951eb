#include "study/verdict_words.hpp"

#include <array>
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

namespace {

constexpr double kMonthsOfYear = 365.0 / 30;
constexpr double kRare = 0.1;  // below it "once in ..." reads better

std::string times(const std::string& count) {
  return count == "1" ? "once" : count + " times";
}

// "14 years", "5 months": between two, if so many come in each period.
std::string time_between(double often, Period period) {
  const double count = (period == Period::week ? 7.0 / 30 : 1) / often;
  const bool in_years = count >= 2 * kMonthsOfYear;
  return rounded(in_years ? count / kMonthsOfYear : count) + (in_years ? " years" : " months");
}

std::string each(Period period) {
  return period == Period::week ? " a week" : " a month";
}

}  // namespace

std::string said(const detect::Value& value) {
  if (const auto* duration = std::get_if<Duration>(&value))
    return report::exact_time(duration->seconds());
  return detect::format_value(value);
}

std::string often(double count, Period period) {
  if (count <= 0) return "never";
  if (count < kRare) return "once in " + time_between(count, period);
  return times(rounded(count)) + each(period);
}

double low_end(double lo, double mean) {
  return lo < 0.01 * mean ? 0 : lo;
}

bool is_wide(const qos::Estimate& e) {
  constexpr double kFromTo = 100;
  if (!says_how_often(e)) return true;
  return e.mean && *e.mean < kRare && e.lo && *e.lo > 0 && e.hi && *e.hi > kFromTo * *e.lo;
}

bool says_how_often(const qos::Estimate& count) {
  constexpr double kTellsNothing = 100;  // between what was seen and what may be
  return count.mean && *count.mean > 0 && (!count.hi || *count.hi <= kTellsNothing * *count.mean);
}

std::string often(const qos::Estimate& e, Period period) {
  if (!says_how_often(e))
    return e.hi ? "less than " + (*e.hi < kRare ? often(*e.hi, period)
                                                : times(rounded_up(*e.hi)) + each(period))
                : "an unknown number of times";
  if (!e.lo || !e.hi) return often(*e.mean, period);
  if (is_wide(e)) return "at most " + often(*e.hi, period);
  if (*e.mean<kRare&& * e.lo> 0)
    return often(*e.mean, period) + " (" + time_between(*e.hi, period) + " to " +
           time_between(*e.lo, period) + ")";
  return often(*e.mean, period) + " (" + rounded(low_end(*e.lo, *e.mean)) + " to " +
         rounded(*e.hi) + ")";
}

std::string long_time(double seconds) {
  struct Unit {
    double seconds;
    const char* name;
  };
  constexpr std::array kUnits{Unit{365 * 86400.0, "year"}, Unit{86400, "day"}, Unit{3600, "hour"},
                              Unit{60, "minute"}, Unit{1, "second"}};
  for (const Unit& unit : kUnits) {
    if (seconds < 1.95 * unit.seconds && unit.seconds > 1) continue;
    const double exact = seconds / unit.seconds, whole = std::round(exact);
    // 365 days are not 370.
    const bool is_whole = whole < 1000 && std::fabs(exact - whole) < 1e-9 * whole;
    const std::string count = is_whole ? report::plain_number(whole) : rounded(exact);
    return count + " " + unit.name + (count == "1" ? "" : "s");
  }
  return report::readable_time(seconds);
}

std::string rounded_time(Duration time) {
  return report::round_time(time.seconds());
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
  return (count == "2" ? "twice" : times(count)) + " " + period.text + whose;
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

}  // namespace flatline::study
