#pragma once
// from_chars() for a double. libc++ has it only since version 20, and macOS since version 26.

#include <algorithm>
#include <charconv>
#include <cmath>
#include <cstdlib>
#include <string>
#include <string_view>

namespace flatline::platform {

inline std::from_chars_result read_by_strtod(const char* first, const char* last, double& value) {
  // strtod() also takes blanks, a plus sign and hexadecimal digits, and from_chars() does not.
  const std::string_view all(first, static_cast<std::size_t>(last - first));
  const std::string text(all.substr(0, all.find_first_not_of("0123456789.eE+-infatyINFATY")));
  char* end = nullptr;
  const double found = std::strtod(text.c_str(), &end);
  const auto used = static_cast<std::size_t>(end - text.c_str());
  if (used == 0 || text.front() == '+') return {first, std::errc::invalid_argument};
  const std::string_view digits = all.substr(0, std::min(used, text.find_first_of("eE")));
  const bool is_sized = digits.find_first_of("123456789") != std::string_view::npos;
  if (is_sized && (found == 0 || std::isinf(found)))
    return {first + used, std::errc::result_out_of_range};
  value = found;
  return {first + used, std::errc()};
}

inline std::from_chars_result read_double(const char* first, const char* last, double& value) {
#ifdef _LIBCPP_VERSION
  return read_by_strtod(first, last, value);
#else
  return std::from_chars(first, last, value);
#endif
}

}  // namespace flatline::platform
