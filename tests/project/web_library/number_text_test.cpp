#include "web/number_text.hpp"

#include <array>
#include <bit>
#include <cstdint>
#include <random>
#include <string>
#include <vector>

#include "base/read_double.hpp"
#include "support/catch.hpp"

namespace flatline::web {
namespace {

template <typename... How>
std::string by_library(double value, How... how) {
  std::array<char, 400> text{};
  return {text.data(), std::to_chars(text.data(), text.data() + text.size(), value, how...).ptr};
}

std::vector<double> many_numbers() {
  std::vector<double> numbers{0, -0.0, 1e22, 1e23, 123456789012345678.0, 5e-324, INFINITY};
  std::mt19937_64 bits(1);  // NOLINT(cert-msc32-c,cert-msc51-cpp): tests have fixed seeds.
  for (int exponent = -1074; exponent < 1024; ++exponent)
    numbers.push_back(std::ldexp(1, exponent));
  for (int i = 0; i < 3000; ++i) {
    const auto any = std::bit_cast<double>(bits());
    if (!std::isnan(any)) numbers.push_back(any);
    numbers.push_back(static_cast<double>(bits() % 100000) * std::pow(10, i % 30 - 15));
  }
  return numbers;
}

TEST_CASE("the browser's program writes the digits of the standard library, all of them") {
  for (const double value : many_numbers()) {
    REQUIRE(shortest(value) == by_library(value));
    for (const auto format :
         {std::chars_format::general, std::chars_format::fixed, std::chars_format::scientific})
      REQUIRE(printed(value, format, 3) == by_library(value, format, 3));
  }
}

TEST_CASE("the browser's program writes a setting without an exponent") {
  for (const double value : {0.0, 0.1, 8.0, -2.5e-9, 1.5e15, 1e22})
    REQUIRE(shortest(value, false) == by_library(value, std::chars_format::fixed));
}

TEST_CASE("the browser's program reads and refuses the same numbers") {
  std::vector<std::string> texts{"",     "-",   "+1",    " 1",  "0x10",     "1e",  "1e+",   ".5",
                                 "5.",   ".",   "1e999", "inf", "-1e-999",  "nan", "0e99",  "1,5",
                                 "1.5s", "1ms", "1.2.3", "e5",  "Infinity", "--1", "1e-320"};
  for (const double value : many_numbers()) texts.push_back(by_library(value));
  for (const std::string& text : texts) {
    CAPTURE(text);
    double own = 7, expected = 7;
    const char* const end = text.data() + text.size();
    const std::from_chars_result result = flatline::platform::read_by_strtod(text.data(), end, own);
    const std::from_chars_result library = std::from_chars(text.data(), end, expected);
    REQUIRE(result.ec == library.ec);
    REQUIRE(result.ptr - text.data() == library.ptr - text.data());
    REQUIRE(by_library(own) == by_library(expected));
  }
}

}  // namespace
}  // namespace flatline::web
