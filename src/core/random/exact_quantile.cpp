#include "random/exact_quantile.hpp"

#include <algorithm>
#include <array>
#include <boost/math/special_functions/erf.hpp>
#include <boost/math/special_functions/gamma.hpp>
#include <boost/multiprecision/cpp_bin_float.hpp>
#include <cmath>
#include <concepts>
#include <limits>
#include <map>
#include <utility>

#include "flatline/base/check.hpp"

namespace flatline::random {
namespace {

namespace bm = boost::math;
using Exact = boost::multiprecision::cpp_bin_float_50;
// What overflows is refused by the caller, what underflows rounds to 0: neither may throw.
using Policy = bm::policies::policy<bm::policies::overflow_error<bm::policies::ignore_error>,
                                    bm::policies::underflow_error<bm::policies::ignore_error>,
                                    bm::policies::promote_double<false>>;

// Boost 1.74 computes the limits of a number on first use, without a lock. It prepares those of
// Exact when the program starts, but not those of the type that its logarithm uses inside. A second
// thread could read an epsilon that is half written, and end a series too early.
void prepare_limits() {
  using Inner = boost::multiprecision::number<Exact::backend_type, boost::multiprecision::et_on>;
  using Limits = std::numeric_limits<Inner>;
  [[maybe_unused]] static const std::array<Inner, 6> once{Limits::min(),      Limits::max(),
                                                          Limits::epsilon(),  Limits::round_error(),
                                                          Limits::infinity(), Limits::quiet_NaN()};
}

constexpr int kKeptBits = 36;
// Bounds of the error of the double formulas, more than ten times what was measured
// (DECISIONS.md): relative to the value, and for the cut normal, which may cancel, to the sum
// of its terms.
constexpr double kFormulaError = 2e-13;
constexpr double kNormalError = 1e-14;

template <std::floating_point Real>
Real inverse_erfc(Real q) {
  return bm::erfc_inv(q, Policy());
}

// Two steps of Newton's double the 16 digits of a double twice. Boost has a function for it, too,
// but prepares that whenever a program starts, which takes longer than many a command.
Exact inverse_erfc(const Exact& q) {
  Exact x = inverse_erfc(static_cast<double>(q));
  for (int step = 0; step < 2; ++step) {
    const Exact slope = 2 * exp(Exact(-x * x)) / sqrt(bm::constants::pi<Exact>());
    x += (bm::erfc(x, Policy()) - q) / slope;
  }
  return x;
}

// The value that a normal variable passes (upper) or stays below with probability p.
template <typename Real>
Real normal_quantile(const Real& p, bool upper) {
  using std::sqrt;
  const Real z = sqrt(Real(2)) * inverse_erfc(Real(2 * p));
  return upper ? z : Real(-z);
}

template <typename Real>
Real cut_normal(const Real& mean, const Real& deviation, const Real& p, bool upper) {
  using std::sqrt;
  const Real below_zero = bm::erfc(Real(mean / (deviation * sqrt(Real(2)))), Policy()) / 2;
  const Real kept = 1 - below_zero;
  if (upper) return mean + deviation * normal_quantile(Real(p * kept), true);
  const Real from_below = below_zero + p * kept;
  if (from_below <= Real(0.5)) return mean + deviation * normal_quantile(from_below, false);
  return mean + deviation * normal_quantile(Real((1 - p) * kept), true);
}

template <typename Real>
Real lognormal_quantile(const Distribution& law, const Real& p, bool upper) {
  using std::exp;
  return static_cast<Real>(law.value.ns) * exp(Real(Real(law.shape) * normal_quantile(p, upper)));
}

// -log(1 - q), q the probability of the law below the quantile.
double hazard_at(double p, bool upper) {
  return upper ? -std::log(p) : -std::log1p(-p);
}

// A logarithm of 50 digits costs as much as a thousand doubles, and all laws ask for the same few.
const Exact& hazard_at(const Exact& p, bool upper) {
  thread_local std::map<std::pair<double, bool>, Exact> known;
  const auto [place, is_new] = known.try_emplace({static_cast<double>(p), upper});
  if (is_new) place->second = upper ? Exact(-log(p)) : Exact(-log1p(Exact(-p)));
  return place->second;
}

template <typename Real>
Real quantile(const Distribution& law, const Real& p, bool upper) {
  using std::exp;
  using std::pow;
  const auto scale = static_cast<Real>(law.value.ns);
  const Real hazard = hazard_at(p, upper);
  switch (law.family) {
    case Family::exponential:
      return scale * hazard;
    case Family::normal:
      return cut_normal(scale, static_cast<Real>(law.second.ns), p, upper);
    case Family::lognormal:
      return lognormal_quantile(law, p, upper);
    case Family::weibull:
      return scale * pow(hazard, Real(Real(1) / Real(law.shape)));
    case Family::pareto:
      return scale * exp(Real(hazard / Real(law.shape)));
    case Family::gamma:
      // reaches() needs no inverse in 50 digits, which would take seconds to compile.
      if constexpr (std::floating_point<Real>) {
        return scale * (upper ? bm::gamma_q_inv(Real(law.shape), p, Policy())
                              : bm::gamma_p_inv(Real(law.shape), p, Policy()));
      }
      [[fallthrough]];
    default:
      FLATLINE_CHECK(false, "a closed-form law");
      return Real(0);
  }
}

// Whether a lognormal quantile lies at `value` or above it, if the 11 further bits of x86's long
// double tell. They nearly always do, and spare an error function in 50 digits.
std::optional<bool> clearly_reaches(const Distribution& law, double value, double p, bool upper) {
  if constexpr (std::numeric_limits<long double>::digits == 64) {
    const auto quantile = lognormal_quantile<long double>(law, p, upper);
    if (std::abs(quantile - value) > kFormulaError / 256 * value) return quantile > value;
  }
  return std::nullopt;
}

// Whether the quantile lies at `tie` or above it, as 50 digits decide.
bool reaches(const Distribution& law, double tie, double p, bool upper) {
  if (law.family == Family::lognormal) {
    if (const std::optional<bool> clear = clearly_reaches(law, tie, p, upper)) return *clear;
  }
  const Exact value = tie;
  if (law.family != Family::gamma) return quantile<Exact>(law, Exact(p), upper) >= value;
  // One incomplete gamma function costs a sixth of inverting it.
  const Exact x = value / law.value.ns;
  return upper ? bm::gamma_q(Exact(law.shape), x, Policy()) >= p
               : bm::gamma_p(Exact(law.shape), x, Policy()) <= p;
}

double error_bound(const Distribution& law, double value) {
  if (law.family != Family::normal) return kFormulaError * value;
  return kNormalError *
         (static_cast<double>(law.value.ns) + static_cast<double>(law.second.ns) + std::abs(value));
}

}  // namespace

std::optional<std::int64_t> rounded_quantile(const Distribution& law, double p, bool upper) {
  prepare_limits();
  const double value = quantile<double>(law, p, upper);
  if (!(value < std::ldexp(1.0, 62))) return std::nullopt;
  const int exponent = value >= 1 ? std::ilogb(value) : 0;
  const int drop = std::max(0, exponent + 1 - kKeptBits);
  const double unit = std::ldexp(1.0, -drop);  // exact, and so is each product with it
  const double scaled = std::max(0.0, value * unit);
  const double below = std::floor(scaled);
  const double from_tie = scaled - below - 0.5;
  const double error = error_bound(law, value) * unit;
  if (error >=
      0.5) {  // not even the two neighbours are certain: a cut normal much wider than its quantile
    const Exact exact = ldexp(quantile<Exact>(law, Exact(p), upper), -drop);
    return static_cast<std::int64_t>(floor(Exact(exact + 0.5))) << drop;
  }
  bool up = from_tie >= 0;
  if (std::abs(from_tie) <= error) {
    up = reaches(law, std::ldexp(below + 0.5, drop), p, upper);
  }
  return (static_cast<std::int64_t>(below) + (up ? 1 : 0)) << drop;
}

}  // namespace flatline::random
