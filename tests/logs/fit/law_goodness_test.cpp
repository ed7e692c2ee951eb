// Goodness of fit is hard on what is wrong. That it is fair to the truth: law_coverage_test.cpp.

#include <cmath>
#include <string>
#include <vector>

#include "law_traces.hpp"
#include "support/catch.hpp"

namespace flatline::fit {
namespace {

using namespace traces;

LawOptions only(Family family) {
  LawOptions options;
  options.families = {family};
  return options;
}

std::vector<std::int64_t> joined(std::vector<std::int64_t> a, const std::vector<std::int64_t>& b) {
  a.insert(a.end(), b.begin(), b.end());
  std::sort(a.begin(), a.end());
  return a;
}

// Exact D, value by value.
double slow_distance(const Distribution& d, const std::vector<std::int64_t>& values) {
  double largest = 0;
  const auto n = static_cast<double>(values.size());
  for (std::size_t i = 0; i < values.size(); ++i) {
    const auto x = static_cast<double>(values[i]);
    const double to = 1 - survival(d, x + 0.5), before = 1 - survival(d, x - 0.5);
    largest = std::max({largest, std::abs(to - static_cast<double>(i + 1) / n),
                        std::abs(before - static_cast<double>(i) / n)});
  }
  return largest;
}

}  // namespace

TEST_CASE("Wrong laws are rejected") {
  const random::Sampler body = compiled(law(Family::exponential, k10ms, 0, k5ms));
  SECTION("lognormal values under an exponential law") {
    const auto values = draw(compiled(law(Family::lognormal, k10ms, 0.8, k5ms)), "wrong", 0, 2000);
    const LawFit fit = fit_laws(values, only(Family::exponential)).front();
    CHECK(fit.goodness.p_value < 1e-6);
    CHECK(fit.goodness.distance > 2 / std::sqrt(2000));  // Kolmogorov: 0.07 % by chance.
  }
  SECTION("a second mode of 10 % far away under any family") {
    const auto far =
        draw(compiled(law(Family::normal, milliseconds(300), 0, {}, k10ms)), "far", 0, 300);
    for (const LawFit& fit : fit_laws(joined(draw(body, "body", 0, 2700), far))) {
      INFO(label(fit.law));
      CHECK(fit.goodness.p_value < 1e-6);
    }
  }
  SECTION("a tail of 0.5 % from elsewhere under the law of the rest") {
    // 50 of 10000 values beyond 200 ms, where the exponential law expects e^-20 of them.
    const auto tail = draw(
        compiled(law(Family::uniform, milliseconds(200), 0, {}, milliseconds(400))), "tail", 0, 50);
    const LawFit fit =
        fit_laws(joined(draw(body, "body", 1, 9950), tail), only(Family::exponential)).front();
    CHECK(fit.goodness.p_value < 1e-6);
    CHECK(fit.goodness.tail_octaves > 1);
  }
}

TEST_CASE("The distance is the largest over all values, found without visiting them") {
  for (const Distribution& d :
       {law(Family::exponential, k10ms, 0, k5ms), law(Family::lognormal, k10ms, 0.8, k5ms),
        law(Family::uniform, k5ms, 0, {}, milliseconds(50))}) {
    const auto values = draw(compiled(law(Family::weibull, k10ms, 1.2, k5ms)), "distance", 0, 3001);
    // The same numbers in another order of sums: 1e-12.
    CHECK(goodness_of(d, values, 0).distance == Approx(slow_distance(d, values)).margin(1e-12));
  }
}

TEST_CASE("A law of twice the length is one octave off, and its own recording is not off at all") {
  const auto values = draw(compiled(law(Family::exponential, k10ms, 0, {})), "octaves", 0, 4000);
  Distribution recorded;
  recorded.family = Family::empirical;
  recorded.values = values;
  // The quantile of a step function and that of the values may be one value apart.
  CHECK(goodness_of(recorded, values, 0).tail_octaves < 0.05);
  CHECK(goodness_of(recorded, values, 0).p_value > 0.999);
  recorded.values = {};
  for (const std::int64_t value : values) recorded.values.push_back(2 * value);
  CHECK(goodness_of(recorded, values, 0).tail_octaves == Approx(1).margin(0.05));
}

}  // namespace flatline::fit
