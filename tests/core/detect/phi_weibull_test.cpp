// The Weibull detector against distributions whose shape is known, and against the formula.

#include <cmath>

#include "kit.hpp"
#include "support/catch.hpp"

using namespace flatline;
using namespace flatline::detect;

namespace {

/// How long after the last arrival it suspects, in seconds, when it has seen these gaps.
double patience(double threshold, const std::vector<double>& gaps) {
  const auto window = static_cast<std::int64_t>(gaps.size());
  const auto family =
      kit::family_of("phi_weibull", {{{"threshold", threshold}, {"window", window}}});
  std::int64_t now = 0;
  std::int64_t seq = 0;
  family->observe({now}, kit::beat(now, seq).observation);
  for (const double gap : gaps) {
    now += std::llround(gap * 1e9);
    family->observe({now}, kit::beat(now, ++seq).observation);
  }
  return (family->deadline(0) - LocalInstant{now}).seconds();
}

}  // namespace

TEST_CASE("phi_weibull: gaps whose deviation is known to belong to a shape") {
  const double pi = std::acos(-1.0);
  const double ln10 = std::log(10.0);
  // To 10 ns in a second: gaps are whole nanoseconds, and ln Gamma is good to 1e-11. The deadline
  // is rounded up to one.
  const auto near = [](double seconds) { return Approx(seconds).epsilon(1e-8).margin(1.1e-9); };
  for (const double threshold : {0.1, 1.0, 8.0}) {
    CAPTURE(threshold);
    const double hazard = threshold * ln10;
    // Shape 1, the exponential distribution: the deviation is the mean.
    CHECK(patience(threshold, {2, 0}) == near(hazard));
    // Shape 2, Rayleigh's: variance over squared mean is 4 / pi - 1, the scale 2 means / sqrt(pi).
    const double rayleigh = std::sqrt(4 / pi - 1);
    CHECK(patience(threshold, {1 + rayleigh, 1 - rayleigh}) == near(2 * std::sqrt(hazard / pi)));
    // Shape 1/2: 5, and half a mean.
    CHECK(patience(threshold, {6, 0, 0, 0, 0, 0}) == near(hazard * hazard / 2));
  }
}

TEST_CASE("phi_weibull: the deadline of any variation is that of the formula") {
  for (const double variation : {1e-5, 9e-4, 1.1e-3, 0.01, 0.1, 0.3, 0.7, 0.99}) {
    CAPTURE(variation);
    // The shape by bisection: the variation falls as it rises. Gaps 1 + v, 1 - v have variation v.
    double low = 0.9;
    double high = 1e6;
    for (int i = 0; i < 100; ++i) {
      const double shape = std::sqrt(low * high);
      const double found = std::expm1(std::lgamma(1 + 2 / shape) - 2 * std::lgamma(1 + 1 / shape));
      (found > variation * variation ? low : high) = shape;
    }
    const double expected = std::pow(8 * std::log(10.0), 1 / low) / std::tgamma(1 + 1 / low);
    // A ten-thousandth of the deviation: below 0.001 two terms of a series stand for the shape, and
    // the bisection itself loses digits there.
    CHECK(std::abs(patience(8, {1 + variation, 1 - variation}) - expected) < 1e-4 * variation);
  }
}

TEST_CASE("phi_weibull: where gaps do not vary it suspects at the mean") {
  CHECK(patience(8, {1, 1, 1}) == 1);
}
