// Tests the distributions behind the estimate of rare false alarms against closed formulas. A
// relative tolerance of 1e-3 covers the tables of the samplers.

#include <array>
#include <cmath>
#include <vector>

#include "base/time_units.hpp"
#include "core/rare/kit.hpp"
#include "rare/beat_grid.hpp"
#include "rare/coincidence.hpp"
#include "rare/occurrence_history.hpp"
#include "rare/proposal_weights.hpp"
#include "rare/rate_estimator.hpp"
#include "rare/recurrence.hpp"

namespace flatline::rare {
namespace {

// Nine of ten samples have a mean of 1 s, and the others one of 5 s.
random::Sampler two_exponentials() {
  random::Distribution mixture;
  mixture.family = random::Family::mixture;
  mixture.mixture = {{0.9, test::exponential(seconds(1))}, {0.1, test::exponential(seconds(5))}};
  return kit::compiled(mixture);
}
double two_exponentials_above(double x) {
  return 0.9 * std::exp(-x) + 0.1 * std::exp(-x / 5);
}

TEST_CASE("tails have the shares and the samples of their distribution") {
  const Tails tails(two_exponentials());
  for (const double x : {0.5, 4.0, 100.0}) {
    const double share = two_exponentials_above(x);
    CHECK(tails.above(test::s(x)).share / share == Approx(1).epsilon(1e-3));
    CHECK(tails.with_share(share).above.seconds() == Approx(x).epsilon(1e-3));
  }
  SequentialDraws draws(kit::kStreams.stream("tails"));
  const Tails::Tail outer = tails.above(seconds(2)), inner = tails.above(seconds(6));
  kit::Average of_tail, of_band;
  for (int i = 0; i < 100'000; ++i) {
    of_tail.add(tails.draw(outer, draws).time > seconds(4));
    of_band.add(tails.draw(outer, inner, draws).time > seconds(4));
  }
  const auto above = two_exponentials_above;
  of_tail.check(above(4) / above(2), 0.02);
  of_band.check((above(4) - above(6)) / (above(2) - above(6)), 0.03);
}

TEST_CASE("a mixture of nested tails has the right weights") {
  Tails tails(two_exponentials());
  for (const int x : {0, 10, 50}) tails.add(tails.above(seconds(x)));
  constexpr std::array kChances{0.5, 0.2, 0.3};
  SequentialDraws draws(kit::kStreams.stream("nested"));
  kit::Average weights, beyond;
  for (int i = 0; i < 100'000; ++i) {
    const Duration length = tails.draw(tails[draws.pick(kChances)], draws).time;
    const double weight = 1 / tails.likelihood_ratio(length, kChances);
    weights.add(weight);
    beyond.add(length > seconds(55) ? weight : 0);
  }
  weights.check(1, 0.015);
  beyond.check(two_exponentials_above(55), 0.04);
}

TEST_CASE("size-biased lengths have the mean E[X^2] / E[X]") {
  const auto check = [](const random::Sampler& lengths, double mean_s) {
    const SizeBiased biased(lengths);
    SequentialDraws draws(kit::kStreams.stream("size-biased"));
    kit::Average average;
    for (int i = 0; i < 100'000; ++i) average.add(biased.draw(draws).seconds());
    average.check(mean_s, 0.02);
  };
  check(two_exponentials(), (0.9 * 2 + 0.1 * 50) / (0.9 + 0.1 * 5));
  check(kit::compiled(test::law(random::Family::lognormal, seconds(1), 1)), std::exp(1.5));
  check(kit::compiled(test::law(random::Family::uniform, {}, 0, {}, seconds(3))), 2);
}

TEST_CASE("a recurrence has the rate and the hazard of its gaps") {
  const random::Distribution length = random::Distribution::constant(seconds(2));
  const Recurrence weibull(world::random_process(
      {}, {test::law(random::Family::weibull, seconds(100), 0.5), {}, {}}, length));
  CHECK(1 / weibull.rate_at({}) == Approx(202).epsilon(1e-3));
  CHECK(weibull.share_of_time(milliseconds(500), seconds(3)) == Approx(1.5 / 202).epsilon(1e-3));
  for (const double gap_s : {0.1, 10.0, 1000.0}) {
    CHECK(weibull.hazard_after(test::s(gap_s)) ==
          Approx(0.5 / std::sqrt(100 * gap_s)).epsilon(5e-3));  // a difference quotient
  }
  const Recurrence diurnal(
      world::random_process(seconds(300), {{}, {{hours(24), hours(6), 0.5}}, {}}, length));
  CHECK(1 / diurnal.rate_at({hours(6).ns}) == Approx(2 + 300 / 1.5).epsilon(1e-3));
  CHECK(1 / diurnal.rate_at({hours(18).ns}) == Approx(2 + 300 / 0.5).epsilon(1e-3));
  // An occurrence of 2 s covers the next repetition, so every second one takes place.
  const Recurrence periodic(world::scheduled_process({}, {milliseconds(1500), 0}, length));
  CHECK(periodic.cycle_s == Approx(3).epsilon(1e-9));
}

TEST_CASE("a bursty recurrence has the equilibrium of its Markov chain") {
  const Recurrence bursty(world::random_process(
      seconds(19), {{}, {}, {{seconds(90), seconds(10), 10}}}, test::exponential(seconds(5))));
  constexpr double kCalmRate = 1 / 19.0 / 1.9, kBusyRate = 10 * kCalmRate;
  // The probabilities of the four states, moved on in steps of 1 ms until they settle.
  double calm_gap = 1, busy_gap = 0, calm_fault = 0, busy_fault = 0;
  const auto flow = [](double& from, double& to, double rate, double rate_back) {
    const double moved = 0.001 * (from * rate - to * rate_back);
    from -= moved;
    to += moved;
  };
  for (int step = 0; step < 300'000; ++step) {
    flow(calm_gap, busy_gap, 1 / 90.0, 1 / 10.0);
    flow(calm_fault, busy_fault, 1 / 90.0, 1 / 10.0);
    flow(calm_gap, calm_fault, kCalmRate, 1 / 5.0);
    flow(busy_gap, busy_fault, kBusyRate, 1 / 5.0);
  }
  const double rate = calm_gap * kCalmRate + busy_gap * kBusyRate;
  CHECK(bursty.rate_at({}) == Approx(rate).epsilon(1e-3));
  CHECK(bursty.busy_at_start == Approx(busy_gap * kBusyRate / rate).epsilon(1e-3));
  CHECK(bursty.busy_in_gap == Approx(busy_gap / (calm_gap + busy_gap)).epsilon(1e-3));
}

TEST_CASE("an unforced history begins in equilibrium") {
  const Recurrence recurrence(world::random_process(
      {}, {random::Distribution::constant(seconds(8)), {}, {}}, test::exponential(seconds(2))));
  OccurrenceHistory history(recurrence, kit::kStreams.stream("history"));
  kit::Average going_on, starts;
  for (int i = 0; i < 100'000; ++i) {
    history.draw_unforced({{}, {seconds(9).ns}, {}});
    const std::vector<Occurrence>& all = history.occurrences();
    const bool has_begun = !all.empty() && all.front().start.ns <= 0;
    going_on.add(has_begun);
    starts.add(static_cast<double>(all.size()) - has_begun);
  }
  going_on.check(2 / 10.0, 0.03);
  starts.check(9 / 10.0, 0.01);
}

TEST_CASE("a fault that is aimed at a check has the density of its draws") {
  const BeatGrid beats(seconds(1), milliseconds(300), {SimInstant{}});
  SequentialDraws draws(kit::kStreams.stream("aim"));
  for (const Duration length : {milliseconds(200), milliseconds(500)}) {
    kit::Average early;  // The first half of the possible starts, in seconds.
    for (int i = 0; i < 100'000; ++i) {
      const SimInstant start = beats.start_at({}, length, draws);
      early.add(SimInstant{} - start > length / 2 ? 1 / beats.density_at({}, start, length) : 0);
    }
    early.check(length.seconds() / 2, 0.04);
  }
}

TEST_CASE("the estimator adds up the means and the variances of its classes") {
  RateEstimator estimator(2);
  CHECK_FALSE(estimator.rate().monthly.hi);
  for (const double monthly : {1, 3}) estimator.add(0, {monthly}, 0.25);
  for (const double monthly : {2, 6, 10}) estimator.add(1, {0, monthly}, 0.25);
  CHECK(estimator.rate().monthly.mean.value() == Approx((2 + 6) / 0.5));
  CHECK(estimator.rate().shares[1] == Approx(0.75));
  // The cap on the count takes 0.1 % off.
  CHECK(estimator.effective_count() == Approx(64 / (2 / 2.0 + 16 / 3.0)).epsilon(2e-3));
  CHECK(estimator.least_known() == 1);
}

TEST_CASE("equal weights give the interval of a Poisson count") {
  constexpr int kRuns = 100'000, kAlarms = 20;
  RateEstimator estimator(1);
  for (int run = 0; run < kRuns; ++run) estimator.add(0, {run < kAlarms ? 1.0 * kRuns : 0}, 1);
  const auto at_most = [](int count, double mean) {
    double term = std::exp(-mean), sum = term;
    for (int k = 1; k <= count; ++k) sum += term *= mean / k;
    return sum;
  };
  // Each end leaves out as much as a normal distribution has beyond 2.2 deviations.
  const double outside = std::erfc(2.2 / std::sqrt(2)) / 2;
  const qos::Estimate monthly = estimator.rate().monthly;
  CHECK(1 - at_most(kAlarms - 1, monthly.lo.value()) == Approx(outside).epsilon(0.03));
  CHECK(at_most(kAlarms, monthly.hi.value()) == Approx(outside).epsilon(0.03));
}

TEST_CASE("the interval covers the rate in 95 % of the estimates from skewed weights") {
  SequentialDraws draws(kit::kStreams.stream("coverage"));
  int covered = 0;
  for (int estimate = 0; estimate < 2000; ++estimate) {
    RateEstimator estimator(1);  // Its effective count is about 20.
    for (int run = 0; run < 200; ++run)
      estimator.add(0, {draws.hits(0.2) ? -5 * std::log(1 - draws.uniform()) : 0}, 1);
    const qos::Estimate monthly = estimator.rate().monthly;
    covered += monthly.lo <= 1 && monthly.hi >= 1;
  }
  CHECK(covered >= 1900);
}

TEST_CASE("coincidences have the rates of independent monitors and attempts") {
  const std::array<Suspicion, 3> monitors{{{5, 0.1}, {5, 0.1}, {5, 0.1}}};
  // One of three begins to suspect, while one or both of the others do.
  CHECK(monthly_coincidences(monitors, 2) == Approx(3 * 5 * 2 * 0.1 * 0.9));
  CHECK(monthly_coincidences(monitors, 3) == Approx(3 * 5 * 0.1 * 0.1));
  CHECK(monthly_runs(0.1, seconds(2), seconds(7)) ==
        Approx(units::kSecondsPerMonth / 2 * 0.9 * 1e-3));
}

TEST_CASE("proposals gain weight by the root of their variance, and keep a share of the first") {
  ProposalWeights weights(0.25);
  weights.add(3, 3);
  weights.add_variance(0, 4);
  weights.add_variance(1, 1);
  weights.adapt();
  CHECK(weights.chance_of(0) == Approx(0.25 / 3 + 0.75 * 2 / 3));
  CHECK(weights.chance_of(2) == Approx(0.25 / 3));
}

}  // namespace
}  // namespace flatline::rare
