// Parses numbers in the styles of different locales, and the units in column names.

#include <algorithm>
#include <utility>

#include "base/text.hpp"
#include "base/utf8.hpp"
#include "trace/text/vocabulary.hpp"
#include "trace/time/decimal.hpp"

namespace flatline::trace {
namespace {

// A unit of up to a second, as the times of heartbeats have. "min" at the end of a name usually
// means minimum.
std::optional<Unit> short_unit(std::string_view word) {
  const std::optional<Duration> unit = unit_word(word);
  if (!unit || *unit > seconds(1)) return std::nullopt;
  Unit out;
  for (std::int64_t ns = unit->ns; ns > 1; ns /= 10) ++out.power;
  return out;
}

bool sets_words_apart(char c) {
  return std::string_view(" _-.,/()[]{}").find(c) != std::string_view::npos;
}

std::string_view without_end(std::string_view text) {
  while (!text.empty() && sets_words_apart(text.back())) text.remove_suffix(1);
  return text;
}

// The length in bytes of the decimal or thousands separator at the front; 0 if there is none.
std::size_t length_of_mark(std::string_view rest) {
  if (rest.empty()) return 0;
  const char c = rest.front();
  if (c == ',' || c == '.' || c == ' ' || c == '\'' || c == '\xa0') return 1;
  for (const std::string_view mark : {"\xc2\xa0", "\xe2\x80\xaf", "\xe2\x80\x89", "\xe2\x80\x99"}) {
    if (rest.starts_with(mark)) return mark.size();
  }
  return 0;
}

// Whether exactly three digits begin here.
bool is_group(std::string_view text) {
  return text.size() >= 3 && is_digit(text[0]) && is_digit(text[1]) && is_digit(text[2]) &&
         (text.size() == 3 || !is_digit(text[3]));
}

// How one separator is used in a column's numbers.
struct Marks {
  bool decimal = false;  // some number has it before a fraction
  bool group = false;    // some number has it between thousands
  bool either = false;   // "1.234"
};

struct Numbers {
  Marks points, commas;
  bool other = false;      // other marks between thousands
  bool has_small = false;  // 1 to 3 digits without a mark
  bool has_large = false;  // more digits without a mark
};

void look_at(std::string_view field, Numbers& out) {
  if (!field.empty() && (field.front() == '-' || field.front() == '+')) field.remove_prefix(1);
  std::size_t digits = 0, marks = 0;
  std::size_t before = 0;  // digits before the first mark
  char first = '\0', last = '\0';
  bool mixed = false, is_zero = !field.empty() && field.front() == '0';
  for (std::size_t i = 0; i < field.size();) {
    if (is_digit(field[i])) {
      ++digits;
      ++i;
      continue;
    }
    const std::size_t length = length_of_mark(field.substr(i));
    if (length == 0) return;  // no number
    const bool known = field[i] == '.' || field[i] == ',';
    if (marks == 0) before = digits;
    if (known) {
      mixed = mixed || (first != '\0' && first != field[i]);
      if (first == '\0') first = field[i];
      last = field[i];
    } else if (digits > 0 && digits <= 3 && is_group(field.substr(i + length))) {
      out.other = true;
    } else {
      return;  // several numbers
    }
    ++marks;
    digits = 0;
    i += length;
  }
  if (marks == 0) {
    (digits <= 3 ? out.has_small : out.has_large) = true;
    return;
  }
  const auto of = [&](char mark) -> Marks& { return mark == '.' ? out.points : out.commas; };
  if (last == '\0') return;
  if (mixed) {
    of(first).group = true;
    of(last).decimal = true;
  } else if (marks > 1 && !out.other) {
    of(last).group = true;
  } else if (digits != 3 || before > 3 || before == 0 || (is_zero && before == 1) || marks > 1) {
    of(last).decimal = true;
  } else {
    of(last).either = true;
  }
}

}  // namespace

std::optional<Duration> unit_word(std::string_view word) {
  static const std::pair<WordList, Duration> kForeign[] = {{"unit ms", milliseconds(1)},
                                                           {"unit s", seconds(1)},
                                                           {"unit min", minutes(1)},
                                                           {"unit h", hours(1)},
                                                           {"unit d", hours(24)}};
  if (const auto unit = unit_named(word)) return unit;
  // In any encoding, only "µs" has such a byte before its "s". LineReader doubts this reading.
  if (word.size() == 2 && word[1] == 's' && first_invalid_byte(word) == 0) return unit_named("us");
  for (const auto& [words, unit] : kForeign) {
    if (words.has(word)) return unit;
  }
  return std::nullopt;
}

std::optional<std::int64_t> times_unit(std::string_view number, NumberStyle style, Duration unit) {
  Unit power;
  std::int64_t factor = unit.ns;
  for (; factor % 10 == 0; factor /= 10) ++power.power;
  NumberRoom room;
  const Decimal read = read_decimal(plain_number(number, style, room), power);
  if (read.status != DecimalStatus::good || read.ns < 0 || read.ns > kLongestTime.ns / factor)
    return std::nullopt;
  return read.ns * factor;
}

ColumnName split_column(std::string_view column) {
  const std::string_view text = without_end(column);
  std::size_t begin = text.size();
  while (begin > 0 && !sets_words_apart(text[begin - 1])) --begin;
  if (begin > 0) {
    if (const auto unit = short_unit(text.substr(begin)))
      return {without_end(text.substr(0, begin)), unit};
  }
  // "timestampMs"
  std::size_t capital = text.size();
  while (capital > begin && !(text[capital - 1] >= 'A' && text[capital - 1] <= 'Z')) --capital;
  if (capital > begin + 1 && text.size() > capital) {
    const bool humped = text[capital - 2] >= 'a' && text[capital - 2] <= 'z';
    const auto unit = short_unit(text.substr(capital - 1));
    if (humped && unit && text.size() - capital >= 1) return {text.substr(0, capital - 1), unit};
  }
  // "Time (ms since start)"
  const std::size_t open = column.find_last_of("([");
  if (open != std::string_view::npos && open > 0) {
    const std::string_view inside = column.substr(open + 1);
    std::size_t end = 0;
    while (end < inside.size() && !sets_words_apart(inside[end])) ++end;
    if (const auto unit = short_unit(inside.substr(0, end)))
      return {without_end(column.substr(0, open)), unit};
    return {without_end(column.substr(0, open)), std::nullopt};
  }
  return {column, std::nullopt};
}

std::optional<Unit> unit_suffix(std::string_view column) {
  return split_column(column).unit;
}

NumberStyle style_of(std::span<const std::string_view> fields, bool whole, bool by_commas) {
  Numbers found;
  for (const std::string_view field : fields) look_at(field, found);
  const Marks &points = found.points, &commas = found.commas;
  if (commas.decimal || (points.group && !points.decimal))
    return {',', points.group || points.either || found.other};
  if (points.decimal || commas.group) return {'.', commas.group || commas.either || found.other};
  if (!points.either && !commas.either) return {'.', found.other};
  // Ambiguous: the separator is always followed by three digits. A fraction would appear in every
  // field, but a thousands separator is missing in small numbers.
  const bool thousands = whole || (found.has_small && !found.has_large);
  if (points.either && !commas.either) return thousands ? NumberStyle{',', true} : NumberStyle{};
  return thousands || by_commas ? NumberStyle{'.', true} : NumberStyle{',', false};
}

std::string_view plain_number(std::string_view field, NumberStyle style, NumberRoom& room) {
  if (style == NumberStyle{}) return field;
  std::size_t length = 0;
  for (std::size_t i = 0; i < field.size();) {
    if (length == room.size()) return field;
    const std::size_t mark = style.grouped && i > 0 ? length_of_mark(field.substr(i)) : 0;
    if (field[i] == style.point) {
      room[length++] = '.';
      ++i;
    } else if (mark > 0 && is_digit(field[i - 1]) && is_group(field.substr(i + mark))) {
      i += mark;
    } else if (field[i] == '.') {
      return field;  // no number in this style
    } else {
      room[length++] = field[i++];
    }
  }
  return {room.data(), length};
}

}  // namespace flatline::trace
