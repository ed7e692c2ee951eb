#pragma once
// The parts of C++20 that flatline uses and the library of Debian's emscripten lacks. Every source
// of the browser's program includes this file first.

#include <charconv>
#include <cstddef>
#include <memory>
#include <type_traits>

#include "range_algorithms.hpp"

#if defined(_LIBCPP_VERSION)
namespace std {  // NOLINT(cert-dcl58-cpp): the sources call these names.

#if _LIBCPP_VERSION < 14000
#define FLATLINE_LACKS_TO_CHARS
to_chars_result to_chars(char* first, char* last, double value);
/// REQUIRES: the format is `fixed`.
to_chars_result to_chars(char* first, char* last, double value, chars_format format);
to_chars_result to_chars(char* first, char* last, double value, chars_format format, int precision);

template <typename To, typename From>
constexpr To bit_cast(const From& from) noexcept {
  return __builtin_bit_cast(To, from);
}
#endif

#if _LIBCPP_VERSION < 160000
template <typename Array>
unique_ptr<Array> make_unique_for_overwrite(size_t size) {
  return unique_ptr<Array>(new remove_extent_t<Array>[size]);
}
#endif

}  // namespace std
#endif
