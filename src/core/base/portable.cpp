// log, exp and pow from basic arithmetic alone, so that all machines give the same bits.
#include "base/portable.hpp"

#include <bit>
#include <cstdint>

namespace flatline::portable {
namespace {

constexpr double kInfinity = std::numeric_limits<double>::infinity();
constexpr double kNone = std::numeric_limits<double>::quiet_NaN();
// ln 2 in two parts: the first has trailing zeros, so a small multiple of it is exact.
constexpr double kLn2High = 6.93147180369123816490e-01;
constexpr double kLn2Low = 1.90821492927058770002e-10;
constexpr double kLog2OfE = 1.44269504088896338700;
constexpr double kHalfLn2 = 0.34657359027997264;

/// ln(1 + f), -0.293 <= f <= 0.4143: f - f^2/2 + s (f^2/2 + 2 s^2/3 + 2 s^4/5 + ...) with
/// s = f / (2 + f). The series is summed in two parts, which a processor computes side by side.
double log_near_one(double f) {
  const double s = f / (2 + f);
  const double z = s * s, w = z * z;
  const double odd =
      2. / 3 + w * (2. / 7 + w * (2. / 11 + w * (2. / 15 + w * (2. / 19 + w * (2. / 23)))));
  const double even = 2. / 5 + w * (2. / 9 + w * (2. / 13 + w * (2. / 17 + w * (2. / 21))));
  const double half = f * f / 2;
  return f - (half - s * (half + z * (odd + z * even)));
}

/// e^r - 1 by its series, |r| <= ln 2 / 2.
double expm1_near_zero(double r) {
  const double w = r * r;
  const double even =
      1. / 2 +
      w * (1. / 24 + w * (1. / 720 + w * (1. / 40320 + w * (1. / 3628800 + w * (1. / 479001600)))));
  const double odd =
      1. / 6 +
      w * (1. / 120 + w * (1. / 5040 + w * (1. / 362880 + w * (1. / 39916800 + w / 6227020800.))));
  return r + w * (even + r * odd);
}

/// x as multiple * ln 2 + rest.
struct Reduced {
  double rest;
  int multiple;
};
Reduced reduced(double x) {
  const double multiple = std::floor(x * kLog2OfE + 0.5);
  return {(x - multiple * kLn2High) - multiple * kLn2Low, static_cast<int>(multiple)};
}

/// 2^n for a normal result.
double power_of_two(int n) {
  return std::bit_cast<double>(static_cast<std::uint64_t>(n + 1023) << 52);
}

}  // namespace

double log(double x) {
  if (!(x > 0)) return x == 0 ? -kInfinity : kNone;
  if (x == kInfinity) return x;
  // Takes exponent and mantissa from the bits, because a call of std::frexp costs half as much as
  // the series.
  const auto bits = std::bit_cast<std::uint64_t>(x);
  int exponent = static_cast<int>(bits >> 52) - 1022;
  double mantissa = std::bit_cast<double>((bits & 0x000fffffffffffff) | 0x3fe0000000000000);
  if (x < std::numeric_limits<double>::min()) mantissa = std::frexp(x, &exponent);
  if (mantissa < 0.70710678118654752) {
    mantissa *= 2;
    --exponent;
  }
  return exponent * kLn2High + (exponent * kLn2Low + log_near_one(mantissa - 1));
}

double exp(double x) {
  constexpr double kLeast = -746, kLargest = 710;  // beyond them 0 and infinity
  if (!(x > kLeast)) return x <= kLeast ? 0 : kNone;
  if (x > kLargest) return kInfinity;
  const auto [rest, multiple] = reduced(x);
  const double mantissa = 1 + expm1_near_zero(rest);
  if (multiple < -1021 || multiple > 1022) return std::ldexp(mantissa, multiple);
  return mantissa * power_of_two(multiple);
}

double log1p(double x) {
  const double sum = 1 + x;
  if (sum == 1 || sum == kInfinity) return x;
  // The factor corrects the rounding error of 1 + x.
  return log(sum) * (x / (sum - 1));
}

double expm1(double x) {
  constexpr double kOneIsNegligible = 40;
  if (std::fabs(x) <= kHalfLn2) return expm1_near_zero(x);
  if (!(std::fabs(x) < kOneIsNegligible)) return exp(x) - 1;
  const auto [rest, multiple] = reduced(x);
  const double power = power_of_two(multiple);
  return power * expm1_near_zero(rest) + (power - 1);
}

double pow(double x, double y) {
  if (y == 0 || x == 1) return 1;
  if (y == 1) return x;
  return exp(y * log(x));
}

double exp2(double x) {
  const double whole = std::floor(x);
  constexpr double kLargest = 2000;  // far beyond what a double holds
  if (!(std::fabs(x) < kLargest)) return exp(x);
  return std::ldexp(exp((x - whole) * (kLn2High + kLn2Low)), static_cast<int>(whole));
}

}  // namespace flatline::portable
