#include "qos/intervals.hpp"

#include <cmath>
#include <cstdint>
#include <random>
#include <vector>

#include "flatline/base/check.hpp"
#include "support/catch.hpp"

namespace flatline::qos {
namespace {

constexpr int kBatches = 20;

// Own samplers by inversion: the standard distributions differ between libraries.
class Sampler {
 public:
  explicit Sampler(std::uint64_t seed) : bits_(seed) {}

  double uniform() { return (static_cast<double>(bits_() >> 11) + 0.5) * 0x1p-53; }

  double normal() {
    return std::sqrt(-2 * std::log(uniform())) * std::cos(6.283185307179586 * uniform());
  }

  std::int64_t poisson(double mean) {
    double u = uniform();
    double p = std::exp(-mean);
    std::int64_t n = 0;
    while (u > p && n < 1000) {
      u -= p;
      ++n;
      p *= mean / static_cast<double>(n);
    }
    return n;
  }

  // Geometric on 1, 2, ... with the given mean.
  std::int64_t cluster(double mean) {
    return 1 + static_cast<std::int64_t>(std::log(uniform()) / std::log1p(-1 / mean));
  }

 private:
  std::mt19937_64 bits_;
};

bool holds(const Estimate& estimate, double truth) {
  return (!estimate.lo || *estimate.lo <= truth) && (!estimate.hi || truth <= *estimate.hi);
}

struct Coverage {
  double covered = 0;      // fraction of intervals that hold the truth
  double width_ratio = 0;  // mean width over the normal width 2 * 1.96 * true standard deviation
};

// Repeats: `clusters` expected clusters of geometric size (mean 1: plain Poisson) over 20 equal
// batches.
Coverage count_coverage(double clusters, double size, std::uint64_t seed, int runs) {
  Sampler sampler(seed);
  const std::vector<double> exposure(kBatches, 2.0);
  const double total = kBatches * 2.0;
  const double truth = clusters * size / total;
  const double index = 2 * size - 1;  // E[S^2] / E[S] of the geometric law
  const double normal_width = 2 * 1.96 * std::sqrt(clusters * size * index) / total;
  Coverage coverage;
  for (int run = 0; run < runs; ++run) {
    std::vector<std::int64_t> events(kBatches);
    for (auto& n : events) {
      const std::int64_t arrivals = sampler.poisson(clusters / kBatches);
      for (std::int64_t i = 0; i < arrivals; ++i) n += size > 1 ? sampler.cluster(size) : 1;
    }
    const Estimate estimate = rate_of_events(events, exposure);
    coverage.covered += holds(estimate, truth) ? 1.0 / runs : 0.0;
    coverage.width_ratio += (*estimate.hi - estimate.lo.value_or(0)) / normal_width / runs;
  }
  return coverage;
}

}  // namespace

TEST_CASE("Garwood bounds agree with the published values") {
  // Garwood 1936; recomputed to seven significant digits: half a unit of the sixth decimal.
  struct Row {
    std::int64_t n;
    double lo, hi;
  };
  const Row rows[] = {{0, 0, 3.688879},
                      {1, .025318, 5.571643},
                      {2, .242209, 7.224688},
                      {3, .618672, 8.767273},
                      {5, 1.623486, 11.668332},
                      {10, 4.795389, 18.390356},
                      {20, 12.216520, 30.888378},
                      {50, 37.110964, 65.918767},
                      {100, 81.363991, 121.626794},
                      {1000, 938.973018, 1063.952136}};
  for (const Row& row : rows) {
    CAPTURE(row.n);
    const Bounds bounds = garwood(row.n, 1);
    CHECK(std::abs(bounds.lo - row.lo) <= 5.0001e-7);
    CHECK(std::abs(bounds.hi - row.hi) <= 5.0001e-7);
    CHECK(garwood(row.n, 4).hi == Approx(bounds.hi / 4).epsilon(1e-14));
  }
  // One-sided 95 % is the upper end of a two-sided 90 % interval: the rule of three.
  CHECK(std::abs(garwood(0, 1, 0.90).hi - 2.995732) <= 5e-7);
}

TEST_CASE("Clopper-Pearson bounds agree with the published values") {
  const Bounds bounds = clopper_pearson(3, 1000);
  CHECK(std::abs(bounds.lo - 6.190999e-4) <= 5.0001e-11);
  CHECK(std::abs(bounds.hi - 8.742023e-3) <= 5.0001e-10);
  // By hand: no success in n trials bounds p by 1 - (a/2)^(1/n), all successes by (a/2)^(1/n).
  CHECK(clopper_pearson(0, 20).lo == 0);
  CHECK(clopper_pearson(0, 20).hi == Approx(1 - std::pow(0.025, 1.0 / 20)).epsilon(1e-12));
  CHECK(clopper_pearson(20, 20).lo == Approx(std::pow(0.025, 1.0 / 20)).epsilon(1e-12));
  CHECK(clopper_pearson(20, 20).hi == 1);
}

TEST_CASE("Student quantiles agree with the printed tables") {
  CHECK(student_t_quantile(0.975, 1) == Approx(12.7062).epsilon(1e-6));
  CHECK(student_t_quantile(0.975, 19) == Approx(2.093024).epsilon(1e-6));
  CHECK(student_t_quantile(0.025, 19) == Approx(-2.093024).epsilon(1e-6));
}

TEST_CASE("a rate without events has an upper bound and no mean") {
  const std::vector<std::int64_t> events(kBatches, 0);
  const std::vector<double> exposure(kBatches, 5.0);
  const Estimate estimate = rate_of_events(events, exposure);
  CHECK_FALSE(estimate.mean);
  CHECK_FALSE(estimate.lo);
  REQUIRE(estimate.hi);
  CHECK(*estimate.hi == Approx(3.688879 / 100).epsilon(1e-6));
  const Estimate recurrence = reciprocal(estimate);
  CHECK_FALSE(recurrence.mean);
  CHECK_FALSE(recurrence.hi);
  CHECK(*recurrence.lo == Approx(100 / 3.688879).epsilon(1e-6));
}

TEST_CASE("a rate of evenly spread events is given Garwood's interval") {
  const std::vector<std::int64_t> events(kBatches, 5);
  const std::vector<double> exposure(kBatches, 1.0);
  const Estimate estimate = rate_of_events(events, exposure);
  CHECK(*estimate.mean == 5);
  CHECK(*estimate.lo == Approx(81.363991 / 20).epsilon(1e-7));
  CHECK(*estimate.hi == Approx(121.626794 / 20).epsilon(1e-7));
}

TEST_CASE("a rate of events all in one batch counts as less than one event") {
  // ID of n events in one of B equal batches is n, so n / ID_eff = (z / t)^2 = .8769 for B = 20.
  std::vector<std::int64_t> events(kBatches, 0);
  events[7] = 40;
  const std::vector<double> exposure(kBatches, 1.0);
  const Estimate estimate = rate_of_events(events, exposure);
  CHECK(*estimate.mean == 2);
  CHECK(*estimate.hi > 5.5716 * 2);
  CHECK(*estimate.lo < 0.0254 * 2);
}

TEST_CASE("a rate without two batches has no interval, and without exposure no value") {
  const std::vector<std::int64_t> events{3, 0};
  const Estimate one = rate_of_events(events, std::vector<double>{6.0, 0.0});
  CHECK(*one.mean == 0.5);
  CHECK_FALSE(one.lo);
  CHECK_FALSE(one.hi);
  const Estimate none = rate_of_events(events, std::vector<double>{0.0, 0.0});
  CHECK_FALSE(none.mean);
  CHECK_FALSE(none.hi);
  CHECK_THROWS_AS(rate_of_events(events, std::vector<double>{1.0}), ContractViolation);
}

TEST_CASE("intervals of Poisson counts cover, and are not absurdly wide") {
  // 10000 runs: the coverage found has a standard error of .0022, so with a true coverage of 95 % a
  // count below 94 % has probability 2e-6; ten means together 2e-5. Width: Garwood and the inflated
  // dispersion cost a third at most from a mean of 5 on.
  for (const double mean : {0.5, 1.0, 2.0, 3.0, 5.0, 10.0, 20.0, 50.0, 100.0, 200.0}) {
    const Coverage coverage = count_coverage(mean, 1, 20260 + static_cast<unsigned>(mean), 10000);
    CAPTURE(mean, coverage.covered, coverage.width_ratio);
    CHECK(coverage.covered >= 0.94);
    if (mean >= 5) CHECK(coverage.width_ratio <= 1.4);
  }
}

TEST_CASE("intervals of clustered counts cover", "[slow]") {
  // 10000 runs each; the standard error at 92 % is .0027. From 8 clusters on 92 % is asked of what
  // is 93 % or more: a chance failure has probability 1e-4 a row at most. The shortfall at 6 and 3
  // clusters is as documented.
  for (const double size : {2.0, 5.0, 20.0}) {
    for (const double clusters : {3.0, 6.0, 8.0, 10.0, 20.0, 50.0, 200.0}) {
      const Coverage coverage =
          count_coverage(clusters, size, 777 + static_cast<unsigned>(clusters * size), 10000);
      CAPTURE(size, clusters, coverage.covered, coverage.width_ratio);
      CHECK(coverage.covered >= (clusters >= 8 ? 0.92 : clusters >= 6 ? 0.90 : 0.84));
      CHECK(coverage.width_ratio <= 1.3);
    }
  }
}

TEST_CASE("plain Garwood bounds would not cover clustered counts") {
  // The study above can fail: without the dispersion index the same data are covered far too
  // seldom.
  Sampler sampler(99);
  int covered = 0;
  for (int run = 0; run < 1000; ++run) {
    std::int64_t n = 0;
    const std::int64_t arrivals = sampler.poisson(50);
    for (std::int64_t i = 0; i < arrivals; ++i) n += sampler.cluster(5);
    const Bounds bounds = garwood(n, 1);
    if (bounds.lo <= 250 && 250 <= bounds.hi) ++covered;
  }
  CHECK(covered < 700);
}

TEST_CASE("a ratio agrees with a computation by hand") {
  // y = (1, 3), x = (1, 1): r = 2, squares = 2, var = 2 * 2 / (1 * 4) = 1, t(1) = 12.7062.
  const Estimate estimate = ratio(std::vector<double>{1, 3}, std::vector<double>{1, 1});
  CHECK(*estimate.mean == 2);
  CHECK(*estimate.lo == Approx(2 - 12.7062).epsilon(1e-6));
  CHECK(*estimate.hi == Approx(2 + 12.7062).epsilon(1e-6));
  const Estimate clipped =
      ratio(std::vector<double>{1, 3}, std::vector<double>{1, 1}, Range{0.0, std::nullopt});
  CHECK(*clipped.lo == 0);
  CHECK(*clipped.hi == *estimate.hi);
}

TEST_CASE("a ratio ignores batches that carry nothing") {
  const Estimate bare = ratio(std::vector<double>{1, 3}, std::vector<double>{1, 1});
  const Estimate padded = ratio(std::vector<double>{0, 1, 0, 3}, std::vector<double>{0, 1, 0, 1});
  CHECK(*bare.lo == *padded.lo);
  CHECK(*bare.hi == *padded.hi);
}

TEST_CASE("a ratio from one batch is a mean alone, and from none is empty") {
  const Estimate one = ratio(std::vector<double>{0, 3}, std::vector<double>{0, 2});
  CHECK(*one.mean == 1.5);
  CHECK_FALSE(one.lo);
  CHECK_FALSE(one.hi);
  CHECK_FALSE(ratio(std::vector<double>{0, 0}, std::vector<double>{0, 0}).mean);
  CHECK_FALSE(ratio({}, {}).mean);
}

TEST_CASE("equal batches give no false certainty") {
  const std::vector<double> y(kBatches, 0.1 * 3);
  const std::vector<double> x(kBatches, 3);
  const Estimate open = ratio(y, x);
  CHECK(*open.mean == Approx(0.1));
  CHECK_FALSE(open.lo);
  CHECK_FALSE(open.hi);
  // q = 1 - .025^(1/20) = .16843: the bounds move by that part of the way to 0 and to 1.
  const Estimate probability = ratio(y, x, Range{0.0, 1.0});
  CHECK(*probability.lo == Approx(0.1 * (1 - 0.168434)).epsilon(1e-5));
  CHECK(*probability.hi == Approx(0.1 + 0.9 * 0.168434).epsilon(1e-5));
}

TEST_CASE("intervals of a ratio cover when neighbouring data are correlated", "[slow]") {
  // Per slot a weight x in (0, 2) and a value y = x (3 + a), a from an AR(1) with correlation .9;
  // 20 batches of 200 slots. 4000 runs, standard error .0034; batches of 10 correlation times lose
  // little, so 93 % or more is asked: with a true 95 % a chance failure has probability 3e-9, with
  // a true 94.5 % 1e-5.
  Sampler sampler(4242);
  int covered = 0;
  constexpr int kRuns = 4000;
  for (int run = 0; run < kRuns; ++run) {
    std::vector<double> y(kBatches), x(kBatches);
    double a = sampler.normal();
    for (std::size_t b = 0; b < kBatches; ++b) {
      for (int slot = 0; slot < 200; ++slot) {
        a = 0.9 * a + std::sqrt(1 - 0.81) * sampler.normal();
        const double weight = 2 * sampler.uniform();
        x[b] += weight;
        y[b] += weight * (3 + a);
      }
    }
    if (holds(ratio(y, x), 3)) ++covered;
  }
  CAPTURE(covered);
  CHECK(covered >= 0.93 * kRuns);
  CHECK(covered <= 0.97 * kRuns);
}

TEST_CASE("a share without a single bad moment is exactly one, bounded by the number of batches") {
  const std::vector<double> whole(kBatches, 60.0);
  const Estimate bad = share(std::vector<double>(kBatches, 0.0), whole);
  CHECK(*bad.mean == 0);
  CHECK(*bad.lo == 0);
  CHECK(*bad.hi == Approx(1 - std::pow(0.025, 1.0 / 20)).epsilon(1e-12));
  const Estimate accuracy = complement(bad);
  CHECK(*accuracy.mean == 1);
  CHECK(*accuracy.hi == 1);
  CHECK(*accuracy.lo == Approx(0.831568).epsilon(1e-5));
  const Estimate direct = share(whole, whole);
  CHECK(*direct.mean == 1);
  CHECK(*direct.lo == *accuracy.lo);
  CHECK(*direct.hi == 1);
}

TEST_CASE("a share is the same seen from either side") {
  const std::vector<double> part{1, 0, 2, 0, 7}, whole{9, 10, 10, 10, 10};
  const Estimate left = share(part, whole);
  const Estimate right = complement(share(std::vector<double>{8, 10, 8, 10, 3}, whole));
  CHECK(*left.mean == Approx(10.0 / 49));
  CHECK(*left.mean == Approx(*right.mean).epsilon(1e-14));
  CHECK(*left.lo == Approx(*right.lo).epsilon(1e-12));
  CHECK(*left.hi == Approx(*right.hi).epsilon(1e-12));
  CHECK_THROWS_AS(share(std::vector<double>{2}, std::vector<double>{1}), ContractViolation);
}

TEST_CASE("intervals of a share of rare episodes cover") {
  // Poisson episodes of exponential length, mean 1, in 20 batches of 1000: the law of a mistake.
  // 10000 runs, standard error .0027 at 92 %. From 6 episodes on 92 % is asked of what was found to
  // be 93 % or more.
  for (const double episodes : {3.0, 6.0, 8.0, 10.0, 30.0, 100.0}) {
    Sampler sampler(31 + static_cast<unsigned>(episodes));
    const std::vector<double> whole(kBatches, 1000.0);
    int covered = 0;
    for (int run = 0; run < 10000; ++run) {
      std::vector<double> part(kBatches);
      for (double& time : part) {
        const std::int64_t n = sampler.poisson(episodes / kBatches);
        for (std::int64_t i = 0; i < n; ++i) time -= std::log(sampler.uniform());
      }
      if (holds(share(part, whole), episodes / (1000.0 * kBatches))) ++covered;
    }
    CAPTURE(episodes, covered);
    CHECK(covered >= (episodes >= 8 ? 9200 : episodes >= 6 ? 9000 : 8700));
    CHECK(covered <= 9900);
  }
}

TEST_CASE("batches that agree to the last digits have an interval") {
  // 20 batches of a share of 1 %, one of them longer by a part in 10^15: the amounts count as more
  // than 10^20 lumps, past what an incomplete gamma function can do.
  std::vector<double> part(20, 1e13), whole(20, 1e15);
  part.front() += 1;
  const Estimate estimate = share(part, whole);
  CHECK(*estimate.mean == Approx(0.01).epsilon(1e-12));
  CHECK(*estimate.lo <= *estimate.mean);
  CHECK(*estimate.hi >= *estimate.mean);
}

TEST_CASE("bounds of very many events join those of fewer") {
  // One event on either side of the switch at 10^9 moves a bound by about one event; the expansion
  // is right to 10^-14 of it, so half an event more or less would be an error.
  const Bounds below = garwood(1'000'000'000, 1), above = garwood(1'000'000'001, 1);
  CHECK(std::abs(above.lo - below.lo - 1) < 0.01);
  CHECK(std::abs(above.hi - below.hi - 1) < 0.01);
}

}  // namespace flatline::qos
