// Draws for correlated delays. The normal score of a message keeps a part of the previous score,
// which decays exponentially with the time between them, and adds fresh noise for the rest.
#include "world/correlated_draws.hpp"

#include <algorithm>
#include <bit>
#include <cmath>

#include "base/exp_steps.hpp"
#include "base/lanes.hpp"
#include "base/plain_math.hpp"
#include "world/normal.hpp"
#include "world/part.hpp"

namespace flatline::world {
namespace {

double exponent_of(double gap_ns, double tau_ns) {
  return -gap_ns / tau_ns;
}

double renewed_share(double keep) {
  return std::sqrt((1 - keep) * (1 + keep));
}

// 2^whole, put together from its bits. REQUIRES: -1022 <= whole <= 1023.
double power_of_two(double whole) {
  return std::bit_cast<double>(std::bit_cast<std::uint64_t>(whole + (0x1p52 + 1023)) << 52);
}

// Replaces each x by plain_exp(x). REQUIRES: x <= 0.
void take_exp(double* x, std::size_t n) {
  // e^x is 0 from here on.
  constexpr double kLeast = -800;
  // The power of two is split into two factors, so that it can reach subnormal doubles. The first
  // product is exact, so the result is rounded only once.
  constexpr double kFirstScale = 512;
  ForPart<double> rest, scale;
  for (std::size_t i = 0; i < n; ++i) {
    const double bounded = std::max(x[i], kLeast), multiple = exp_steps::multiple_of(bounded);
    rest[i] = exp_steps::rest_of(bounded, multiple);
    scale[i] = power_of_two(multiple + kFirstScale);
    x[i] = 1;
  }
  // Three terms in each pass: the divisions of many messages overlap.
  static_assert(exp_steps::kTerms % 3 == 0);
#pragma GCC unroll 6
  for (int k = exp_steps::kTerms; k >= 1; k -= 3) {
    for (std::size_t i = 0; i < n; ++i) {
      const double sum = exp_steps::with_term(x[i], rest[i], k);
      x[i] = exp_steps::with_term(exp_steps::with_term(sum, rest[i], k - 1), rest[i], k - 2);
    }
  }
  for (std::size_t i = 0; i < n; ++i) x[i] = x[i] * scale[i] * power_of_two(-kFirstScale);
}

}  // namespace

const CorrelatedDraws::Weights& CorrelatedDraws::after(Duration gap) {
  if (gap != gap_) {
    gap_ = gap;
    weights_.keep = plain_exp(exponent_of(static_cast<double>(gap.ns), tau_ns_));
    weights_.renew = renewed_share(weights_.keep);
  }
  return weights_;
}

std::uint64_t CorrelatedDraws::next(SimInstant t, std::uint64_t fresh) {
  const double innovation = normal_from(fresh);
  if (!last_) {
    score_ = innovation;
  } else {
    const Weights& weights = after(t - *last_);
    score_ = weights.keep * score_ + weights.renew * innovation;
  }
  last_ = t;
  return normal_rank(score_);
}

void CorrelatedDraws::next_run(std::span<const SimInstant> sent, std::span<std::uint64_t> bits) {
  // The gap of the first message reaches back before the run, so next() handles it.
  bits[0] = next(sent[0], bits[0]);
  const std::size_t n = sent.size() - 1;
  if (n == 0) return;
  ForPart<double> scores, keep;
  normals_from(bits.subspan(1), std::span(scores).first(n));
  lanes::run([&, tau_ns = tau_ns_] {
    const Duration gap = sent[1] - sent[0];
    std::int64_t differences = 0;
    for (std::size_t i = 0; i < n; ++i) differences |= (sent[i + 1] - sent[i] - gap).ns;
    if (differences == 0) {
      const Weights weights = after(gap);
      for (std::size_t i = 0; i < n; ++i) keep[i] = weights.keep;
      for (std::size_t i = 0; i < n; ++i) scores[i] *= weights.renew;
      return;
    }
    for (std::size_t i = 0; i < n; ++i) keep[i] = static_cast<double>((sent[i + 1] - sent[i]).ns);
    for (std::size_t i = 0; i < n; ++i) keep[i] = exponent_of(keep[i], tau_ns);
    take_exp(keep.data(), n);
    for (std::size_t i = 0; i < n; ++i) scores[i] *= renewed_share(keep[i]);
  });
  double score = score_;
  for (std::size_t i = 0; i < n; ++i) scores[i] = score = keep[i] * score + scores[i];
  score_ = score;
  last_ = sent.back();
  normal_ranks(std::span(scores).first(n), bits.subspan(1));
}

}  // namespace flatline::world
