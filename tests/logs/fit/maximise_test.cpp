#include "fit/maximise.hpp"

#include <cmath>

#include "support/catch.hpp"

using Eigen::VectorXd;
using flatline::fit::Hill;
using flatline::fit::maximise;
using flatline::fit::standard_errors;

namespace {

constexpr double kFar = 1e9;

Hill unbounded(Eigen::Index d, std::function<double(const VectorXd&)> height) {
  return {std::move(height), VectorXd::Constant(d, -kFar), VectorXd::Constant(d, kFar)};
}

}  // namespace

TEST_CASE("The maximiser climbs a curved ridge to its top, with the errors of the formula there") {
  // Rosenbrock's valley upside down, the classic hard case: top (1, 1), Hessian -[802 -400; -400
  // 200], whose inverse has the diagonal 0.5 and 2.005 (ill conditioned).
  // A variable's unit is what changes the function noticeably: here 0.2, so derivatives step by
  // 1e-4.
  static constexpr double kUnit = 0.2;
  const Hill ridge = unbounded(2, [](const VectorXd& at) {
    const VectorXd x = kUnit * at;
    return -100 * std::pow(x[1] - x[0] * x[0], 2) - std::pow(1 - x[0], 2);
  });
  const auto top = maximise(ridge, {Eigen::Vector2d(-1.2, 1.0) / kUnit}, {false, false});
  // Central differences have an error of 1e-6 in the place where the gradient vanishes.
  CHECK(kUnit * top.at[0] == Approx(1).margin(1e-5));
  CHECK(kUnit * top.at[1] == Approx(1).margin(1e-5));
  const auto errors = standard_errors(ridge, top);
  CHECK(std::pow(kUnit * errors[0], 2) == Approx(0.5).epsilon(2e-3));
  CHECK(std::pow(kUnit * errors[1], 2) == Approx(2.005).epsilon(2e-3));
}

TEST_CASE("The maximiser stays where the function is defined") {
  const Hill f = unbounded(1, [](const VectorXd& x) { return 3 * std::log(x[0]) - x[0]; });
  const auto top = maximise(f, {VectorXd::Constant(1, 0.01)}, {false});
  CHECK(top.at[0] == Approx(3).epsilon(1e-6));  // h^2 with h = 5e-4
  CHECK(standard_errors(f, top)[0] == Approx(std::sqrt(3)).epsilon(1e-4));
}

TEST_CASE("A flat direction has no standard error") {
  const Hill f = unbounded(2, [](const VectorXd& x) { return -x[0] * x[0]; });
  const auto top = maximise(f, {Eigen::Vector2d(1, 1)}, {false, false});
  CHECK(top.at[0] == Approx(0).margin(1e-6));
  CHECK(std::isinf(standard_errors(f, top)[1]));
}
