#include "base/plain_math.hpp"

#include <cmath>
#include <limits>

#include "base/exp_steps.hpp"

namespace flatline {
namespace {

using exp_steps::kLn2High;
using exp_steps::kLn2Low;

constexpr double kInverseSqrtTwoPi = 0.398942280401432678;
// Below this e^x is less than the smallest double.
constexpr double kLeastExponent = -746;
constexpr double kLargestExponent = 710;
// Where the series for the centre hands over to the continued fraction for the tail: farther out
// the series would lose digits in 1/2 - ..., nearer the fraction would need more terms.
constexpr double kTailFrom = 1.6;

/// ln((1 + s) / (1 - s)) by its series; |s| <= 1/3.
double log_ratio(double s) {
  const double square = s * s;
  double sum = 0;
  for (int k = 39; k >= 1; k -= 2) sum = sum * square + 1.0 / k;
  return 2 * s * sum;
}

/// P(Z > z) for 0 <= z < kTailFrom: 1/2 - density (z + z^3/3 + z^5/15 + ...).
double centre_tail(double z) {
  double term = z;
  double sum = z;
  for (int k = 3; k < 121; k += 2) {
    term *= z * z / k;
    sum += term;
  }
  return 0.5 - normal_density(z) * sum;
}

}  // namespace

double plain_log(double x) {
  int exponent = 0;
  double mantissa = std::frexp(x, &exponent);
  if (mantissa < 0.7071067811865476) {
    mantissa *= 2;
    --exponent;
  }
  return exponent * kLn2High + (exponent * kLn2Low + log_ratio((mantissa - 1) / (mantissa + 1)));
}

double plain_exp(double x) {
  if (x < kLeastExponent) return 0;
  if (x > kLargestExponent) return std::numeric_limits<double>::infinity();
  const double multiple = exp_steps::multiple_of(x);
  const double rest = exp_steps::rest_of(x, multiple);
  double sum = 1;
  for (int k = exp_steps::kTerms; k >= 1; --k) sum = exp_steps::with_term(sum, rest, k);
  return std::ldexp(sum, static_cast<int>(multiple));
}

double log_of_rest(double p) {
  // Above a half 1 - p is exact.
  return p > 0.5 ? -plain_log(1 - p) : log_ratio(p / (2 - p));
}

double log_one_plus(double x) {
  return log_ratio(x / (2 + x));
}

double normal_density(double z) {
  return kInverseSqrtTwoPi * plain_exp(-z * z / 2);
}

double normal_tail(double z) {
  return z < kTailFrom ? centre_tail(z) : normal_density(z) / normal_tail_hazard(z);
}

/// By z + 1/(z + 2/(z + 3/(z + ...))), from the bottom up.
double normal_tail_hazard(double z) {
  // The farther out, the fewer terms; 160 do at kTailFrom.
  const int terms = z < 6 ? 160 : 40;
  double fraction = z;
  for (int k = terms; k >= 1; --k) fraction = z + k / fraction;
  return fraction;
}

}  // namespace flatline
