#pragma once
// Decimal text to whole nanoseconds, exactly, and the units of times.

#include <array>
#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <string_view>

#include "base/words.hpp"
#include "flatline/base/result.hpp"
#include "flatline/base/time.hpp"

namespace flatline::trace {

/// A unit of time as a power of ten of nanoseconds.
struct Unit {
  int power = 0;
  bool operator==(const Unit&) const = default;
};

inline constexpr Unit kMilliseconds{6};
inline constexpr Unit kSeconds{9};
inline constexpr std::string_view kUnitsExpected = "one of ns us ms s";

/// "ns", "us", "ms" or "s"; nothing for anything else.
std::optional<Unit> unit_of(std::string_view name);
std::string_view name_of(Unit unit);

/// Whether this byte may belong to a word, in any language.
inline bool is_letter_byte(char c) {
  return (small_letter(c) >= 'a' && small_letter(c) <= 'z') ||
         static_cast<unsigned char>(c) >= 0x80;
}

/// Any unit of time as people write it, in several languages: "ms", "mins", "Stunden".
std::optional<Duration> unit_word(std::string_view word);

/// The name of a column without the unit that it ends in, and that unit, if it has one: "delay_ms",
/// "Zeit [s]", "received at (UTC, ms)", "timestampMs".
struct ColumnName {
  std::string_view name;
  std::optional<Unit> unit;
};
ColumnName split_column(std::string_view column);
/// The unit that a column's name ends in, if it does.
std::optional<Unit> unit_suffix(std::string_view column);

enum class DecimalStatus { good, not_a_number, not_finite, too_large };

struct Decimal {
  DecimalStatus status = DecimalStatus::not_a_number;
  std::int64_t ns = 0;
  bool rounded = false;  ///< The text says more than whole nanoseconds.
};

/// Reads all of `text`, an optional sign, digits with at most one point, an optional exponent
/// ("-1.5",
/// ".5", "1.7e+09"), as a time in `unit`, rounded to whole nanoseconds, ties to even.
Decimal read_decimal(std::string_view text, Unit unit);

/// How the numbers of a column are written: "1,234.5" or "1.234,5", "1 234,5", "1'234.5".
struct NumberStyle {
  char point = '.';
  bool grouped = false;  ///< Marks or blanks stand between thousands.
  bool operator==(const NumberStyle&) const = default;
};
/// The style that fits all of these fields. `whole`: they count something, so that a mark can only
/// stand between thousands. `by_commas`: fields are set apart by commas, so that a comma within one
/// is more likely between thousands.
NumberStyle style_of(std::span<const std::string_view> fields, bool whole, bool by_commas);
/// The number as read_decimal takes it; in `room` if it has to be written anew.
using NumberRoom = std::array<char, 48>;
std::string_view plain_number(std::string_view field, NumberStyle style, NumberRoom& room);

/// So many units, in ns. Nothing if this is no number, or no length from 0 to kLongestTime.
std::optional<std::int64_t> times_unit(std::string_view number, NumberStyle style, Duration unit);

/// Splits "12.3ms" into the number and the unit's name: letters at the end that follow a digit or a
/// point. An exponent is no unit. The name is empty if there are no such letters.
struct NumberWithUnit {
  std::string_view number;
  std::string_view unit;
};
NumberWithUnit split_unit(std::string_view text);

/// Why a time that was rounded is refused where only whole nanoseconds will do.
std::string rounded_problem(std::string_view text);

/// Why a field is not a usable time, as the message of a problem.
std::string decimal_problem(std::string_view text, DecimalStatus status);

/// Text from a file as it may stand in a message: at most 40 columns, nothing unprintable.
std::string shown(std::string_view text);

enum class KeptPart : unsigned char { beginning, end };
/// The line in quotes, for a sentence. Of a long line, only one part is kept.
std::string quoted_line(std::string_view line, KeptPart kept);

}  // namespace flatline::trace
