#pragma once
// Numbers that follow the user's locale: "4.35" or "4,35".

#include <optional>
#include <string_view>

#include "trace/time/decimal.hpp"

namespace flatline::trace {

/// Takes a number such as "4", "4.35" or "4,35" off the front of `text`; empty if there is none.
std::string_view take_local_decimal(std::string_view& text);

/// As read_decimal, with a point or a comma before the fraction.
Decimal read_local_decimal(std::string_view text, Unit unit);

/// Takes "1234ms", "4,35 seconds" or "1m2.5s" off the front, and gives it in ns. A number without a
/// unit is in `bare`. Nothing if there is no length up to kLongestTime.
std::optional<std::int64_t> take_length(std::string_view& text, std::optional<Duration> bare = {});

/// Whether this is ping's unit in any language: "ms", "мс", "毫秒". ping writes only milliseconds,
/// so any word outside ASCII counts.
inline bool is_milliseconds(std::string_view unit) {
  return unit == "ms" || (!unit.empty() && static_cast<unsigned char>(unit.front()) >= 0x80);
}

}  // namespace flatline::trace
