#pragma once
// The largest value of a smooth function of a few variables inside a box, and how far it falls when
// one of them moves (profile likelihood). Derivatives are differences, nothing is random: equal
// input gives equal output.

#include <Eigen/Dense>
#include <functional>
#include <vector>

namespace flatline::fit {

/// A function, mostly a log-likelihood, of logarithms or other variables that change it noticeably
/// when they move by a tenth or so. It is asked for values a thousandth beyond the box, too.
struct Hill {
  std::function<double(const Eigen::VectorXd&)> height;
  Eigen::VectorXd least, largest;
};

struct Top {
  Eigen::VectorXd at;
  double value = 0;
  Eigen::VectorXd gradient;   ///< 0 for variables that were held.
  Eigen::MatrixXd curvature;  ///< Downwards, as learnt on the way.
  std::vector<bool> fixed;    ///< Variables that were held.
};

/// The best place from each of `starts`: a quasi-Newton climb (Broyden, Fletcher, Goldfarb, Shanno)
/// from the curvature at the start on. `fixed` variables stay as they start. The value is -infinity
/// if the function has none at any start.
Top maximise(const Hill& hill, const std::vector<Eigen::VectorXd>& starts,
             const std::vector<bool>& fixed);

/// The whole place where variable `i` has moved (up or down) so far that twice the loss of
/// likelihood is `loss`, all other free variables at their best; or where it meets its bound.
Eigen::VectorXd profile_end(const Hill& hill, const Top& top, Eigen::Index i, bool up, double loss);

/// The asymptotic standard error of each variable of a log-likelihood, from the curvature at the
/// top; infinite for all if that is not a regular maximum, and for those that were held.
std::vector<double> standard_errors(const Hill& hill, const Top& top);

}  // namespace flatline::fit
