// Reads numbers with a decimal point or a decimal comma.

#include "trace/time/local_decimal.hpp"

#include <algorithm>
#include <array>

#include "trace/time/stamps.hpp"

namespace flatline::trace {
namespace {

// The letters at the front. Outside ASCII, punctuation looks like letters: "2s。".
std::string_view unit_in_front(std::string_view text) {
  const auto end = std::find_if_not(text.begin(), text.end(), is_letter_byte);
  std::string_view word = text.substr(0, static_cast<std::size_t>(end - text.begin()));
  if (unit_word(word)) return word;
  while (!word.empty() && static_cast<unsigned char>(word.back()) >= 0x80) word.remove_suffix(1);
  return word;
}

}  // namespace

std::string_view take_local_decimal(std::string_view& text) {
  return take_decimal(text, /*allows_comma=*/true);
}

Decimal read_local_decimal(std::string_view text, Unit unit) {
  const std::size_t comma = text.find(',');
  std::array<char, 64> copy{};
  if (comma == std::string_view::npos || text.size() > copy.size()) return read_decimal(text, unit);
  std::copy(text.begin(), text.end(), copy.begin());
  copy[comma] = '.';
  return read_decimal({copy.data(), text.size()}, unit);
}

std::optional<std::int64_t> take_length(std::string_view& text, std::optional<Duration> bare) {
  std::optional<std::int64_t> sum;
  for (Duration larger = kLongestTime;;) {
    std::string_view rest = text.substr(sum && text.starts_with(' ') ? 1 : 0);
    const std::string_view number = take_local_decimal(rest);
    const std::string_view behind = rest.substr(rest.starts_with(' ') ? 1 : 0);
    const std::string_view word = unit_in_front(behind);
    // M is a minute in ISO 8601: "PT1M2.5S".
    const std::optional<Duration> named = unit_word(word == "M" ? "min" : word);
    const std::optional<Duration> unit = named || sum ? named : bare;
    if (number.empty() || !unit || *unit >= larger) return sum;
    const char point = number.find(',') == std::string_view::npos ? '.' : ',';
    const std::optional<std::int64_t> part = times_unit(number, {point}, *unit);
    if (!part || *part > kLongestTime.ns - sum.value_or(0)) return std::nullopt;
    sum = sum.value_or(0) + *part;
    text = named ? behind.substr(word.size()) : rest;
    larger = named.value_or(Duration{});
  }
}

}  // namespace flatline::trace
