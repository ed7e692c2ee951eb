#pragma once
// to_chars() for doubles, made of the C library's functions, which round
// correctly. A test compares them with the standard library's.

#include <algorithm>
#include <array>
#include <charconv>
#include <cmath>
#include <cstdio>
#include <cstdlib>
#include <limits>
#include <string>
#include <string_view>

namespace flatline::web {

inline std::string printed(double value, std::chars_format format, int precision) {
  const auto print = [&](char* text, std::size_t size) {
    if (format == std::chars_format::fixed)
      return std::snprintf(text, size, "%.*f", precision, value);
    if (format == std::chars_format::scientific)
      return std::snprintf(text, size, "%.*e", precision, value);
    return std::snprintf(text, size, "%.*g", precision, value);
  };
  std::array<char, 64> brief{};
  const auto size = static_cast<std::size_t>(print(brief.data(), brief.size()));
  if (size < brief.size()) return {brief.data(), size};
  std::string text(size, ' ');
  (void)print(text.data(), size + 1);
  return text;
}

/// The fewest digits that read back as `value`, with an exponent if that is shorter and allowed.
inline std::string shortest(double value, bool may_have_exponent = true) {
  if (!std::isfinite(value)) return printed(value, std::chars_format::general, 1);
  const auto reads_back = [&](const std::string& text) {
    return std::strtod(text.c_str(), nullptr) == value;
  };
  int decimals = 0;
  std::string text;
  for (; decimals < std::numeric_limits<double>::max_digits10; ++decimals) {
    text = printed(value, std::chars_format::scientific, decimals);
    if (reads_back(text)) break;
    // The gap above a power of two is twice the gap below, so the next larger digit may do.
    char& last = text[text.find('e') - 1];
    if (last != '9' && (++last, reads_back(text))) break;
  }
  const auto exponent = static_cast<int>(std::strtol(&text[text.find('e') + 1], nullptr, 10));
  const std::string plain =
      printed(value, std::chars_format::fixed, std::max(0, decimals - exponent));
  return !may_have_exponent || plain.size() <= text.size() ? plain : text;
}

inline std::to_chars_result put(const std::string& text, char* first, char* last) {
  if (std::ssize(text) > last - first) return {last, std::errc::value_too_large};
  return {std::copy(text.begin(), text.end(), first), std::errc()};
}

}  // namespace flatline::web
