// Durations as people write them, and as the program does.

#include <algorithm>
#include <array>
#include <cmath>
#include <vector>

#include "base/text.hpp"
#include "base/typed_number.hpp"
#include "base/words.hpp"

namespace flatline {
namespace {

struct TypedUnit {
  std::string_view name;
  std::int64_t ns;
};

constexpr std::int64_t kMicro = 1'000, kMilli = 1'000'000, kSecond = 1'000'000'000;
constexpr std::int64_t kMinute = 60 * kSecond, kHour = 60 * kMinute, kDay = 24 * kHour;

// The units for output, largest first.
constexpr std::array<TypedUnit, 7> kWritten{{{"d", kDay},
                                             {"h", kHour},
                                             {"m", kMinute},
                                             {"s", kSecond},
                                             {"ms", kMilli},
                                             {"us", kMicro},
                                             {"ns", 1}}};

// The units for input. A full name may end in a plural "s".
constexpr std::array kNames{TypedUnit{"year", 365 * kDay},
                            TypedUnit{"yr", 365 * kDay},
                            TypedUnit{"y", 365 * kDay},
                            TypedUnit{"month", 30 * kDay},
                            TypedUnit{"mo", 30 * kDay},
                            TypedUnit{"week", 7 * kDay},
                            TypedUnit{"wk", 7 * kDay},
                            TypedUnit{"w", 7 * kDay},
                            TypedUnit{"day", kDay},
                            TypedUnit{"d", kDay},
                            TypedUnit{"hour", kHour},
                            TypedUnit{"hr", kHour},
                            TypedUnit{"h", kHour},
                            TypedUnit{"minute", kMinute},
                            TypedUnit{"min", kMinute},
                            TypedUnit{"m", kMinute},
                            TypedUnit{"second", kSecond},
                            TypedUnit{"sec", kSecond},
                            TypedUnit{"s", kSecond},
                            TypedUnit{"millisecond", kMilli},
                            TypedUnit{"milli", kMilli},
                            TypedUnit{"msec", kMilli},
                            TypedUnit{"ms", kMilli},
                            TypedUnit{"microsecond", kMicro},
                            TypedUnit{"micro", kMicro},
                            TypedUnit{"usec", kMicro},
                            TypedUnit{"us", kMicro},
                            TypedUnit{"\xc2\xb5s", kMicro},
                            TypedUnit{"\xce\xbcs", kMicro},
                            TypedUnit{"nanosecond", 1},
                            TypedUnit{"nano", 1},
                            TypedUnit{"nsec", 1},
                            TypedUnit{"ns", 1}};

constexpr const char* kExpected =
    "a duration with a unit (ns us ms s m h d), such as \"250ms\" or \"1m30s\"";

Problem bad_duration(std::string_view text, const std::string& why,
                     std::string expected = kExpected) {
  return {{}, 0, {}, "\"" + std::string(text) + "\" " + why, std::move(expected), {}};
}

void skip_blanks(std::string_view& rest) {
  for (std::size_t blank = blank_length(rest); blank > 0; blank = blank_length(rest))
    rest.remove_prefix(blank);
}

bool begins_number(std::string_view rest) {
  const auto is_digit = [&](std::size_t at) {
    return at < rest.size() && rest[at] >= '0' && rest[at] <= '9';
  };
  return is_digit(0) || (rest.starts_with('.') && is_digit(1));
}

// Removes the unit from the front of `rest`, up to the next blank or number. Drops the point of an
// abbreviation such as "sec.".
std::string_view take_unit(std::string_view& rest) {
  std::size_t end = 0;
  while (end < rest.size() && blank_length(rest.substr(end)) == 0 &&
         !begins_number(rest.substr(end)))
    ++end;
  std::string_view word = rest.substr(0, end);
  rest.remove_prefix(end);
  if (word.ends_with('.') || (word.ends_with(',') && !rest.empty())) word.remove_suffix(1);
  return word;
}

// Skips the blanks and the "and" between two parts: "1 hour and 30 minutes".
void skip_between(std::string_view& rest) {
  constexpr std::string_view kAnd = "and";
  skip_blanks(rest);
  if (!rest.starts_with(kAnd)) return;
  std::string_view next = rest.substr(kAnd.size());
  skip_blanks(next);
  if (begins_number(next)) rest = next;
}

Problem two_readings(std::string_view text) {
  std::string whole(text), decimal(text);
  const std::size_t comma = text.find(',');
  decimal[comma] = '.';
  whole.erase(comma, 1);
  return bad_duration(text, "has two readings", "\"" + whole + "\" or \"" + decimal + "\"");
}

Problem without_unit(std::string_view text, std::string_view number) {
  const std::string digits(number);
  if (digits.size() != text.size()) return bad_duration(text, "has no unit behind " + digits);
  return bad_duration(text, "has no unit",
                      "one behind it, such as \"" + digits + "s\" or \"" + digits + "ms\"");
}

Problem unknown_unit(std::string_view text, std::string_view number, std::string_view word) {
  const std::string digits(number);
  if (word == "M")
    return bad_duration(text, "may mean minutes or months",
                        "\"" + digits + "min\" or \"" + digits + "mo\"");
  Problem problem = bad_duration(text, "has the unknown unit \"" + std::string(word) + "\"");
  std::vector<std::string> names;
  for (const TypedUnit& unit : kNames) {
    if (unit.name.size() > 3) names.push_back(std::string(unit.name) + "s");
  }
  if (word.size() > 2) problem.suggestion = nearest_name(lower_case(word), names);
  return problem;
}

// Reads "00:01:30" as "00h01m30s". Two numbers alone are refused: they may be minutes and seconds,
// or hours and minutes.
Result<Duration> parse_clock(std::string_view text) {
  std::vector<std::string> parts(1);
  for (const char c : text) {
    if (c == ':') parts.emplace_back();
    if (c != ':') parts.back() += c;
  }
  const auto is_whole = [](const std::string& part) {
    return !part.empty() && part.find_first_not_of("0123456789") == std::string::npos;
  };
  const auto is_sixtieth = [&](const std::string& part) {
    return part.size() >= 2 && is_whole(part.substr(0, 2)) && part[0] < '6' &&
           (part.size() == 2 || part[2] == '.' || part[2] == ',');
  };
  if (parts.size() == 2 && is_whole(parts[0]) && is_sixtieth(parts[1]) && parts[1].size() == 2)
    return bad_duration(
        text, "may be minutes or hours",
        "\"" + parts[0] + "m" + parts[1] + "s\" or \"" + parts[0] + "h" + parts[1] + "m\"");
  if (parts.size() != 3 || !is_whole(parts[0]) || !is_sixtieth(parts[1]) || parts[1].size() != 2 ||
      !is_sixtieth(parts[2]))
    return bad_duration(text, "is not a duration");
  return parse_duration(parts[0] + "h" + parts[1] + "m" + parts[2] + "s");
}

// "PT1M30S" of ISO 8601 as "1m30s". M is a month before the T, and a minute after it.
std::optional<std::string> without_iso(std::string_view text) {
  constexpr std::string_view kDates = "ymwd", kTimes = "hms", kNumbers = "0123456789.,";
  if (text.size() < 3 || small_letter(text.front()) != 'p') return std::nullopt;
  std::string out;
  bool has_times = false;
  for (char c : text.substr(1)) {
    c = small_letter(c);
    if (c == 't' && !has_times) {
      has_times = true;
      continue;
    }
    if (kNumbers.find(c) == std::string_view::npos &&
        (has_times ? kTimes : kDates).find(c) == std::string_view::npos)
      return std::nullopt;
    out += c;
    if (c == 'm' && !has_times) out += 'o';
  }
  return out;
}

// "10Hz" stands for its period, to the nearest nanosecond. Nothing if the text is no frequency.
std::optional<Result<Duration>> period_of(std::string_view text) {
  const TypedNumber number = typed_number(text);
  if (number.flaw != TypedNumber::Flaw::none) return std::nullopt;
  const std::string unit = lower_case(plain_blanks(text.substr(number.length)));
  if (unit != "hz" && unit != "khz") return std::nullopt;
  const __int128 whole = number.scale * (unit == "khz" ? kMilli : kSecond);
  if (number.units > whole || number.units * kLongestTime.ns < whole)
    return bad_duration(text, "has no period from 1ns to 36 years", "a frequency such as 10Hz");
  return Duration{static_cast<std::int64_t>((whole + number.units / 2) / number.units)};
}

// "30ms +- 10ms" may give the ends or the standard deviation, so the refusal spells out both.
std::optional<Problem> with_spread(std::string_view text) {
  for (const std::string_view sign : {"\u00b1", "+/-", "+-"}) {
    const std::size_t at = text.find(sign);
    if (at == std::string_view::npos || at != text.rfind(sign)) continue;
    std::string first = plain_blanks(text.substr(0, at));
    std::string second = plain_blanks(text.substr(at + sign.size()));
    // One unit may serve both numbers.
    if (parse_number(first)) first += second.substr(typed_number(second).length);
    if (parse_number(second)) second += first.substr(typed_number(first).length);
    const Result<Duration> middle = parse_duration(first), spread = parse_duration(second);
    const Result<double> share = parse_share(second);
    if (!middle || !(spread || (share && share.value() >= 0 && share.value() <= 1)))
      return bad_duration(text, "is not one time; where a time may vary, write it as 20ms..40ms");
    const Duration mean = middle.value();
    const Duration reach =
        spread ? spread.value()
               : Duration{std::llround(static_cast<double>(mean.ns) * share.value())};
    return bad_duration(text,
                        "is not one time; where a time may vary, write \"" +
                            format_duration(mean - std::min(mean, reach)) + ".." +
                            format_duration(mean + reach) + R"(" or {"normal": {"mean": ")" +
                            format_duration(mean) + R"(", "deviation": ")" +
                            format_duration(reach) + "\"}}",
                        "");
  }
  return std::nullopt;
}

// "10ms-30ms" and "10 to 30 ms" are ranges, which flatline writes with two dots.
std::optional<Problem> with_dash(std::string_view text) {
  for (const std::string_view sign : {"..", "-", "\u2013", "\u2014", "~", " to "}) {
    const std::size_t at = text.find(sign);
    if (at == std::string_view::npos || at != text.rfind(sign)) continue;
    std::string first = plain_blanks(text.substr(0, at));
    const std::string second = plain_blanks(text.substr(at + sign.size()));
    if (parse_number(first)) first += second.substr(typed_number(second).length);
    const Result<Duration> from = parse_duration(first), to = parse_duration(second);
    if (!from || !to) continue;
    const std::string range = format_duration(std::min(from.value(), to.value())) + ".." +
                              format_duration(std::max(from.value(), to.value()));
    return bad_duration(text,
                        "is not one time; an axis lists its times with commas, and only a delay or "
                        "the length of a fault may vary, as \"" +
                            range + "\"",
                        "");
  }
  return std::nullopt;
}

}  // namespace

std::optional<Duration> unit_named(std::string_view name) {
  if (name == "M") return std::nullopt;  // a minute or a month
  const std::string small = lower_case(name);
  for (const TypedUnit& unit : kNames) {
    // "mins", but not "ss".
    const bool is_plural = unit.name.size() > 1 && !unit.name.ends_with('s') &&
                           small.size() == unit.name.size() + 1 && small.ends_with('s');
    if (small == unit.name || (is_plural && small.starts_with(unit.name))) return Duration{unit.ns};
  }
  return std::nullopt;
}

Result<Duration> parse_duration(std::string_view text) {
  std::string_view rest = text;
  skip_blanks(rest);
  if (rest.empty()) return bad_duration(text, "is empty");
  if (rest.front() == '-' || rest.starts_with("\xe2\x88\x92"))
    return bad_duration(text, "is negative");
  if (rest.find(':') != std::string_view::npos) return parse_clock(plain_blanks(rest));
  if (const auto plain = without_iso(plain_blanks(rest))) {
    const auto time = parse_duration(*plain);
    return time ? time : bad_duration(text, "is not a duration");
  }
  if (auto period = period_of(rest)) return *std::move(period);
  if (auto problem = with_spread(text)) return *std::move(problem);
  if (auto problem = with_dash(text)) return *std::move(problem);
  std::int64_t previous = 0;
  __int128 total = 0;
  while (!rest.empty()) {
    const TypedNumber number = typed_number(rest);
    if (number.flaw == TypedNumber::Flaw::not_a_number)
      return bad_duration(text, "is not a duration");
    if (number.flaw == TypedNumber::Flaw::too_long)
      return bad_duration(text, "has too many digits");
    if (number.flaw == TypedNumber::Flaw::two_readings) return two_readings(text);
    const std::string_view digits = rest.substr(0, number.length);
    rest.remove_prefix(number.length);
    skip_blanks(rest);
    const std::string_view word = take_unit(rest);
    if (word.empty()) return without_unit(text, digits);
    // After hours, M can only mean minutes.
    const auto unit = unit_named(previous == kHour && word == "M" ? "min" : word);
    if (!unit) return unknown_unit(text, digits, word);
    if (previous != 0 && unit->ns >= previous)
      return bad_duration(text, "must name larger units first, each once");
    previous = unit->ns;
    skip_between(rest);
    if (number.units > number.scale * kLongestTime.ns)
      return bad_duration(text, "is longer than 36 years");
    const __int128 scaled = number.units * unit->ns;
    if (scaled % number.scale != 0)
      return bad_duration(text, "is not a whole number of nanoseconds");
    total += scaled / number.scale;
    if (total > kLongestTime.ns) return bad_duration(text, "is longer than 36 years");
  }
  return Duration{static_cast<std::int64_t>(total)};
}

std::string format_duration(Duration d) {
  if (d.ns == 0) return "0s";
  std::string out = d.ns < 0 ? "-" : "";
  // Negating in unsigned arithmetic keeps the most negative value well defined.
  std::uint64_t rest =
      d.ns < 0 ? 0 - static_cast<std::uint64_t>(d.ns) : static_cast<std::uint64_t>(d.ns);
  for (const TypedUnit& unit : kWritten) {
    const auto size = static_cast<std::uint64_t>(unit.ns);
    if (rest < size) continue;
    // From a second down one decimal number reads better than a compound: 1.25s, not 1s250ms.
    if (unit.ns <= kSecond) {
      std::string digits = std::to_string(rest / size);
      std::string fraction = std::to_string(size + rest % size).substr(1);
      while (!fraction.empty() && fraction.back() == '0') fraction.pop_back();
      if (unit.ns == 1) fraction.clear();
      if (!fraction.empty()) digits.append(".").append(fraction);
      return out.append(digits).append(unit.name);
    }
    out += std::to_string(rest / size) + std::string(unit.name);
    rest %= size;
    if (rest == 0) return out;
  }
  return out;
}

std::string rough_duration(Duration d) {
  std::int64_t step = 1;
  while (std::abs(d.ns / step) >= 1000) step *= 10;
  return format_duration({(d.ns + (d.ns < 0 ? -step : step) / 2) / step * step});
}

}  // namespace flatline
