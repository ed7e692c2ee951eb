// Finds a log line's timestamp, also in the special formats of glog, HAProxy, Erlang and Go.

#include "trace/time/log_stamps.hpp"

#include <algorithm>
#include <string>

#include "trace/text/predicates.hpp"

namespace flatline::trace {
namespace {

constexpr std::int64_t kStampSecond = 1'000'000'000;

std::int64_t number_of(std::string_view digits) {
  std::int64_t out = 0;
  for (const char c : digits) out = out * 10 + (c - '0');
  return out;
}

// Adds the date that glog writes before the time of day, behind the level's letter: "I1104 ".
void add_date_of_glog(std::string_view line, StampAt& found) {
  const std::size_t begin = line.substr(0, found.begin).find_last_of("IWEFD");
  if (begin == std::string_view::npos || line[found.begin - 1] != ' ') return;
  const std::string_view day = line.substr(begin + 1, found.begin - begin - 2);
  if (!all_digits(day) || (day.size() != 4 && day.size() != 6)) return;
  const std::string_view month = day.substr(day.size() - 4);
  static constexpr std::string_view kMonths = "JanFebMarAprMayJunJulAugSepOctNovDec";
  const std::int64_t place = number_of(month.substr(0, 2));
  if (place < 1 || place > 12) return;
  const std::string whole =
      (day.size() == 6 ? "20" + std::string(day.substr(0, 2)) + "-" +
                             std::string(month.substr(0, 2)) + "-" + std::string(month.substr(2))
                       : std::string(kMonths.substr(static_cast<std::size_t>(place - 1) * 3, 3)) +
                             " " + std::string(month.substr(2))) +
      " " + std::string(line.substr(found.begin, found.end - found.begin));
  std::string_view text = whole;
  if (const auto stamp = take_stamp(text)) found = {*stamp, begin, found.end};
}

// "[WARNING] 307/170837 (8) :"
std::optional<StampAt> day_of_year(std::string_view line, std::size_t from) {
  constexpr std::int64_t kDaySeconds = 86'400, kEndOfFebruary = 59;
  const std::size_t slash = line.find('/', from);
  if (slash == std::string_view::npos || slash < from + 5 || line.size() < slash + 8)
    return std::nullopt;
  const std::string_view day = line.substr(slash - 3, 3), clock = line.substr(slash + 1, 6);
  if (line.substr(slash - 5, 2) != "] " || !all_digits(day) || !all_digits(clock) ||
      line[slash + 7] != ' ')
    return std::nullopt;
  const std::int64_t days = number_of(day), hours = number_of(clock.substr(0, 2)),
                     minutes = number_of(clock.substr(2, 2)), seconds = number_of(clock.substr(4));
  if (days > 365 || hours > 23 || minutes > 59 || seconds > 60) return std::nullopt;
  StampAt out{{}, slash - 3, slash + 7};
  // Dates without a year count as in a leap year. StampClock removes the extra day again.
  const std::int64_t of_leap_year = days + (days >= kEndOfFebruary ? 1 : 0);
  out.stamp.ns =
      (of_leap_year * kDaySeconds + hours * 3600 + minutes * 60 + seconds) * kStampSecond;
  out.stamp.has_date = true;
  out.stamp.step_ns = kStampSecond;
  return out;
}

// "4-Nov-2026::17:08:37"
std::optional<StampAt> with_two_colons(std::string_view line, std::size_t from) {
  const std::size_t colons = line.find("::", from);
  if (colons == std::string_view::npos || colons < from + 10) return std::nullopt;
  const std::size_t begin = line.find_last_of(' ', colons) + 1;
  if (begin < from || colons - begin > 11) return std::nullopt;
  const std::string whole = std::string(line.substr(begin, colons - begin)) + " " +
                            std::string(line.substr(colons + 2, 12));
  std::string_view text = whole;
  const auto stamp = take_stamp(text);
  if (!stamp) return std::nullopt;
  return StampAt{*stamp, begin, begin + 1 + whole.size() - text.size()};
}

// "raft2026/11/04 17:08:37": Go's logger puts no blank behind its prefix.
std::optional<StampAt> behind_prefix_of_go(std::string_view line, std::size_t from) {
  constexpr std::size_t kYear = 4;
  const std::size_t slash = line.find('/', from);
  if (slash == std::string_view::npos || slash <= from + kYear ||
      !all_digits(line.substr(slash - kYear, kYear)) || is_digit(line[slash - kYear - 1]))
    return std::nullopt;
  std::string_view rest = line.substr(slash - kYear);
  const auto stamp = take_stamp(rest);
  if (!stamp || !stamp->has_year) return std::nullopt;
  return StampAt{*stamp, slash - kYear, line.size() - rest.size()};
}

}  // namespace

void add_date_beside(std::string_view line, StampAt& found) {
  constexpr std::string_view kOfDate = "0123456789-/.", kBetweenFields = ",;|\t \"";
  constexpr std::size_t kShortestDate = 6, kNone = std::string_view::npos;
  if (found.stamp.has_date) return;
  std::string_view clock = line.substr(found.begin, found.end - found.begin);
  // In "17:08:37,2026-11-04", the digits behind the comma are no fraction.
  if (found.end < line.size() && kOfDate.contains(line[found.end]))
    clock = clock.substr(0, clock.find(','));
  const auto takes = [&](std::size_t begin, std::size_t end) {
    if (end < begin + kShortestDate) return false;
    const std::string_view date = line.substr(begin, end - begin);
    if (all_digits(date)) return false;
    const std::string whole = std::string(date) + " " + std::string(clock);
    std::string_view text = whole;
    const auto stamp = take_stamp(text);
    if (!stamp || !stamp->has_year || !text.empty()) return false;
    found = {*stamp, std::min(begin, found.begin), std::max(end, found.end)};
    return true;
  };
  const std::size_t before = line.substr(0, found.begin).find_last_not_of(kBetweenFields) + 1;
  if (takes(line.substr(0, before).find_last_not_of(kOfDate) + 1, before)) return;
  const std::size_t behind = line.find_first_not_of(kBetweenFields, found.begin + clock.size());
  if (behind != kNone)
    takes(behind, std::min(line.find_first_not_of(kOfDate, behind), line.size()));
}

std::optional<StampAt> find_log_stamp(std::string_view line, std::size_t from, std::size_t reach) {
  auto found = find_stamp(line, from, reach);
  if (found) add_date_beside(line, *found);
  if (found && found->stamp.has_date) return found;
  if (found && found->begin >= from + 6) {
    add_date_of_glog(line, *found);
    if (found->stamp.has_date) return found;
  }
  const std::string_view front = line.substr(0, std::min(line.size(), reach));
  if (auto other = with_two_colons(front, from)) return other;
  if (auto other = behind_prefix_of_go(front, from)) return other;
  if (auto other = day_of_year(front, from)) return other;
  return found;
}

}  // namespace flatline::trace
