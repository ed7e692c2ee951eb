#include "trace/time/local_decimal.hpp"

#include <algorithm>
#include <array>

#include "trace/time/stamps.hpp"

namespace flatline::trace {

std::string_view take_local_decimal(std::string_view& text) {
  std::size_t length = 0;
  while (length < text.size() && is_digit(text[length])) ++length;
  if (length == 0) return {};
  const bool fraction = length + 1 < text.size() && (text[length] == '.' || text[length] == ',') &&
                        is_digit(text[length + 1]);
  if (fraction) {
    ++length;
    while (length < text.size() && is_digit(text[length])) ++length;
  }
  const std::string_view out = text.substr(0, length);
  text.remove_prefix(length);
  return out;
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
