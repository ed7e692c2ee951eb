#include "fit/maximise.hpp"

#include <algorithm>
#include <cmath>
#include <limits>

namespace flatline::fit {
namespace {

using Eigen::Index;
using Eigen::MatrixXd;
using Eigen::VectorXd;

constexpr int kClimbSteps = 200;
constexpr double kWorthAStep = 1e-12;  // Gain that is not worth a step, as a share of the height.
constexpr double kLongestStep = 2;
constexpr double kDifference = 5e-4;  // Of the derivatives.
constexpr double kLeastFraction = 1e-9;
constexpr double kRidge = 1e-10;
constexpr int kProfileSteps = 25;
constexpr double kProfileError = 0.005;  // Of the root of the loss, relative.

// Whether the variable may move: not held, and not pressed against a bound.
std::vector<Index> free_of(const Hill& hill, const VectorXd& at, const VectorXd& gradient,
                           const std::vector<bool>& fixed) {
  std::vector<Index> free;
  for (Index i = 0; i < at.size(); ++i) {
    const bool pressed = (at[i] <= hill.least[i] && gradient[i] < 0) ||
                         (at[i] >= hill.largest[i] && gradient[i] > 0);
    if (!fixed[static_cast<std::size_t>(i)] && !pressed) free.push_back(i);
  }
  return free;
}

VectorXd newton_step(const MatrixXd& curvature, const VectorXd& gradient,
                     const std::vector<Index>& free) {
  const auto d = static_cast<Index>(free.size());
  MatrixXd part(d, d);
  VectorXd pull(d);
  for (Index i = 0; i < d; ++i) {
    const Index from = free[static_cast<std::size_t>(i)];
    pull[i] = gradient[from];
    for (Index j = 0; j < d; ++j) part(i, j) = curvature(from, free[static_cast<std::size_t>(j)]);
    part(i, i) = part(i, i) * (1 + kRidge) + kRidge;
  }
  const VectorXd solved = part.ldlt().solve(pull);
  const double longest = solved.cwiseAbs().maxCoeff();
  VectorXd limited = solved.cwiseMax(-kLongestStep).cwiseMin(kLongestStep);
  // Cutting single variables can turn a step downhill: then all of it is shortened.
  if (longest > kLongestStep && limited.dot(pull) <= 0) limited = solved * (kLongestStep / longest);
  VectorXd step = VectorXd::Zero(gradient.size());
  for (Index i = 0; i < d; ++i) {
    step[free[static_cast<std::size_t>(i)]] = limited[i];
  }
  return step;
}

// What the change of the gradient over a step tells of the curvature; damped, so that it stays
// downwards in every direction (Powell 1978).
void learn(MatrixXd& curvature, const VectorXd& step, VectorXd gradient_lost) {
  const VectorXd expected = curvature * step;
  const double assumed = step.dot(expected);
  const double told = step.dot(gradient_lost);
  if (!(assumed > 0) || !std::isfinite(told)) return;
  if (told < 0.2 * assumed) {
    gradient_lost = expected + 0.8 * assumed / (assumed - told) * (gradient_lost - expected);
  }
  curvature += gradient_lost * gradient_lost.transpose() / step.dot(gradient_lost) -
               expected * expected.transpose() / assumed;
}

VectorXd gradient_at(const Hill& hill, const VectorXd& at, const std::vector<bool>& fixed) {
  VectorXd gradient = VectorXd::Zero(at.size());
  for (Index i = 0; i < at.size(); ++i) {
    if (fixed[static_cast<std::size_t>(i)]) continue;
    const VectorXd move = kDifference * VectorXd::Unit(at.size(), i);
    gradient[i] = (hill.height(at + move) - hill.height(at - move)) / (2 * kDifference);
  }
  return gradient;
}

// Downwards: minus the second derivatives, 0 for what is held.
MatrixXd curvature_at(const Hill& hill, const VectorXd& at, const std::vector<bool>& fixed) {
  const Index d = at.size();
  MatrixXd curvature = MatrixXd::Zero(d, d);
  for (Index i = 0; i < d; ++i) {
    if (fixed[static_cast<std::size_t>(i)]) continue;
    const VectorXd move = kDifference * VectorXd::Unit(d, i);
    const VectorXd up = gradient_at(hill, at + move, fixed);
    curvature.col(i) = (gradient_at(hill, at - move, fixed) - up) / (2 * kDifference);
  }
  return (curvature + curvature.transpose()) / 2;
}

// The same curvature bent downwards in every direction.
MatrixXd bent_down(const MatrixXd& curvature) {
  if (!curvature.allFinite()) return MatrixXd::Identity(curvature.rows(), curvature.cols());
  const Eigen::SelfAdjointEigenSolver<MatrixXd> eigen(curvature);
  const MatrixXd& axes = eigen.eigenvectors();
  return axes * eigen.eigenvalues().cwiseAbs().asDiagonal() * axes.transpose();
}

Top climb(const Hill& hill, const VectorXd& start, const std::vector<bool>& fixed,
          const MatrixXd* curvature = nullptr) {
  Top top{start, hill.height(start), gradient_at(hill, start, fixed), {}, fixed};
  top.curvature = curvature != nullptr ? *curvature : bent_down(curvature_at(hill, start, fixed));
  double fraction = 1;
  for (int k = 0; k < kClimbSteps && fraction > kLeastFraction; ++k) {
    const auto free = free_of(hill, top.at, top.gradient, fixed);
    if (free.empty()) break;
    const VectorXd step = fraction * newton_step(top.curvature, top.gradient, free);
    const VectorXd next = (top.at + step).cwiseMax(hill.least).cwiseMin(hill.largest);
    const double gain = top.gradient.dot(next - top.at) / 2;
    if (!(gain > kWorthAStep * fraction * (1 + std::abs(top.value)))) break;
    const double value = hill.height(next);
    if (value > top.value) {
      const VectorXd gradient = gradient_at(hill, next, fixed);
      learn(top.curvature, next - top.at, top.gradient - gradient);
      top.at = next;
      top.value = value;
      top.gradient = gradient;
      fraction = std::min(1.0, 4 * fraction);
    } else {
      fraction /= 4;
    }
  }
  return top;
}

}  // namespace

Top maximise(const Hill& hill, const std::vector<VectorXd>& starts,
             const std::vector<bool>& fixed) {
  Top best;
  best.value = -std::numeric_limits<double>::infinity();
  for (const VectorXd& start : starts) {
    Top top = climb(hill, start, fixed);
    if (top.value > best.value) best = std::move(top);
  }
  return best;
}

VectorXd profile_end(const Hill& hill, const Top& top, Index i, bool up, double loss) {
  const double bound = up ? hill.largest[i] : hill.least[i];
  const double sign = up ? 1 : -1;
  std::vector<bool> fixed = top.fixed;
  fixed[static_cast<std::size_t>(i)] = true;
  auto free = free_of(hill, top.at, VectorXd::Zero(top.at.size()), fixed);
  // First guess: the quadratic of the curvature, the rest moving along with variable i.
  VectorXd along = VectorXd::Zero(top.at.size());
  along[i] = 1;
  if (!free.empty()) along += newton_step(top.curvature, -top.curvature.col(i), free);
  const double curvature = along.dot(top.curvature * along);
  const double root = std::sqrt(loss);
  // At a top pressed against its bound the function falls in a straight line at first.
  const double slope = std::abs(top.gradient[i]);
  const double fall = slope + std::sqrt(slope * slope + std::max(curvature, 1e-12) * loss);
  double move = std::clamp(loss / fall, 1e-12, 3.0);
  double inside = 0, outside = std::numeric_limits<double>::infinity();
  const double whole = std::max(0.0, sign * (bound - top.at[i]));
  Top here = top;
  double reached = 0;
  for (int k = 0; k < kProfileSteps; ++k) {
    move = std::min(move, whole);
    VectorXd start = here.at + along * (sign * (move - reached));
    start = start.cwiseMax(hill.least).cwiseMin(hill.largest);
    start[i] = std::clamp(top.at[i] + sign * move, hill.least[i], hill.largest[i]);
    here = climb(hill, start, fixed, &top.curvature);
    reached = move;
    const double fallen = std::sqrt(std::max(0.0, 2 * (top.value - here.value)));
    if (std::abs(fallen - root) < kProfileError * root) break;
    (fallen < root ? inside : outside) = move;
    if (fallen < root && move >= whole) break;
    if (outside - inside < 1e-9 * std::max(1.0, whole)) break;
    // The root of the loss is nearly proportional to the move.
    move = fallen > 0 ? std::min(move * root / fallen, 4 * move) : 4 * move;
    if (!(move > inside && move < outside)) {
      move = std::isinf(outside) ? 2 * inside : 0.5 * (inside + outside);
    }
  }
  return here.at;
}

std::vector<double> standard_errors(const Hill& hill, const Top& top) {
  MatrixXd curvature = curvature_at(hill, top.at, top.fixed);
  std::vector<double> errors(top.fixed.size(), std::numeric_limits<double>::infinity());
  for (Index i = 0; i < top.at.size(); ++i) {
    if (top.fixed[static_cast<std::size_t>(i)]) curvature(i, i) = 1;
  }
  const Eigen::LLT<MatrixXd> factor(curvature);
  if (!curvature.allFinite() || factor.info() != Eigen::Success) return errors;
  const MatrixXd covariance = factor.solve(MatrixXd::Identity(top.at.size(), top.at.size()));
  for (std::size_t i = 0; i < errors.size(); ++i) {
    const auto at = static_cast<Index>(i);
    if (!top.fixed[i]) errors[i] = std::sqrt(covariance(at, at));
  }
  return errors;
}

}  // namespace flatline::fit
