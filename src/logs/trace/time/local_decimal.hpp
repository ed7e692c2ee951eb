#pragma once
// Numbers of programs that follow the user's locale: "4.35" here is "4,35" there.

#include <string_view>

#include "trace/time/decimal.hpp"

namespace flatline::trace {

/// Takes the digits, with a point or a comma and more digits or without, off the front of `text`;
/// empty if there are none.
std::string_view take_local_decimal(std::string_view& text);

/// As read_decimal, with a point or a comma before the fraction.
Decimal read_local_decimal(std::string_view text, Unit unit);

/// "ms", "мс", "毫秒": a unit of ping's times in any language, which writes no others.
inline bool is_milliseconds(std::string_view unit) {
  return unit == "ms" || (!unit.empty() && static_cast<unsigned char>(unit.front()) >= 0x80);
}

}  // namespace flatline::trace
