#pragma once
// One family as a likelihood of cells, and where to begin to climb it.

#include <Eigen/Dense>
#include <vector>

#include "fit/cells.hpp"
#include "fit/law_functions.hpp"
#include "fit/maximise.hpp"

namespace flatline::fit {

/// The log-likelihood of the cells as a function of coordinates that change it noticeably when they
/// move by a tenth. All laws but the normal begin at some L, e^v below b1, the first bound; `v` is
/// the last coordinate:
///   exponential                ln mean, v
///   lognormal, gamma, weibull  ln a, ln b, v
///   pareto                     ln(scale / L), ln shape, v     plus = L - scale
///   uniform                    ln(upper - bn), v              bn: see last_within
///   normal                     mean / m, ln deviation         m: standard deviation of the values
class LawModel : public Hill {
 public:
  /// REQUIRES: a closed-form family; at least two cells that hold something.
  LawModel(random::Family family, const Cells& cells);
  LawModel(const LawModel&) = delete;

  [[nodiscard]] RealLaw law(const Eigen::VectorXd& at) const;

  /// Which coordinate sets `plus`, 0 at its upper bound; -1: the family has none.
  [[nodiscard]] Eigen::Index plus() const;

  /// Whether coordinate i is an end of the law's range that the density jumps to at this place:
  /// such an end is known to 1 / n, all else to 1 / sqrt(n).
  [[nodiscard]] bool is_abrupt(Eigen::Index i, const Eigen::VectorXd& at) const;

  /// Good places to begin: the one without `plus`, then the best few of a grid of it.
  [[nodiscard]] std::vector<Eigen::VectorXd> starts(bool with_plus) const;

 private:
  [[nodiscard]] double log_likelihood(const Eigen::VectorXd& at) const;
  [[nodiscard]] Eigen::VectorXd start_at(double plus) const;
  [[nodiscard]] double last_within() const;
  void set_bounds();

  random::Family family_;
  const Cells& cells_;
  std::vector<double> middles_;  ///< A typical value of each cell, ns.
  double unit_ = 1;              ///< Standard deviation of the values, ns.
};

/// Whether the density vanishes at the least value, and so smoothly that this value is as regular a
/// parameter as others.
bool begins_smoothly(const RealLaw& law);

}  // namespace flatline::fit
