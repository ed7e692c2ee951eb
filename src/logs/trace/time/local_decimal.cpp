// Reads numbers with a decimal point or a decimal comma.

#include "trace/time/local_decimal.hpp"

#include <algorithm>
#include <array>

#include "trace/time/stamps.hpp"

namespace flatline::trace {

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

}  // namespace flatline::trace
