#pragma once
// Distribution functions of laws, prepared once: an empirical law is sorted here and not at every
// call.

#include <vector>

#include "flatline/random/distribution.hpp"

namespace flatline::fit {

/// A closed-form law with real parameters in ns. `a`: uniform's lower end, the mean of exponential
/// and normal, lognormal's median, else the scale. `b`: uniform's upper end, normal's deviation,
/// else shape or sigma.
struct RealLaw {
  random::Family family = random::Family::exponential;
  double a = 0;
  double b = 0;
  double plus = 0;
};
RealLaw real_law(const random::Distribution& law);

/// Pr(X <= ns) and Pr(X > ns), each without cancellation where it is small (the lower one of the
/// cut normal only to an absolute 1e-16).
struct Tails {
  double lower = 0;
  double upper = 1;
};
Tails tails_of(const RealLaw& law, double ns);

/// The same for many values of one law: what they share is computed once.
class ClosedLaw {
 public:
  explicit ClosedLaw(const RealLaw& law);
  [[nodiscard]] Tails tails(double ns) const;
  /// As that of LawFunctions.
  [[nodiscard]] double quantile(double p, bool upper) const;
  [[nodiscard]] double plus() const { return law_.plus; }

 private:
  RealLaw law_;
  double log_a_ = 0;  ///< Of a lognormal law.
  double cut_ = 0;    ///< The part of a normal law below 0, where it is cut off,
  double kept_ = 1;   ///< and the part above.
};

/// Any law but mixtures, which nobody fits.
class LawFunctions {
 public:
  explicit LawFunctions(const random::Distribution& law);
  [[nodiscard]] Tails tails(double ns) const;
  /// The least ns with Pr(X <= ns) >= p, or Pr(X > ns) <= p if `upper`; 0 < p < 1.
  [[nodiscard]] double quantile(double p, bool upper) const;

 private:
  ClosedLaw closed_;
  std::vector<std::int64_t> sorted_;  ///< Empirical; one value for a constant.
};

}  // namespace flatline::fit
