// Dates each log line. The program's own timestamp wins over that of a wrapper such as docker.

#include "trace/time/line_times.hpp"

#include <algorithm>
#include <cstdlib>

#include "flatline/base/time.hpp"
#include "trace/time/decimal.hpp"
#include "trace/time/log_stamps.hpp"

namespace flatline::trace {
namespace {

constexpr std::int64_t kWholeDay = hours(24).ns, kCommonYear = 365 * kWholeDay;
constexpr std::int64_t kLeapDay = 59 * kWholeDay, kQuarterHour = minutes(15).ns;
// A wrapper stamps a line within this time.
constexpr std::int64_t kWrapperLag = seconds(2).ns;

constexpr std::size_t kLongestPrefix = 120;

// From 1969 to 2109, so that sums and differences of instants do not overflow.
bool is_in_range(std::int64_t ns) {
  return ns >= -kCommonYear && ns <= 140 * kCommonYear;
}

// The timestamp field of a line of JSON.
std::optional<StampAt> stamp_of_object(std::string_view line) {
  for (const std::string_view key : {"ts\":", "time\":", "timestamp\":", "$date\":", "datetime\":",
                                     "t\":", "asctime\":", "date\":"}) {
    for (std::size_t at = line.find(key, 2); at != std::string_view::npos;
         at = line.find(key, at + 1)) {
      if (line[at - 1] != '"' && line.substr(at - 2, 2) != "\"@") continue;
      std::string_view value = line.substr(at + key.size());
      value.remove_prefix(std::min(value.find_first_not_of(" \""), value.size()));
      if (const auto stamp = take_stamp(value)) return StampAt{*stamp, 0, 0};
      break;
    }
  }
  return std::nullopt;
}

// A quick look, because most lines have no second stamp.
bool may_have_clock(std::string_view text) {
  for (std::size_t at = text.find(':', 1); at < text.size() - 1; at = text.find(':', at + 1)) {
    if (is_digit(text[at - 1]) && is_digit(text[at + 1])) return true;
  }
  return false;
}

std::optional<StampAt> own_stamp(std::string_view text, std::size_t reach) {
  if (text.starts_with("{\"") || text.starts_with("{ \"")) {
    return stamp_of_object(text);
  }
  const auto found = find_log_stamp(text);
  if (found && found->begin < reach) return found;
  // An unknown prefix may precede a JSON object.
  const std::size_t object = text.substr(0, kLongestPrefix).find(" {\"");
  return object == std::string_view::npos ? std::nullopt : stamp_of_object(text.substr(object + 1));
}

// Whether the text is only a level and names in brackets: "INFO  [GossipStage:1] ".
bool is_heading(std::string_view text) {
  int depth = 0;
  for (const char c : text) {
    depth += c == '[' ? 1 : c == ']' ? -1 : 0;
    if (depth <= 0 && c >= 'a' && c <= 'z') return false;
  }
  return true;
}

std::int64_t to_quarter_hours(std::int64_t ns) {
  return (ns + (ns < 0 ? -1 : 1) * kQuarterHour / 2) / kQuarterHour * kQuarterHour;
}

// Whether two timestamps can be the same instant in different time zones.
bool agree(const Stamp& a, const Stamp& b) {
  const std::int64_t apart = a.ns % kWholeDay - b.ns % kWholeDay;
  return std::abs(apart - to_quarter_hours(apart)) <= kWrapperLag;
}

std::int64_t new_year(std::int64_t year) {
  // The year is clamped, because up to 140 years are added and nanoseconds overflow in 2262.
  return days_from_1970(std::clamp<std::int64_t>(year, 1900, 2110), 1, 1) * kWholeDay;
}

}  // namespace

std::optional<Moment> LineTimes::at(std::string_view line, const Wrapping& wrapping,
                                    std::size_t message_at) {
  constexpr std::size_t kReach = 160, kJustBehind = 12;
  const std::string_view text = line.substr(wrapping.own);
  const std::size_t reach =
      message_at == 0 ? kReach : message_at - std::min(message_at, wrapping.own);
  std::string_view front = wrapping.stamp;
  const auto outer = take_stamp(front);
  if (!outer) {
    const auto own = own_stamp(text, reach);
    return own ? moment_of(own->stamp) : std::nullopt;
  }
  const bool may_have_own = text.size() > 2 && (text[0] == '{' || wrapping.is_sure ||
                                                may_have_clock(text.substr(0, kReach)));
  const auto own = may_have_own ? own_stamp(text, reach) : std::nullopt;
  // A date within the message is not the program's stamp.
  const bool is_own = own && own->stamp.has_date &&
                      (own->begin <= kJustBehind || agree(own->stamp, *outer) ||
                       (wrapping.is_sure && is_heading(text.substr(0, own->begin))));
  return of_wrapped(*outer, is_own ? std::optional(own->stamp) : std::nullopt);
}

std::optional<Moment> LineTimes::of_wrapped(const Stamp& outer, std::optional<Stamp> own) {
  if (!is_in_range(outer.ns)) return own ? moment_of(*own) : std::nullopt;
  if (own && !own->has_year && outer.has_year) {
    // Take the year from the wrapper. A timestamp without a year is counted as in a leap year.
    const std::int64_t year = year_near(own->ns, outer.ns);
    const bool is_leap = new_year(year + 1) - new_year(year) > kCommonYear;
    own->ns += new_year(year) - (own->ns >= kLeapDay + kWholeDay && !is_leap ? kWholeDay : 0);
    own->has_year = true;
  }
  const auto of_wrapper = own && !paired_outer_ ? moment_of(outer) : std::nullopt;
  if (const auto moment = own ? moment_of(*own) : std::nullopt) {
    if (of_wrapper) correction_ = {*of_wrapper, *moment};
    paired_outer_ = outer;
    paired_own_ = *moment;
    return moment;
  }
  if (!paired_outer_ || paired_outer_->has_year != outer.has_year ||
      paired_outer_->has_date != outer.has_date)
    return moment_of(outer);
  // The program's clock may be in another zone than the wrapper's.
  const std::int64_t since = outer.ns - paired_outer_->ns;
  if (std::abs(since) <= kWrapperLag) return std::nullopt;
  const bool is_new_year = !outer.has_year && since < -kCommonYear / 2;
  const std::int64_t ns = paired_own_.ns + since + (is_new_year ? kCommonYear + kWholeDay : 0);
  return is_in_range(ns) ? std::optional(Moment{ns, paired_own_.dating}) : std::nullopt;
}

std::optional<Moment> LineTimes::moment_of(const Stamp& stamp) {
  const Dating dating = stamp.has_year   ? Dating::dated
                        : stamp.has_date ? Dating::yearless
                                         : Dating::clock;
  if (!is_in_range(stamp.ns)) return std::nullopt;
  if (dating == Dating::yearless && stamp.ns / kWholeDay == kLeapDay / kWholeDay)
    has_leap_day_ = true;
  const auto ns = clocks_.at(static_cast<std::size_t>(dating)).at(stamp);
  if (!ns || !is_in_range(*ns)) return std::nullopt;
  return Moment{*ns, dating};
}

std::optional<std::int64_t> LineTimes::since_1970() const {
  return clocks_.back().since_1970();
}

std::int64_t LineTimes::in_year(std::int64_t yearless_ns, std::int64_t year) const {
  if (has_leap_day_) return new_year(year) + yearless_ns;
  const std::int64_t years = yearless_ns / kCommonYear - (yearless_ns < 0 ? 1 : 0);
  const std::int64_t within = yearless_ns - years * kCommonYear;
  const std::int64_t begin = new_year(year + years);
  const bool is_leap = new_year(year + years + 1) - begin > kCommonYear;
  return begin + within + (is_leap && within >= kLeapDay ? kWholeDay : 0);
}

std::int64_t LineTimes::year_near(std::int64_t yearless_ns, std::int64_t dated_ns) {
  constexpr std::int64_t kMeanYear = kCommonYear + kWholeDay / 4;
  const std::int64_t apart = dated_ns - yearless_ns + kMeanYear / 2;
  return 1970 + apart / kMeanYear - (apart < 0 ? 1 : 0);
}

}  // namespace flatline::trace
