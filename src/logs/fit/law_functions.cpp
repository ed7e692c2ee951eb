#include "fit/law_functions.hpp"

#include <algorithm>
#include <boost/math/distributions/exponential.hpp>
#include <boost/math/distributions/gamma.hpp>
#include <boost/math/distributions/lognormal.hpp>
#include <boost/math/distributions/normal.hpp>
#include <boost/math/distributions/pareto.hpp>
#include <boost/math/distributions/uniform.hpp>
#include <boost/math/distributions/weibull.hpp>
#include <cmath>

#include "base/portable.hpp"
#include "fit/law.hpp"
#include "flatline/base/check.hpp"

namespace flatline::fit {
namespace {

using random::Distribution;
using random::Family;

namespace bm = boost::math;
// What over- or underflows is 0 or infinity here, never an exception.
using Policy = bm::policies::policy<bm::policies::domain_error<bm::policies::ignore_error>,
                                    bm::policies::overflow_error<bm::policies::ignore_error>,
                                    bm::policies::underflow_error<bm::policies::ignore_error>,
                                    bm::policies::denorm_error<bm::policies::ignore_error>,
                                    bm::policies::evaluation_error<bm::policies::ignore_error>,
                                    bm::policies::promote_double<false>>;

/// Boost computes with portable numbers, so that a fit is the same on every processor.
using Number = portable::Real;

/// What `use` makes of the law as Boost has it, without `plus`.
template <typename Use>
double with_law(const RealLaw& law, double log_a, const Use& use) {
  const auto used = [&use](const auto& boost) { return Number(use(boost)).value(); };
  switch (law.family) {
    case Family::uniform:
      return used(bm::uniform_distribution<Number, Policy>(law.a, law.b));
    case Family::exponential:
      return used(bm::exponential_distribution<Number, Policy>(1 / law.a));
    case Family::normal:
      return used(bm::normal_distribution<Number, Policy>(law.a, law.b));
    case Family::lognormal:
      return used(bm::lognormal_distribution<Number, Policy>(log_a, law.b));
    case Family::weibull:
      return used(bm::weibull_distribution<Number, Policy>(law.b, law.a));
    case Family::pareto:
      return used(bm::pareto_distribution<Number, Policy>(law.a, law.b));
    default:
      FLATLINE_CHECK(law.family == Family::gamma, "a closed-form law");
      return used(bm::gamma_distribution<Number, Policy>(law.b, law.a));
  }
}

double below(const RealLaw& law, double log_a, double y) {
  return with_law(law, log_a, [y](const auto& boost) { return cdf(boost, Number(y)); });
}
double above(const RealLaw& law, double log_a, double y) {
  return with_law(law, log_a, [y](const auto& boost) { return cdf(complement(boost, Number(y))); });
}

}  // namespace

RealLaw real_law(const Distribution& law) {
  const bool two_durations = law.family == Family::uniform || law.family == Family::normal;
  return {law.family, static_cast<double>(law.value.ns),
          two_durations ? static_cast<double>(law.second.ns) : law.shape,
          static_cast<double>(law.plus.ns)};
}

ClosedLaw::ClosedLaw(const RealLaw& law) : law_(law) {
  if (law.family == Family::lognormal) log_a_ = portable::log(law.a);
  if (law.family != Family::normal) return;
  cut_ = below(law, 0, 0);
  kept_ = above(law, 0, 0);
}

Tails ClosedLaw::tails(double ns) const {
  const double y = ns - law_.plus;
  if (!(y > 0)) return {0, 1};
  // Only the tail on this side of the middle is computed: it costs as much as all else together.
  const double middle = law_.family == Family::gamma ? law_.a * law_.b : law_.a;
  if (y < middle) {
    const double lower = std::max(0.0, (below(law_, log_a_, y) - cut_) / kept_);
    return {lower, 1 - lower};
  }
  const double upper = above(law_, log_a_, y) / kept_;
  return {1 - upper, upper};
}

double ClosedLaw::quantile(double p, bool upper) const {
  // From the end that is nearer, where probabilities keep their digits.
  const double from_below = upper ? 1 : cut_ + p * kept_;
  const double from_above = (upper ? p : 1 - p) * kept_;
  const double y = with_law(law_, log_a_, [&](const auto& boost) {
    return from_below <= 0.5 ? bm::quantile(boost, Number(from_below))
                             : bm::quantile(complement(boost, Number(from_above)));
  });
  return law_.plus + std::max(0.0, y);
}

Tails tails_of(const RealLaw& law, double ns) {
  return ClosedLaw(law).tails(ns);
}

LawFunctions::LawFunctions(const Distribution& law) : closed_(real_law(law)) {
  FLATLINE_CHECK(law.family != Family::mixture, "a law that is no mixture");
  if (law.family == Family::empirical) {
    FLATLINE_CHECK(law.values.size() > 0, "an empirical law with values");
    sorted_ = law.values.all();
    std::sort(sorted_.begin(), sorted_.end());
  } else if (law.family == Family::constant ||
             (law.family == Family::normal && law.second.ns == 0) ||
             (law.family == Family::uniform && law.second <= law.value)) {
    sorted_ = {law.value.ns};  // Without width it is one value.
  }
}

Tails LawFunctions::tails(double ns) const {
  if (sorted_.empty()) return closed_.tails(ns);
  const auto after = std::partition_point(sorted_.begin(), sorted_.end(), [&](std::int64_t v) {
    return static_cast<double>(v) <= ns - closed_.plus();
  });
  const auto n = static_cast<double>(sorted_.size());
  return {static_cast<double>(after - sorted_.begin()) / n,
          static_cast<double>(sorted_.end() - after) / n};
}

double LawFunctions::quantile(double p, bool upper) const {
  FLATLINE_CHECK(p > 0 && p < 1, "a probability between 0 and 1");
  if (!sorted_.empty()) {
    const auto n = static_cast<double>(sorted_.size());
    // The least k with k / n >= p; rounding of p n must not step over a whole number.
    const double k = upper ? n - std::floor(p * n * (1 + 1e-15)) : std::ceil(p * n * (1 - 1e-15));
    const auto index = static_cast<std::size_t>(std::clamp(k, 1.0, n)) - 1;
    return closed_.plus() + static_cast<double>(sorted_[index]);
  }
  return closed_.quantile(p, upper);
}

double survival(const Distribution& law, double ns) {
  return LawFunctions(law).tails(ns).upper;
}

double quantile(const Distribution& law, double p) {
  FLATLINE_CHECK(p > 0 && p < 1, "a probability between 0 and 1");
  // 1 - p is exact for p >= 1/2.
  return LawFunctions(law).quantile(p <= 0.5 ? p : 1 - p, p > 0.5);
}

std::int64_t recorded_quantile(std::span<const std::int64_t> sorted_ns, double share) {
  FLATLINE_CHECK(!sorted_ns.empty() && share >= 0 && share <= 1, "values and a share of them");
  // What rounding adds to a whole rank is taken off again.
  const double rank = std::ceil(share * static_cast<double>(sorted_ns.size()) * (1 - 1e-14));
  return sorted_ns[static_cast<std::size_t>(std::max(rank, 1.0)) - 1];
}

double farthest_tail(std::int64_t n) {
  FLATLINE_CHECK(n > 0, "recorded values");
  return 0.01 / static_cast<double>(n);
}

}  // namespace flatline::fit
