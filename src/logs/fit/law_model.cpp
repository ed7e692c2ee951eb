#include "fit/law_model.hpp"

#include <algorithm>
#include <cmath>

#include "base/portable.hpp"

namespace flatline::fit {

using Eigen::Index;
using Eigen::VectorXd;
using random::Family;

bool begins_smoothly(const RealLaw& law) {
  const bool powered = law.family == Family::gamma || law.family == Family::weibull;
  return law.family == Family::lognormal || (powered && law.b >= 2);
}

LawModel::LawModel(Family family, const Cells& cells) : family_(family), cells_(cells) {
  const std::vector<double>& b = cells.bounds;
  middles_.push_back(b.front());
  for (std::size_t j = 1; j < b.size(); ++j) middles_.push_back(0.5 * (b[j - 1] + b[j]));
  middles_.push_back(b.back());
  double sum = 0;
  double squares = 0;
  for (std::size_t j = 0; j < middles_.size(); ++j) sum += cells.weights[j] * middles_[j];
  const double mean = sum / cells.total;
  for (std::size_t j = 0; j < middles_.size(); ++j) {
    squares += cells.weights[j] * (middles_[j] - mean) * (middles_[j] - mean);
  }
  unit_ = std::max(0.5, std::sqrt(squares / cells.total));
  set_bounds();
  height = [this](const VectorXd& at) { return log_likelihood(at); };
}

// The last bound that values lie beyond: a uniform law ends somewhere above. Values tied at the top
// fill a cell; others leave the weight of a spacing beyond the last.
double LawModel::last_within() const {
  const std::vector<double>& b = cells_.bounds;
  return cells_.weights.back() > 0 ? b.back() : b[b.size() - 2];
}

void LawModel::set_bounds() {
  constexpr double kLeastLogScale = -1.0;  // e^-1 ns: what rounds to 0 is refused later
  constexpr double kLargestLogScale = 50;  // ns; beyond every time
  constexpr double kLeastLogGap = -14;     // e^v: a millionth of a nanosecond
  constexpr double kLogShape = 9;          // e^9 = 8103, below gamma's largest shape
  constexpr double kLeastLogShape = -4;
  constexpr double kLeastLogRatio = -25;
  const double first = portable::log(cells_.bounds.front());
  const bool shaped = plus() >= 0 && family_ != Family::exponential;
  least.resize(shaped ? 3 : 2);
  largest.resize(least.size());
  if (family_ == Family::normal) {
    least << 0, kLeastLogScale;
    largest << 1e9, kLargestLogScale;
  } else if (family_ == Family::uniform) {
    least << kLeastLogGap, kLeastLogGap;
    largest << kLargestLogScale, first;
  } else if (family_ == Family::exponential) {
    least << kLeastLogScale, kLeastLogGap;
    largest << kLargestLogScale, first;
  } else if (family_ == Family::pareto) {
    least << kLeastLogRatio, kLeastLogShape, kLeastLogGap;
    largest << 0, kLogShape, first - 1e-6;
  } else {
    least << kLeastLogScale, kLeastLogShape, kLeastLogGap;
    largest << kLargestLogScale, kLogShape, first;
  }
}

Index LawModel::plus() const {
  if (family_ == Family::normal || family_ == Family::uniform) return -1;
  if (family_ == Family::exponential) return 1;
  return family_ == Family::pareto ? 0 : 2;
}

bool LawModel::is_abrupt(Index i, const VectorXd& at) const {
  if (family_ == Family::uniform) return true;
  return family_ != Family::normal && i == least.size() - 1 && !begins_smoothly(law(at));
}

RealLaw LawModel::law(const VectorXd& at) const {
  const Index v = least.size() - 1;
  if (family_ == Family::normal) return {family_, at[0] * unit_, portable::exp(at[1]), 0};
  const double begin = std::max(0.0, cells_.bounds.front() - portable::exp(at[v]));
  if (family_ == Family::pareto) {
    const double scale = begin * portable::exp(at[0]);
    return {family_, scale, portable::exp(at[1]), begin - scale};
  }
  const double least_value = at[v] >= largest[v] ? 0 : begin;  // Exactly 0 at the bound.
  if (family_ == Family::uniform)
    return {family_, least_value, last_within() + portable::exp(at[0]), 0};
  return {family_, portable::exp(at[0]), v == 2 ? portable::exp(at[1]) : 0, least_value};
}

double LawModel::log_likelihood(const VectorXd& at) const {
  constexpr double kLeastProbability = 1e-300;  // Below is rounding: it pulls at nothing.
  const double first = cells_.bounds.front();
  const RealLaw real = law(at);
  // From the law's beginning, so that nothing cancels near the least value.
  const double to_first = portable::exp(at[least.size() - 1]);
  RealLaw own{family_, real.a, real.b, 0};
  if (family_ == Family::uniform) own = {family_, 0, (real.b - first) + to_first, 0};
  if (family_ == Family::pareto) own = {Family::exponential, 1 / real.b, 0, 0};
  const ClosedLaw closed(own);
  const auto tails = [&](double x) {
    if (family_ == Family::normal) return closed.tails(x);
    const double beyond = (x - first) + to_first;
    return closed.tails(family_ == Family::pareto ? portable::log1p(beyond / real.a) : beyond);
  };
  double sum = 0;
  Tails before = cells_.floor > 0 ? tails(cells_.floor) : Tails{};
  for (std::size_t j = 0; j <= cells_.bounds.size(); ++j) {
    const Tails here = j < cells_.bounds.size() ? tails(cells_.bounds[j]) : Tails{1, 0};
    const double p = here.lower < 0.5 ? here.lower - before.lower : before.upper - here.upper;
    sum += cells_.weights[j] * portable::log(std::max(p, kLeastProbability));
    before = here;
  }
  return sum;
}

// Likelihood's solutions for a given `plus`, or what comes near them in closed form.
VectorXd LawModel::start_at(double plus) const {
  const double first = cells_.bounds.front();
  // The least of n lies about a mean distance / n above an end where the density jumps.
  const double to_first =
      family_ == Family::pareto ? std::min(0.5 * first, unit_ / cells_.total) : portable::exp(plus);
  const double scale = (first - to_first) * portable::exp(plus);  // Pareto's.
  double mean = 0, mean_log = 0, squares = 0, hazard = 0;
  for (std::size_t j = 0; j < middles_.size(); ++j) {
    const double share = cells_.weights[j] / cells_.total;
    const double y = j == 0 ? to_first / 2 : middles_[j] - first + to_first;
    const double log_y = portable::log(y);
    mean += share * y;
    mean_log += share * log_y;
    squares += share * log_y * log_y;
    hazard += share * portable::log1p(y / scale);
  }
  const double spread = std::sqrt(std::max(1e-12, squares - mean_log * mean_log));
  VectorXd at(least.size());
  switch (family_) {
    case Family::uniform: {  // The cells at both ends are as wide as their weights say.
      const double lower = cells_.weights.front();
      const double upper = cells_.weights.back() > 0 ? cells_.weights.back()
                                                     : cells_.weights[cells_.weights.size() - 2];
      const double density = (cells_.total - lower - upper) / (last_within() - first);
      at << portable::log(upper / density), portable::log(lower / density);
      break;
    }
    case Family::normal:
      at << (first - to_first + mean) / unit_, portable::log(unit_);
      break;
    case Family::exponential:
      at << portable::log(mean), plus;
      break;
    case Family::lognormal:
      at << mean_log, portable::log(spread), plus;
      break;
    case Family::weibull: {  // The logarithm has Gumbel's law.
      const double shape = 1.28255 / spread;
      at << mean_log + 0.577216 / shape, portable::log(shape), plus;
      break;
    }
    case Family::gamma: {  // The variance of the logarithm is 1 / (shape - 1/2), nearly.
      const double shape = 0.5 + 1 / (spread * spread);
      at << portable::log(mean / shape), portable::log(shape), plus;
      break;
    }
    default:
      at << plus, -portable::log(hazard), portable::log(to_first);
  }
  return at.cwiseMax(least).cwiseMin(largest);
}

std::vector<VectorXd> LawModel::starts(bool with_plus) const {
  constexpr int kGrid = 12;
  constexpr std::size_t kKept = 3;  // The one without `plus` is one of them.
  if (plus() < 0) return {start_at(0)};
  const double highest = largest[plus()];
  std::vector<VectorXd> best{start_at(highest)};
  if (!with_plus) return best;
  // From a tenth of the first distance between values (pareto: of a typical one) up to all.
  const double first = cells_.bounds.front();
  const double typical = family_ == Family::pareto ? std::max(unit_, cells_.tick) * 0.01 / first
                                                   : 0.1 * (cells_.bounds[1] - first);
  const double lowest = std::max(least[plus()], portable::log(typical));
  std::vector<std::pair<double, VectorXd>> ranked;
  for (int i = 0; i < kGrid && lowest < highest; ++i) {
    const VectorXd at = start_at(lowest + (highest - lowest) * i / kGrid);
    ranked.emplace_back(height(at), at);
  }
  std::stable_sort(ranked.begin(), ranked.end(),
                   [](const auto& x, const auto& y) { return x.first > y.first; });
  for (std::size_t i = 0; i < ranked.size() && best.size() < kKept; ++i) {
    best.push_back(ranked[i].second);
  }
  return best;
}

}  // namespace flatline::fit
