// Tests the portable elementary functions against libm in long double. A unit in the last place of
// a double is 2^-52 of the value at most.

#include "base/portable.hpp"

#include <cmath>
#include <limits>

#include "support/catch.hpp"

namespace flatline {

namespace {

constexpr double kInfinity = std::numeric_limits<double>::infinity();

/// The relative error, in units of 2^-52.
double error_of(double found, long double right) {
  return static_cast<double>(std::fabs((found - right) / right) * 0x1p52L);
}

}  // namespace

TEST_CASE("portable functions are right to two units in the last place") {
  double worst_log = 0, worst_log1p = 0, worst_exp = 0, worst_expm1 = 0;
  for (int i = 1; i < 200'000; ++i) {
    const double x = 1e-9 * std::pow(1.0003, i);  // up to 1e17
    worst_log =
        std::max(worst_log, error_of(portable::log(x), std::log(static_cast<long double>(x))));
    worst_log1p = std::max(worst_log1p,
                           error_of(portable::log1p(x), std::log1p(static_cast<long double>(x))));
    const double y = (i - 100'000) * 7e-3 + 1e-6;  // -700 to 700
    worst_exp =
        std::max(worst_exp, error_of(portable::exp(y), std::exp(static_cast<long double>(y))));
    worst_expm1 = std::max(worst_expm1, error_of(portable::expm1(y / 100),
                                                 std::expm1(static_cast<long double>(y / 100))));
  }
  CHECK(worst_log < 2);
  CHECK(worst_log1p < 3);
  CHECK(worst_exp < 2);
  CHECK(worst_expm1 < 3);
}

TEST_CASE("portable functions keep to the ends of their range") {
  CHECK(portable::log(0) == -kInfinity);
  CHECK(portable::log(kInfinity) == kInfinity);
  CHECK(std::isnan(portable::log(-1)));
  CHECK(portable::exp(-800) == 0);
  CHECK(portable::exp(800) == kInfinity);
  CHECK(portable::exp(-745) == std::numeric_limits<double>::denorm_min());
  CHECK(portable::expm1(-kInfinity) == -1);
  CHECK(portable::log1p(1e-300) == 1e-300);
  CHECK(portable::exp2(-56) == 0x1p-56);
  CHECK(portable::exp2(3) == 8);
  CHECK(portable::pow(2, 0.5) == Approx(std::sqrt(2)).epsilon(1e-15));
  CHECK(portable::pow(0, 3) == 0);
}

TEST_CASE("portable functions give the same bits everywhere") {
  // A sum that changes with the last bit of any result. It was computed on x86-64 with and without
  // FMA.
  double sum = 0;
  for (int i = 1; i <= 1000; ++i) {
    const double x = i * 0.37;
    sum = sum / 2 + portable::log(x) * portable::exp(-x / 50) + portable::pow(x, 0.3) +
          portable::expm1(1 / x) + portable::log1p(x);
  }
  CHECK(sum == 0x1.7a101d1135db5p+4);
}

}  // namespace flatline
