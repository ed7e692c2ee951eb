// Reads one time stamp in any usual spelling.

#include <algorithm>
#include <array>
#include <utility>

#include "trace/time/decimal.hpp"
#include "trace/time/month_names.hpp"
#include "trace/time/stamps.hpp"

namespace flatline::trace {
namespace {

constexpr std::int64_t kSecondNs = 1'000'000'000, kHourNs = 3600 * kSecondNs;
constexpr std::int64_t kFirstYear = 1970, kLastYear = 2199;

// Zones that people write by name, in hours east of UTC.
constexpr std::array<std::pair<std::string_view, int>, 20> kZoneNames{
    {{"UTC", 0},  {"GMT", 0},  {"WET", 0},  {"WEST", 1}, {"BST", 1},  {"CET", 1},  {"CEST", 2},
     {"EET", 2},  {"EEST", 3}, {"MSK", 3},  {"JST", 9},  {"KST", 9},  {"EST", -5}, {"EDT", -4},
     {"CST", -6}, {"CDT", -5}, {"MST", -7}, {"MDT", -6}, {"PST", -8}, {"PDT", -7}}};

struct Day {
  std::int64_t year = 0, month = 0, day = 0;  // 0: no year
  bool swaps = false;                         // day and month could be either way
  Stamp::Order order = Stamp::Order::none;
};

struct Clock {
  std::int64_t ns = 0, step_ns = 0, cycle_ns = 24 * kHourNs;
};

// A cursor that parses a timestamp from the front of a text.
class StampReader {
 public:
  explicit StampReader(std::string_view text) : text_(text) {}

  std::optional<Stamp> read();
  [[nodiscard]] std::string_view rest() const { return text_; }

 private:
  [[nodiscard]] char front() const { return text_.empty() ? '\0' : text_.front(); }
  [[nodiscard]] std::size_t digits() const;
  [[nodiscard]] bool at_end_of_word() const {
    return !is_letter_byte(front()) && !is_digit(front());
  }
  void skip(std::size_t count) { text_.remove_prefix(std::min(count, text_.size())); }
  bool take(char c);
  bool take_blanks();
  std::string_view take_word();
  std::int64_t take_digits(std::size_t count);
  std::optional<std::int64_t> take_fraction(std::int64_t unit_ns, std::int64_t& step_ns);

  std::optional<Stamp> read_epoch();
  std::optional<Day> read_day(bool& named);
  std::optional<Day> read_day_behind_weekday();
  std::optional<Day> read_day_of_numbers();
  std::optional<Day> read_day_behind_month(std::int64_t month);
  std::optional<Clock> read_clock(bool behind_day);
  bool take_afternoon(Clock& clock);
  std::optional<std::int64_t> take_zone();

  std::string_view text_;
};

std::size_t StampReader::digits() const {
  std::size_t count = 0;
  while (count < text_.size() && is_digit(text_[count])) ++count;
  return count;
}

bool StampReader::take(char c) {
  if (front() != c || text_.empty()) return false;
  skip(1);
  return true;
}

bool StampReader::take_blanks() {
  const std::size_t before = text_.size();
  while (front() == ' ' || front() == '\t') skip(1);
  return text_.size() < before;
}

std::string_view StampReader::take_word() {
  std::size_t length = 0;
  while (length < text_.size() && is_letter_byte(text_[length])) ++length;
  const std::string_view word = text_.substr(0, length);
  skip(length);
  return word;
}

// REQUIRES: at least `count` digits follow.
std::int64_t StampReader::take_digits(std::size_t count) {
  std::int64_t value = 0;
  for (std::size_t i = 0; i < count; ++i) value = value * 10 + (text_[i] - '0');
  skip(count);
  return value;
}

// The fraction of a number whose unit is `unit_ns`, in ns; 0 if there is none. Digits finer than a
// nanosecond are dropped.
std::optional<std::int64_t> StampReader::take_fraction(std::int64_t unit_ns,
                                                       std::int64_t& step_ns) {
  step_ns = unit_ns;
  if ((front() != '.' && front() != ',') || text_.size() < 2 || !is_digit(text_[1])) return 0;
  // In "09:00:00,192.0.2.1" the comma ends a field.
  const std::size_t behind = std::min(text_.find_first_not_of("0123456789", 1), text_.size());
  if (front() == ',' && behind + 1 < text_.size() && text_[behind] == '.' &&
      is_digit(text_[behind + 1]))
    return 0;
  skip(1);
  std::int64_t value = 0;
  for (; is_digit(front()); skip(1)) {
    if (step_ns < 10) continue;
    step_ns /= 10;
    value += (front() - '0') * step_ns;
  }
  return value;
}

std::optional<Stamp> StampReader::read_epoch() {
  std::int64_t unit = 0;
  switch (digits()) {
    case 10:
      unit = kSecondNs;
      break;
    case 13:
      unit = 1'000'000;
      break;
    case 16:
      unit = 1000;
      break;
    case 19:
      unit = 1;
      break;
    default:
      return std::nullopt;
  }
  const char first = front();
  if (first < '1' || first > '6') return std::nullopt;  // 2001 to 2191
  Stamp stamp;
  stamp.has_date = stamp.has_year = stamp.has_zone = true;
  stamp.ns = take_digits(digits()) * unit;
  stamp.ns += take_fraction(unit, stamp.step_ns).value_or(0);
  if (!at_end_of_word()) return std::nullopt;
  return stamp;
}

bool is_day(const Day& day) {
  static constexpr std::array<int, 12> kDays{31, 29, 31, 30, 31, 30, 31, 31, 30, 31, 30, 31};
  return day.month >= 1 && day.month <= 12 && day.day >= 1 &&
         day.day <= kDays[static_cast<std::size_t>(day.month - 1)] &&
         (day.year == 0 || (day.year >= kFirstYear && day.year <= kLastYear));
}

// Decides which of three numbers is the day, the month and the year. If a year of two digits could
// be at either end, the later year wins, because logs are recent.
std::optional<Day> day_of(std::int64_t a, std::int64_t b, std::int64_t c, bool short_year,
                          bool by_points) {
  if (short_year) {
    const Day year_first{2000 + a, b, c};
    if (a > c && a > 12 && is_day(year_first) && !by_points) return year_first;
    c += 2000;
  }
  Day month_first{c, a, b}, day_first{c, b, a};
  if (by_points) return is_day(day_first) ? std::optional(day_first) : std::nullopt;
  month_first.order = Stamp::Order::month_first;
  day_first.order = Stamp::Order::day_first;
  if (!is_day(month_first)) return is_day(day_first) ? std::optional(day_first) : std::nullopt;
  if (!is_day(day_first)) return month_first;
  month_first.order = Stamp::Order::none;
  month_first.swaps = a != b;
  return month_first;
}

std::optional<Day> StampReader::read_day_of_numbers() {
  const std::size_t length = digits();
  if (length == 8) {
    Day day{take_digits(4), 0, 0};
    day.month = take_digits(2);
    day.day = take_digits(2);
    return day;
  }
  if (length != 4 && length != 2 && length != 1) return std::nullopt;
  const std::int64_t first = take_digits(length);
  if (text_.starts_with(". ")) skip(1);
  const char mark = front();
  if (mark == ' ' && length <= 2) {  // "1 Dec 2026", "1. Dez. 2026"
    take_blanks();
    if (text_.starts_with("de ")) skip(3);  // "1 de diciembre de 2026"
    const auto month = month_of(take_word());
    take('.');
    if (!month) return std::nullopt;
    Day day{0, *month, first};
    const StampReader before = *this;
    if (text_.starts_with(" de ")) skip(3);
    if (take_blanks() && digits() == 4) {
      day.year = take_digits(4);
    } else {
      *this = before;
    }
    return day;
  }
  if (mark != '-' && mark != '/' && mark != '.') return std::nullopt;
  skip(1);
  std::optional<std::int64_t> named;
  if (is_letter_byte(front())) {
    named = month_of(take_word());
    if (!named) return std::nullopt;
  }
  const std::size_t middle = digits();
  if (!named && middle != 1 && middle != 2) return std::nullopt;
  const std::int64_t second = named ? *named : take_digits(middle);
  if (!take(mark)) return std::nullopt;
  const std::size_t last = digits();
  if (length == 4) {
    if (last != 1 && last != 2) return std::nullopt;
    return Day{first, second, take_digits(last)};
  }
  if (last != 4 && last != 2) return std::nullopt;
  const std::int64_t third = take_digits(last);
  if (named) return Day{last == 2 ? third + 2000 : third, second, first};
  return day_of(first, second, third, last == 2, mark == '.');
}

// "Dec  1", "Dec 1, 2026", "Dec 01 2026"
std::optional<Day> StampReader::read_day_behind_month(std::int64_t month) {
  take('.');
  take_blanks();
  const std::size_t length = digits();
  if (length != 1 && length != 2) return std::nullopt;
  Day day{0, month, take_digits(length)};
  const StampReader before = *this;
  take(',');
  if (take_blanks() && digits() == 4) {
    const std::int64_t year = take_digits(4);
    if (at_end_of_word()) {
      day.year = year;
      return day;
    }
  }
  *this = before;
  return day;
}

std::optional<Day> StampReader::read_day_behind_weekday() {
  if (text_.starts_with("-feira")) skip(6);
  take('.');
  take(',');
  if (!take_blanks()) return std::nullopt;
  if (is_digit(front())) return read_day_of_numbers();
  const auto month = month_of(take_word());
  return month ? read_day_behind_month(*month) : std::nullopt;
}

// "mar" is Tuesday in many languages, so a word is a month only if no whole date follows it.
std::optional<Day> StampReader::read_day(bool& named) {
  named = false;
  if (is_digit(front())) return read_day_of_numbers();
  if (!is_letter_byte(front())) return std::nullopt;
  const std::string_view word = take_word();
  const StampReader behind_word = *this;
  const auto day = word.size() <= 12 ? read_day_behind_weekday() : std::nullopt;
  named = day.has_value();
  if (day) return day;
  *this = behind_word;
  const auto month = month_of(word);
  return month ? read_day_behind_month(*month) : std::nullopt;
}

// "11:54:40 PM"
bool StampReader::take_afternoon(Clock& clock) {
  const StampReader before = *this;
  // Some programs write a narrow no-break space there.
  if (text_.starts_with("\xe2\x80\xaf")) skip(3);
  take_blanks();
  const char half = static_cast<char>(front() | 0x20);
  if (half == 'a' || half == 'p') {
    skip(1);
    take('.');
    if (front() == 'm' || front() == 'M') {
      skip(1);
      take('.');
      const std::int64_t hour = clock.ns / kHourNs;
      if (at_end_of_word() && hour >= 1 && hour <= 12) {
        clock.ns += (hour % 12 + (half == 'p' ? 12 : 0) - hour) * kHourNs;
        return true;
      }
    }
  }
  *this = before;
  return false;
}

std::optional<Clock> StampReader::read_clock(bool behind_day) {
  const std::size_t length = digits();
  Clock clock;
  if (behind_day && (length == 6 || length == 4)) {  // 235440
    const std::int64_t hour = take_digits(2), minute = take_digits(2);
    const std::int64_t second = length == 6 ? take_digits(2) : 0;
    if (hour > 23 || minute > 59 || second > 60) return std::nullopt;
    clock.ns = (hour * 3600 + minute * 60 + second) * kSecondNs;
    clock.ns += take_fraction(length == 6 ? kSecondNs : 60 * kSecondNs, clock.step_ns).value_or(0);
    return clock;
  }
  if (length != 1 && length != 2) return std::nullopt;
  const std::int64_t first = take_digits(length);
  const char mark = front();
  if (mark != ':' && (mark != '.' || !behind_day)) return std::nullopt;
  skip(1);
  if (digits() != 2) return std::nullopt;
  const std::int64_t second = take_digits(2);
  if (first > 59 || second > 59) return std::nullopt;
  if (!(front() == mark && text_.size() > 2 && is_digit(text_[1]) && is_digit(text_[2]) &&
        (text_.size() == 3 || !is_digit(text_[3])))) {
    // "54:40.0", as spreadsheets show minutes and seconds; "23:54" without seconds.
    if (mark == ':' && (front() == '.' || front() == ',') && !behind_day) {
      clock.cycle_ns = kHourNs;
      clock.ns = (first * 60 + second) * kSecondNs;
      clock.ns += take_fraction(kSecondNs, clock.step_ns).value_or(0);
      if (clock.step_ns < kSecondNs) return clock;
      return std::nullopt;
    }
    if (first > 23) return std::nullopt;
    clock.ns = (first * 60 + second) * 60 * kSecondNs;
    clock.step_ns = 60 * kSecondNs;
    take_afternoon(clock);
    return clock;
  }
  skip(1);
  const std::int64_t third = take_digits(2);
  if (first > 23 || third > 60) return std::nullopt;
  clock.ns = (first * 3600 + second * 60 + third) * kSecondNs;
  // "23:54:40:004", but not "23:54:40: text"
  if (front() == ':' && text_.size() > 1 && (is_digit(text_[1]) || is_letter_byte(text_[1]))) {
    const StampReader before = *this;
    skip(1);
    if (digits() == 3) {
      clock.step_ns = 1'000'000;
      clock.ns += take_digits(3) * clock.step_ns;
      return clock;
    }
    *this = before;
    return std::nullopt;  // a MAC address
  }
  clock.ns += take_fraction(kSecondNs, clock.step_ns).value_or(0);
  take_afternoon(clock);
  return clock;
}

// In seconds east of UTC.
std::optional<std::int64_t> StampReader::take_zone() {
  const StampReader before = *this;
  if (front() == 'Z' || front() == 'z') {
    skip(1);
    if (at_end_of_word()) return 0;
    *this = before;
    return std::nullopt;
  }
  const bool apart = take_blanks();
  if (front() == '+' || front() == '-') {
    const std::int64_t sign = front() == '-' ? -1 : 1;
    skip(1);
    const std::size_t length = digits();
    if (length == 4 || (length == 2 && !apart) ||
        (length == 2 && text_.size() > 4 && text_[2] == ':')) {
      const std::int64_t hours = take_digits(2);
      const bool colon = length == 2 && front() == ':' && text_.size() > 2 && is_digit(text_[1]) &&
                         is_digit(text_[2]);
      if (colon) skip(1);
      const std::int64_t minutes = length == 4 || colon ? take_digits(2) : 0;
      if (hours <= 14 && minutes <= 59 && at_end_of_word()) {
        take_zone();  // Go writes "+0000 UTC"
        return sign * (hours * 3600 + minutes * 60);
      }
    }
  } else if (front() >= 'A' && front() <= 'Z') {
    const std::string_view word = take_word();
    for (const auto& [name, hours] : kZoneNames) {
      if (name == word && at_end_of_word()) {
        // "UTC+01:00"
        const bool counts = hours == 0 && (front() == '+' || front() == '-');
        return counts ? take_zone() : std::int64_t{hours} * 3600;
      }
    }
  }
  *this = before;
  return std::nullopt;
}

std::optional<Stamp> StampReader::read() {
  if (auto epoch = read_epoch()) return epoch;
  const StampReader before = *this;
  bool named = false;
  auto day = read_day(named);
  if (day) {
    const bool apart =
        take('T') || take('t') || take('_') || take('-') || take(':') || (take(','), take_blanks());
    if (apart && take('@')) take_blanks();
    if (!apart || !is_digit(front())) day.reset();
  }
  if (!day) *this = before;
  const auto clock = read_clock(day.has_value());
  if (!clock) return std::nullopt;
  Stamp stamp;
  stamp.step_ns = clock->step_ns;
  const auto zone = take_zone();
  if (day && day->year == 0 && named) {  // "Tue Dec  1 23:54:40 2026"
    const StampReader behind = *this;
    if (take_blanks() && digits() == 4) day->year = take_digits(4);
    if (day->year == 0 || !at_end_of_word()) {
      day->year = 0;
      *this = behind;
    }
  }
  if (!at_end_of_word()) return std::nullopt;
  if (!day) {
    stamp.ns = clock->ns;
    stamp.cycle_ns = clock->cycle_ns;
    return stamp;
  }
  if (!is_day(*day)) return std::nullopt;
  constexpr std::int64_t kLeapYear = 1972;
  const std::int64_t east = zone.value_or(0) * kSecondNs;
  const auto since = [&](std::int64_t month, std::int64_t of_month) {
    const std::int64_t year = day->year == 0 ? kLeapYear : day->year;
    const std::int64_t days = days_from_1970(year, month, of_month) -
                              (day->year == 0 ? days_from_1970(kLeapYear, 1, 1) : 0);
    return days * 24 * kHourNs + clock->ns - east;
  };
  stamp.has_date = true;
  stamp.has_year = day->year != 0;
  stamp.has_zone = zone.has_value();
  stamp.order = day->order;
  stamp.ns = since(day->month, day->day);
  if (day->swaps) stamp.day_first_ns = since(day->day, day->month);
  return stamp;
}

}  // namespace

std::optional<Stamp> take_stamp(std::string_view& text) {
  if (const auto since_start = take_since_start(text)) return since_start;
  if (const auto of_kafka = take_time_of_kafka(text)) return of_kafka;
  const char open = text.empty() ? '\0' : text.front();
  const char close = open == '[' ? ']' : open == '(' ? ')' : open == '"' ? '"' : '\0';
  StampReader reader(close == '\0' ? text : text.substr(1));
  std::optional<Stamp> stamp = reader.read();
  if (!stamp) return std::nullopt;
  std::string_view rest = reader.rest();
  if (close != '\0') {
    if (!rest.starts_with(close)) return std::nullopt;
    rest.remove_prefix(1);
  }
  text = rest;
  return stamp;
}

std::optional<StampAt> find_stamp(std::string_view line, std::size_t from, std::size_t reach) {
  const std::size_t end = std::min(line.size(), reach);
  for (std::size_t at = from; at < end; ++at) {
    const char before = at == 0 ? ' ' : line[at - 1];
    if (is_letter_byte(before) || is_digit(before) || before == '.' || before == ':' ||
        before == '-')
      continue;
    const char c = line[at];
    if (!is_digit(c) && !is_letter_byte(c) && c != '[' && c != '(') continue;
    std::string_view rest = line.substr(at);
    const auto stamp = take_stamp(rest);
    // Within a line, a number of ten digits may be anything, so it is no epoch time.
    if (!stamp || (is_digit(c) && at > 0 && stamp->has_zone &&
                   line.substr(at, 10).find_first_not_of("0123456789") == std::string_view::npos))
      continue;
    if (stamp->cycle_ns > 0 && (stamp->step_ns > kSecondNs || stamp->cycle_ns == kHourNs)) continue;
    return StampAt{*stamp, at, line.size() - rest.size()};
  }
  return std::nullopt;
}

}  // namespace flatline::trace
