// Rounds rates and times for people. A rate gets the shortest period that holds about one event.

#include "base/rates.hpp"

#include <algorithm>
#include <array>
#include <cmath>
#include <string_view>

#include "base/text.hpp"

namespace flatline {
namespace {

struct RateUnit {
  std::string_view name;
  double once;
};
constexpr RateUnit kYearly{"a year", kOnceAYear}, kWeekly{"a week", kOnceAWeek};
constexpr std::array<RateUnit, 6> kRateUnits{{{"a second", 1},
                                              {"a minute", 1.0 / 60},
                                              {"an hour", kOnceAnHour},
                                              {"a day", kOnceADay},
                                              {"a month", kOnceAMonth},
                                              kYearly}};
constexpr double kNearlyOne = 0.95;

// The shortest period that holds about one event or more.
RateUnit unit_of_rate(double per_second) {
  for (const RateUnit& unit : kRateUnits) {
    if (per_second >= kNearlyOne * unit.once) return unit;
  }
  return kYearly;
}

enum class Rounding { down, nearest, up };

double in_steps(double value, double step, Rounding rounding) {
  constexpr double kSlack = 1e-6;  // ignores rounding errors in the last digits
  const double steps = value / step;
  if (rounding == Rounding::up) return std::ceil(steps - kSlack) * step;
  return (rounding == Rounding::down ? std::floor(steps + kSlack) : std::round(steps)) * step;
}

// Rounds to two digits. Counts below 1 and from 3 to 10 get one digit.
std::string rough_count(double count, Rounding rounding) {
  if (!(count > 0)) return "0";
  const double power = std::pow(10, std::floor(std::log10(count)));
  const bool is_short = count < 1 || (count >= 3 && count < 10);
  return plain_number(in_steps(count, is_short ? power : power / 10, rounding));
}

bool is_rarer_than_yearly(double per_second) {
  return per_second < kNearlyOne * kOnceAYear;
}

// The years between two events. Rounding the rate up means rounding the years down.
std::string years_between(double per_second, Rounding rounding) {
  const Rounding other = rounding == Rounding::up ? Rounding::down : Rounding::up;
  return rough_count(kOnceAYear / per_second, rounding == Rounding::nearest ? rounding : other);
}

std::string format_rate(double per_second, Rounding rounding, bool is_sentence) {
  const bool is_rare = is_rarer_than_yearly(per_second);
  const std::string years = is_rare ? years_between(per_second, rounding) : "1";
  if (years != "1") return (is_sentence ? "once in " : "1 in ") + years + " years";
  const RateUnit unit = unit_of_rate(per_second);
  const std::string count = rough_count(std::fmax(1, per_second / unit.once), rounding);
  return (is_sentence ? so_many_times(count) : count) + " " + std::string(unit.name);
}

// Short periods get two digits, so that a rate just below a limit such as 0.01 an hour does not
// look equal to it.
std::string count_in(const RatePeriod& period, double per_second, Rounding rounding) {
  const double count = per_second / period.once;
  const bool is_fine = period.once > kOnceADay * 2;
  const double place = std::floor(std::log10(count)) - (is_fine ? 1 : 0);
  const double rounded = in_steps(count, std::pow(10, place), rounding);
  if (place > -4) return is_fine ? plain_number(rounded) : rough_count(count, rounding);
  // People read 0.000012 more easily than 1.2e-5.
  const std::string digits = plain_number(std::round(rounded / std::pow(10, place)));
  return "0." + std::string(static_cast<std::size_t>(-place) - digits.size(), '0') +
         digits.substr(0, digits.find_last_not_of('0') + 1);
}

bool is_in_minutes(double seconds) {
  return seconds >= 2 * 60 && seconds < 2 * 3600;
}

}  // namespace

std::string so_many_times(const std::string& count) {
  if (count == "1") return "once";
  return count == "2" ? "twice" : count + " times";
}

std::string times_said(double per_second) {
  return format_rate(per_second, Rounding::nearest, true);
}

std::string limit_said(double per_second) {
  const auto is_whole = [](double count) {
    constexpr double kDigitsOfTarget = 1e-4;
    return count > kNearlyOne && std::fabs(count - std::round(count)) < kDigitsOfTarget * count;
  };
  for (const RateUnit& unit : {kRateUnits[0], kRateUnits[1], kRateUnits[2], kRateUnits[3], kWeekly,
                               kRateUnits[4], kYearly}) {
    if (is_whole(per_second / unit.once))
      return so_many_times(readable_count(per_second / unit.once)) + " " + std::string(unit.name);
  }
  if (is_rarer_than_yearly(per_second))
    return "once in " + plain_number(kOnceAYear / per_second) + " years";
  if (per_second < kOnceAMonth && is_whole(kOnceAMonth / per_second))
    return "once in " + readable_count(kOnceAMonth / per_second) + " months";
  const RateUnit unit = unit_of_rate(per_second);
  return so_many_times(plain_number(per_second / unit.once)) + " " + std::string(unit.name);
}

std::string times_said(const Estimate& rate) {
  const bool has_bound = rate.hi > 0 && std::isfinite(rate.hi);
  if (!(rate.mean > 0))
    return has_bound ? "less than " + format_rate(rate.hi, Rounding::up, true)
                     : "an unknown number of times";
  if (rate.is_range()) return rate_phrase(period_for(rate.hi), rate);
  const std::string about = "about " + times_said(rate.mean);
  if (!has_bound) return about + " (too few to give an interval)";
  constexpr double kWide = 10;
  // Both ends of the interval use the unit of the mean.
  const RateUnit unit = unit_of_rate(rate.mean);
  const std::string most = rough_count(rate.hi / unit.once, Rounding::up);
  if (is_rarer_than_yearly(rate.mean) || !(rate.lo * kWide > rate.mean) ||
      rate.hi > kWide * rate.mean) {
    const std::string bound = rate.hi < unit.once
                                  ? format_rate(rate.hi, Rounding::up, true)
                                  : so_many_times(most) + " " + std::string(unit.name);
    return bound == times_said(rate.mean) ? about : about + " (at most " + bound + ")";
  }
  const std::string least = rough_count(rate.lo / unit.once, Rounding::down);
  return least == most ? about : about + " (" + least + " to " + most + ")";
}

std::string count_said(const Estimate& rate) {
  if (rate.mean > 0 && !rate.is_range()) return format_rate(rate.mean, Rounding::nearest, false);
  if (!(rate.hi > 0) || std::isinf(rate.hi)) return "unknown";
  return "< " + format_rate(rate.hi, Rounding::up, false);
}

std::string rate_phrase(const RatePeriod& period, const Estimate& rate) {
  const bool has_bound = rate.hi > 0 && std::isfinite(rate.hi);
  if (period.name.empty() || !(has_bound || rate.mean > 0)) return times_said(rate);
  const std::string most = has_bound ? count_in(period, rate.hi, Rounding::up) : "";
  if (!(rate.mean > 0)) return "less than " + so_many_times(most) + " " + period.name;
  if (rate.is_range())
    return (rate.lo > 0 ? count_in(period, rate.lo, Rounding::down) : "0") + " to " + most +
           " times " + period.name;
  const std::string about =
      "about " + so_many_times(count_in(period, rate.mean, Rounding::nearest)) + " " + period.name;
  if (!has_bound) return about + " (too few to give an interval)";
  constexpr double kWide = 10;
  if (!(rate.lo * kWide > rate.mean)) return about + " (at most " + most + ")";
  const std::string least = count_in(period, rate.lo, Rounding::down);
  return least == most ? about : about + " (" + least + " to " + most + ")";
}

std::string rate_figure(const RatePeriod& period, const Estimate& rate) {
  if (period.name.empty() || !(rate.mean > 0 || (rate.hi > 0 && std::isfinite(rate.hi))))
    return count_said(rate);
  return rate_count(period, rate, kAbsent) + " " + period.name;
}

std::string rate_count(const RatePeriod& period, const Estimate& rate, double limit) {
  // A cell has no interval, and a mean so far below its upper end would only mislead.
  constexpr double kWidest = 100;
  if (rate.is_range() || (rate.mean > 0 && rate.hi > kWidest * rate.mean))
    return rate_count(period, {kAbsent, kAbsent, rate.hi}, limit);
  if (rate.mean > 0) return count_in(period, rate.mean, Rounding::nearest);
  const std::string most = count_in(period, rate.hi, Rounding::up);
  const bool is_at_limit = rate.hi <= limit && most == count_in(period, limit, Rounding::up);
  return "< " + (is_at_limit ? plain_number(in_digits(limit / period.once, 3)) : most);
}

RatePeriod period_for(double per_second) {
  const RateUnit unit = unit_of_rate(per_second);
  return {std::string(unit.name), unit.once};
}

std::string long_time(double seconds) {
  struct LongUnit {
    double seconds;
    const char* name;
    double least, most;  // Whole numbers in this range are said exactly.
  };
  constexpr std::array kLongUnits{LongUnit{365 * 86400.0, "year", 2, 1000},
                                  LongUnit{86400, "day", 1, 2000}, LongUnit{3600, "hour", 1, 200},
                                  LongUnit{60, "minute", 2, 120}, LongUnit{1, "second", 1, 120}};
  const auto said = [](double count, const LongUnit& unit) {
    return (count < 1000 ? plain_number(count) : readable_count(count)) + " " + unit.name +
           (count == 1 ? "" : "s");
  };
  for (const LongUnit& unit : kLongUnits) {
    const double exact = seconds / unit.seconds, whole = std::round(exact);
    if (whole >= unit.least && whole < unit.most && std::fabs(exact - whole) < 1e-9 * whole)
      return said(whole, unit);
  }
  const auto fits = [&](const LongUnit& unit) { return seconds >= 1.95 * unit.seconds; };
  const LongUnit& unit = *std::find_if(kLongUnits.begin(), kLongUnits.end() - 1, fits);
  return said(in_digits(seconds / unit.seconds, 2), unit);
}

std::string span_said(double seconds) {
  const auto is_whole = [&](double unit) {
    return seconds >= unit && std::fabs(std::remainder(seconds, unit)) < 1e-6;
  };
  constexpr double kAnHour = 3600, kADay = 24 * kAnHour;
  if (is_whole(kADay))
    return readable_count(seconds / kADay) + (seconds == kADay ? " day" : " days");
  return is_whole(kAnHour) ? readable_count(seconds / kAnHour) + " h" : readable_time(seconds);
}

std::string format_with_seconds(double seconds) {
  if (!is_in_minutes(seconds)) return readable_time(seconds);
  const std::int64_t whole = std::llround(seconds);
  return std::to_string(whole / 60) + " min" +
         (whole % 60 == 0 ? "" : " " + std::to_string(whole % 60) + " s");
}

std::string time_rounded_up(double seconds) {
  return is_in_minutes(seconds) ? format_with_seconds(seconds_rounded_up(seconds))
                                : readable_time(seconds_rounded_up(seconds));
}

// From 10 s on a time keeps three digits, so that 30.02 s does not look like a second too slow.
double seconds_rounded_up(double seconds) {
  if (is_in_minutes(seconds)) return in_steps(seconds, 1, Rounding::up);
  if (!(seconds > 0) || std::isinf(seconds)) return seconds;
  const double unit = time_unit(seconds).seconds, value = seconds / unit;
  const double power = std::pow(10, std::floor(std::log10(value)));
  const double step = power / (seconds >= 10 || value < 2 * power ? 100 : 10);
  return unit * in_steps(value, step, Rounding::up);
}

std::string format_depth(double most) {
  constexpr double kSame = 1.01;  // Rates that differ by less differ only by rounding.
  for (const double yearly : {1., .5, .2, .1, .05, .02, .01, .005, .002}) {
    if (yearly * kOnceAYear <= kSame * most) return format_number(yearly) + "/year";
  }
  return "0.001/year";
}

}  // namespace flatline
