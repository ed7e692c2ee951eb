#include "trace/time/stamps.hpp"

#include <algorithm>
#include <array>
#include <chrono>

#include "trace/time/decimal.hpp"
#include "trace/time/instants.hpp"

namespace flatline::trace {
namespace {

constexpr std::int64_t kNsPerSecond = 1'000'000'000;

std::string digits(std::int64_t number, std::size_t count) {
  std::string text = std::to_string(number);
  return std::string(count - std::min(count, text.size()), '0') + text;
}

}  // namespace

std::string in_utc(std::int64_t ns) {
  constexpr std::int64_t kDay = 86400 * kNsPerSecond, kMillisecond = kNsPerSecond / 1000;
  const std::int64_t day = ns / kDay - (ns % kDay < 0 ? 1 : 0);
  const std::int64_t ms = (ns - day * kDay) / kMillisecond;
  const std::chrono::year_month_day date{std::chrono::sys_days(std::chrono::days(day))};
  return digits(int{date.year()}, 4) + "-" + digits(unsigned{date.month()}, 2) + "-" +
         digits(unsigned{date.day()}, 2) + "T" + digits(ms / 3'600'000, 2) + ":" +
         digits(ms / 60'000 % 60, 2) + ":" + digits(ms / 1000 % 60, 2) + "." +
         digits(ms % 1000, 3) + "Z";
}

std::string_view take_decimal(std::string_view& text, bool allows_comma) {
  std::size_t length = 0;
  while (length < text.size() && is_digit(text[length])) ++length;
  if (length == 0) return {};
  if (length + 1 < text.size() && (text[length] == '.' || (allows_comma && text[length] == ',')) &&
      is_digit(text[length + 1])) {
    ++length;
    while (length < text.size() && is_digit(text[length])) ++length;
  }
  const std::string_view out = text.substr(0, length);
  text.remove_prefix(length);
  return out;
}

std::optional<std::int64_t> take_date(std::string_view& text) {
  if (text.size() < 5 || !is_digit(text.front()) || text[4] != '-') return std::nullopt;
  std::string_view rest = text;
  const std::optional<Stamp> stamp = take_stamp(rest);
  if (!stamp || !stamp->has_year) return std::nullopt;
  text = rest;
  return stamp->ns;
}

std::int64_t days_from_1970(std::int64_t year, std::int64_t month, std::int64_t day) {
  const std::chrono::sys_days date =
      std::chrono::year(static_cast<int>(year)) / static_cast<int>(month) / static_cast<int>(day);
  return date.time_since_epoch().count();
}

std::optional<Stamp> take_since_start(std::string_view& text) {
  constexpr std::size_t kMostDigits = 9, kFraction = 6, kLongest = 32;
  if (!text.starts_with('[')) return std::nullopt;
  const std::size_t close = text.substr(0, kLongest).find(']');
  if (close == std::string_view::npos) return std::nullopt;
  std::string_view number = text.substr(1, close - 1);
  number.remove_prefix(std::min(number.find_first_not_of(' '), number.size()));
  const std::size_t point = number.find('.');
  if (point == 0 || point > kMostDigits || number.size() != point + 1 + kFraction)
    return std::nullopt;
  const Decimal since = read_decimal(number, kSeconds);
  if (since.status != DecimalStatus::good || !is_digit(number.front())) return std::nullopt;
  text.remove_prefix(close + 1);
  Stamp stamp;
  stamp.ns = since.ns;
  stamp.step_ns = 1000;
  return stamp;
}

std::optional<Stamp> take_time_of_kafka(std::string_view& text) {
  for (const std::string_view kind : {"CreateTime:", "LogAppendTime:"}) {
    if (!text.starts_with(kind)) continue;
    std::string_view rest = text.substr(kind.size());
    const auto stamp = take_stamp(rest);
    if (stamp) text = rest;
    return stamp;
  }
  return std::nullopt;
}

std::optional<Stamp> sheet_date(std::string_view number) {
  constexpr std::int64_t kMs = kNsPerSecond / 1000, kDaySeconds = 86'400, kDay1970 = 25'569;
  const Decimal days = read_decimal(number, kSeconds);
  if (days.status != DecimalStatus::good || days.ns < 30'000 * kNsPerSecond ||
      days.ns > 80'000 * kNsPerSecond)
    return std::nullopt;
  Stamp stamp;
  stamp.has_date = stamp.has_year = true;
  stamp.ns = ((days.ns - kDay1970 * kNsPerSecond) * kDaySeconds + kMs / 2) / kMs * kMs;
  return stamp;
}

std::optional<std::int64_t> StampClock::at(const Stamp& stamp) {
  std::int64_t out = stamp.ns;
  if (stamp.has_year) {
    const auto found = in_order(stamp);
    if (!found) return std::nullopt;
    out = *found;
  } else if (stamp.has_date) {
    out = in_year(stamp);
  } else if (last_ && stamp.cycle_ns > 0) {
    // Lines of several threads may stand a little out of order, and clocks go back in autumn.
    const std::int64_t back = stamp.cycle_ns > 3600 * kNsPerSecond ? 3660 : 60;
    const std::int64_t missing = *last_ - back * kNsPerSecond - out;
    if (missing > 0) out += (missing + stamp.cycle_ns - 1) / stamp.cycle_ns * stamp.cycle_ns;
  }
  last_ = out;
  return out;
}

// Two days that follow each other show which number is the day.
std::optional<std::int64_t> StampClock::in_order(const Stamp& stamp) {
  constexpr std::int64_t kNear = 2 * 86400 * kNsPerSecond;
  using Order = Stamp::Order;
  const std::int64_t month_first = stamp.ns, day_first = stamp.day_first_ns.value_or(stamp.ns);
  const std::int64_t by_month = month_first - month_first_, by_day = day_first - day_first_;
  const bool was_known = order_ != Order::none || !last_ || month_first_ == day_first_;
  if (order_ == Order::none) order_ = stamp.order;
  if (order_ == Order::none && last_ && by_month != by_day) {
    const bool near_by_month = std::abs(by_month) < kNear, near_by_day = std::abs(by_day) < kNear;
    if (near_by_month == near_by_day) return std::nullopt;
    order_ = near_by_month ? Order::month_first : Order::day_first;
  }
  const bool takes_day = order_ == Order::day_first;
  const std::int64_t read = takes_day ? day_first : month_first;
  std::int64_t out = read - since_1970_.value_or(0);
  if (!was_known) out = *last_ + (takes_day ? by_day : by_month);
  since_1970_.reset();
  if (order_ != Order::none || month_first == day_first) since_1970_ = read - out;
  month_first_ = month_first;
  day_first_ = day_first;
  return out;
}

std::int64_t StampClock::in_year(const Stamp& stamp) {
  constexpr std::int64_t kDay = 86400 * kNsPerSecond, kHalfYear = 183 * kDay;
  constexpr std::int64_t kFebruary29 = 59 * kDay, kMarch = 60 * kDay;
  const auto length = [&] { return (is_leap_ ? 366 : 365) * kDay; };
  const auto within = [&] {
    if (stamp.ns >= kFebruary29 && stamp.ns < kMarch) is_leap_ = true;
    return year_begin_ + stamp.ns - (stamp.ns >= kMarch && !is_leap_ ? kDay : 0);
  };
  const std::int64_t out = within();
  if (!last_) return out;
  if (out > *last_ + kHalfYear) return out - length();
  if (out >= *last_ - kHalfYear) return out;
  year_begin_ += length();
  is_leap_ = false;
  return within();
}

std::optional<std::int64_t> StampClock::since_1970() const {
  return since_1970_;
}

}  // namespace flatline::trace
