#include "qos/intervals.hpp"

#include <algorithm>
#include <array>
#include <bit>
#include <boost/math/distributions/beta.hpp>
#include <boost/math/distributions/chi_squared.hpp>
#include <boost/math/distributions/normal.hpp>
#include <boost/math/distributions/students_t.hpp>
#include <cmath>
#include <cstddef>
#include <limits>
#include <vector>

#include "flatline/base/check.hpp"

namespace flatline::qos {
namespace {

using Policy = boost::math::policies::policy<
    boost::math::policies::promote_double<false>,
    boost::math::policies::underflow_error<boost::math::policies::ignore_error>,
    boost::math::policies::denorm_error<boost::math::policies::ignore_error>>;
using ChiSquared = boost::math::chi_squared_distribution<double, Policy>;
using StudentT = boost::math::students_t_distribution<double, Policy>;
using Normal = boost::math::normal_distribution<double, Policy>;
using Beta = boost::math::beta_distribution<double, Policy>;

void check_level(double level) {
  FLATLINE_CHECK(level > 0 && level < 1, "a confidence level lies between 0 and 1");
}

void check_reach(const Reach& reach) {
  check_level(reach.level);
  FLATLINE_CHECK(reach.together >= 1 && reach.per_record >= 0,
                 "an event strikes a pair at least, and no record has a negative length");
}

/// compute(a, b), or what it gave the last time. Thousands of rows ask for the same few quantiles.
template <auto compute>
auto remembered(double a, double b) {
  struct Answer {
    bool is_there = false;
    double a = 0, b = 0;
    decltype(compute(a, b)) value{};
  };
  constexpr int kBits = 5;
  constexpr std::uint64_t kGolden = 0x9e3779b97f4a7c15;
  thread_local std::array<Answer, std::size_t{1} << kBits> answers;
  const std::uint64_t key =
      std::bit_cast<std::uint64_t>(a) + (std::bit_cast<std::uint64_t>(b) >> 20);
  Answer& answer = answers[static_cast<std::size_t>((key * kGolden) >> (64 - kBits))];
  if (!answer.is_there || answer.a != a || answer.b != b) answer = {true, a, b, compute(a, b)};
  return answer.value;
}

double computed_t_quantile(double p, double degrees_of_freedom) {
  return boost::math::quantile(StudentT(degrees_of_freedom), p);
}

/// The quantile of a gamma law of this shape and scale 1, whose standard normal counterpart is `z`:
/// Cornish and Fisher's expansion to the third term. From 10^9 on it is right to 10^-14, and the
/// incomplete gamma function takes ever longer there.
double gamma_quantile_of_large(double shape, double z) {
  return shape + z * std::sqrt(shape) + (z * z - 1) / 3;
}
constexpr double kLargeShape = 1e9;

/// Garwood's bounds for a number of events that need not be whole.
Bounds computed_garwood_count(double n, double level) {
  const double tail = (1 - level) / 2;
  // Below this the lower quantile is zero in double precision.
  constexpr double kFewest = 1e-3;
  Bounds bounds;
  if (n > kLargeShape) {
    const double z = boost::math::quantile(Normal(), 1 - tail);
    return {gamma_quantile_of_large(n, -z), gamma_quantile_of_large(n + 1, z)};
  }
  if (n > kFewest) bounds.lo = boost::math::quantile(ChiSquared(2 * n), tail) / 2;
  bounds.hi = boost::math::quantile(boost::math::complement(ChiSquared(2 * n + 2), tail)) / 2;
  return bounds;
}

Bounds garwood_count(double n, double level) {
  return remembered<computed_garwood_count>(n, level);
}

/// What the variance of batches tells of that of all of them together.
struct Spread {
  double factor = 1;   ///< So much larger is the latter, for batches that are alike differ less.
  double freedom = 1;  ///< Degrees of freedom.
};

/// Nothing if the batches are hardly worth more than one. REQUIRES: two batches at least.
std::optional<Spread> spread_of(std::size_t batches, const Reach& reach) {
  constexpr double kFewest = 1.25;
  const auto count = static_cast<double>(batches);
  if (reach.alike <= 1) return Spread{1, count - 1};
  if (count < kFewest * reach.alike) return std::nullopt;
  return Spread{reach.alike * (count - 1) / (count - reach.alike), count / reach.alike - 1};
}

/// What the uncertainty of a variance with so many degrees of freedom adds to it.
double variance_inflation(double freedom, double level) {
  const double p = (1 + level) / 2;
  const double t = student_t_quantile(p, freedom);
  const double z = boost::math::quantile(Normal(), p);
  return (t / z) * (t / z);
}

/// Batches with exposure, their totals, and the variance to mean ratio of the amounts in them.
struct Dispersion {
  std::size_t batches = 0;
  double total = 0;     // of every batch
  double exposure = 0;  // of every batch
  double index = 0;     // only with two batches and a total above zero
};

template <typename Amount>
Dispersion dispersion_of(std::span<const Amount> amounts, std::span<const double> exposure) {
  Dispersion d;
  for (std::size_t b = 0; b < amounts.size(); ++b) {
    d.total += static_cast<double>(amounts[b]);
    d.exposure += exposure[b];
    if (exposure[b] > 0) ++d.batches;
  }
  if (d.batches < 2 || d.total <= 0) return d;
  const double rate = d.total / d.exposure;
  double sum = 0;
  for (std::size_t b = 0; b < amounts.size(); ++b) {
    if (exposure[b] <= 0) continue;
    const double expected = rate * exposure[b];
    const double deviation = static_cast<double>(amounts[b]) - expected;
    sum += deviation * deviation / expected;
  }
  d.index = sum / static_cast<double>(d.batches - 1);
  return d;
}

/// Bounds of total / exposure when the amounts come in lumps of about `size`.
Bounds lumped_bounds(const Dispersion& d, double size, const Reach& reach) {
  const double lump = size * (1 + reach.per_record);
  const Bounds count = garwood_count(d.total / lump, reach.level);
  return {count.lo * lump / d.exposure, count.hi * lump / d.exposure};
}

/// The interval when every batch gave the same ratio (see `ratio`).
Estimate without_spread(double mean, std::size_t batches, const Range& range, double level) {
  // The largest probability of a batch unlike the others that still lets all of them agree.
  const double q = unseen_probability(static_cast<double>(batches), level);
  Estimate estimate{mean, {}, {}};
  if (range.lo) estimate.lo = mean + q * (*range.lo - mean);
  if (range.hi) estimate.hi = mean + q * (*range.hi - mean);
  return estimate;
}

}  // namespace

Bounds garwood(std::int64_t n, double exposure, double level) {
  check_level(level);
  FLATLINE_CHECK(n >= 0 && exposure > 0, "a count is not negative and its exposure is positive");
  const Bounds count = garwood_count(static_cast<double>(n), level);
  return {count.lo / exposure, count.hi / exposure};
}

Bounds clopper_pearson(double k, double n, double level) {
  check_level(level);
  FLATLINE_CHECK(k >= 0 && k <= n && n > 0, "successes are between none and all of the trials");
  const double tail = (1 - level) / 2;
  Bounds bounds{0, 1};
  if (k > 0) bounds.lo = boost::math::quantile(Beta(k, n - k + 1), tail);
  if (k < n) bounds.hi = boost::math::quantile(boost::math::complement(Beta(k + 1, n - k), tail));
  return bounds;
}

double student_t_quantile(double p, double degrees_of_freedom) {
  FLATLINE_CHECK(p > 0 && p < 1, "a quantile is of a probability between 0 and 1");
  FLATLINE_CHECK(degrees_of_freedom > 0, "degrees of freedom are positive");
  return remembered<computed_t_quantile>(p, degrees_of_freedom);
}

double unseen_probability(double looks, double level) {
  check_level(level);
  FLATLINE_CHECK(looks > 0, "somebody has looked");
  return -std::expm1(std::log((1 - level) / 2) / looks);
}

Estimate rate_of_events(std::span<const std::int64_t> events, std::span<const double> exposure,
                        const Reach& reach) {
  check_reach(reach);
  FLATLINE_CHECK(events.size() == exposure.size(), "every batch has a count and an exposure");
  for (const std::int64_t n : events) FLATLINE_CHECK(n >= 0, "a count is not negative");
  for (const double u : exposure) {
    FLATLINE_CHECK(u >= 0 && std::isfinite(u), "an exposure is finite and not negative");
  }
  const Dispersion d = dispersion_of(events, exposure);
  Estimate estimate;
  if (d.exposure <= 0) return estimate;
  if (d.total <= 0) {
    estimate.hi = garwood(0, d.exposure / (reach.together + reach.per_record), reach.level).hi +
                  reach.missing / d.exposure;
    return estimate;
  }
  estimate.mean = d.total / d.exposure;
  if (d.batches < 2) return estimate;
  const std::optional<Spread> spread = spread_of(d.batches, reach);
  if (!spread) return estimate;
  const double measured = d.index + std::max(0.0, d.index - 1) * (spread->factor - 1);
  const double index = std::max(1.0, measured * variance_inflation(spread->freedom, reach.level));
  const Bounds bounds = lumped_bounds(d, index, reach);
  estimate.lo = std::max(0.0, bounds.lo - reach.surplus / d.exposure);
  estimate.hi = bounds.hi + reach.missing / d.exposure;
  return estimate;
}

double independent_events(const Estimate& rate) {
  FLATLINE_CHECK(rate.lo && rate.hi && *rate.lo >= 0 && *rate.hi > *rate.lo,
                 "a rate has an interval");
  // The more events, the nearer its ends: halve the range of their logarithm.
  double few = std::log(1e-2);
  double many = std::log(1e12);
  constexpr int kHalvings = 50;
  for (int i = 0; i < kHalvings; ++i) {
    const double middle = (few + many) / 2;
    const Bounds bounds = garwood_count(std::exp(middle), kLevel);
    (*rate.hi * bounds.lo < *rate.lo * bounds.hi ? few : many) = middle;
  }
  return std::exp((few + many) / 2);
}

Estimate ratio(std::span<const double> numerator, std::span<const double> denominator,
               const Range& range, const Reach& reach) {
  check_reach(reach);
  FLATLINE_CHECK(numerator.size() == denominator.size(), "every batch has both sums");
  std::size_t batches = 0;
  double y = 0;
  double x = 0;
  for (std::size_t b = 0; b < numerator.size(); ++b) {
    FLATLINE_CHECK(std::isfinite(numerator[b]), "a numerator is finite");
    FLATLINE_CHECK(denominator[b] >= 0 && std::isfinite(denominator[b]),
                   "a denominator is finite and not negative");
    y += numerator[b];
    x += denominator[b];
    if (numerator[b] != 0 || denominator[b] != 0) ++batches;
  }
  if (x <= 0) return {};
  const double r = y / x;
  if (batches < 2) return {r, {}, {}};

  double squares = 0;
  bool spread = false;
  const double rounding =
      16 * static_cast<double>(batches) * std::numeric_limits<double>::epsilon();
  for (std::size_t b = 0; b < numerator.size(); ++b) {
    const double residual = numerator[b] - r * denominator[b];
    squares += residual * residual;
    const double scale = std::abs(numerator[b]) + std::abs(r * denominator[b]);
    if (std::abs(residual) > rounding * scale) spread = true;
  }
  if (!spread) return without_spread(r, batches, range, reach.level);

  const std::optional<Spread> of_all = spread_of(batches, reach);
  if (!of_all) return {r, {}, {}};
  const double count = static_cast<double>(batches);
  const double variance = squares * count / (count - 1) * of_all->factor * (1 + reach.per_record);
  const double half =
      student_t_quantile((1 + reach.level) / 2, of_all->freedom) * std::sqrt(variance) / x;
  Estimate estimate{r, r - half, r + half};
  if (range.lo) estimate.lo = std::max(*estimate.lo, *range.lo);
  if (range.hi) estimate.hi = std::min(*estimate.hi, *range.hi);
  return estimate;
}

Estimate share(std::span<const double> part, std::span<const double> whole, const Reach& reach) {
  check_reach(reach);
  FLATLINE_CHECK(part.size() == whole.size(), "every batch has a part and a whole");
  std::vector<double> rest(part.size());
  for (std::size_t b = 0; b < part.size(); ++b) {
    FLATLINE_CHECK(part[b] >= 0 && part[b] <= whole[b] && std::isfinite(whole[b]),
                   "a part lies between nothing and the whole, which is finite");
    rest[b] = whole[b] - part[b];
  }
  const Dispersion of_part = dispersion_of(part, whole);
  if (of_part.exposure <= 0) return {};
  const Dispersion of_rest = dispersion_of(std::span<const double>(rest), whole);
  const bool flip = of_rest.total < of_part.total;
  const Dispersion& d = flip ? of_rest : of_part;

  Estimate estimate{d.total / d.exposure, {}, {}};
  const std::optional<Spread> spread = d.batches >= 2 ? spread_of(d.batches, reach) : std::nullopt;
  if (spread) {
    const double inflation = spread->factor * variance_inflation(spread->freedom, reach.level);
    if (d.total <= 0) {
      estimate = without_spread(0, d.batches, {0.0, 1.0}, reach.level);
    } else if (const double lump = d.index * inflation; lump > 0) {
      const Bounds bounds = lumped_bounds(d, lump, reach);
      estimate.lo = bounds.lo;
      estimate.hi = std::min(1.0, bounds.hi);
    } else {
      estimate = without_spread(*estimate.mean, d.batches, {0.0, 1.0}, reach.level);
    }
  }
  return flip ? complement(estimate) : estimate;
}

Estimate reciprocal(const Estimate& rate) {
  const auto inverse = [](const std::optional<double>& value) -> std::optional<double> {
    if (!value || *value == 0) return std::nullopt;
    return 1 / *value;
  };
  return {inverse(rate.mean), inverse(rate.hi), inverse(rate.lo)};
}

Estimate complement(const Estimate& share) {
  const auto rest = [](const std::optional<double>& value) -> std::optional<double> {
    if (!value) return std::nullopt;
    return 1 - *value;
  };
  return {rest(share.mean), rest(share.hi), rest(share.lo)};
}

}  // namespace flatline::qos
