#include "library_gaps.hpp"

#include "number_text.hpp"

#ifdef FLATLINE_LACKS_TO_CHARS
std::to_chars_result std::to_chars(char* first, char* last, double value) {
  return flatline::web::put(flatline::web::shortest(value), first, last);
}

std::to_chars_result std::to_chars(char* first, char* last, double value, chars_format format) {
  if (format != chars_format::fixed) return {last, errc::not_supported};
  return flatline::web::put(flatline::web::shortest(value, false), first, last);
}

std::to_chars_result std::to_chars(char* first, char* last, double value, chars_format format,
                                   int precision) {
  return flatline::web::put(flatline::web::printed(value, format, precision), first, last);
}
#endif
