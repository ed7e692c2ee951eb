// What a comparison calls different, over many draws whose truth is known.
#include "qos/contrast.hpp"

#include <cmath>
#include <vector>

#include "support/catch.hpp"

using namespace flatline;
using namespace flatline::qos;

namespace {

using Counts = std::vector<std::int64_t>;

constexpr int kSeeds = 400;
constexpr std::size_t kBatches = 20;
const std::vector<double> kTime(kBatches, 1.0);

class Chance {
 public:
  explicit Chance(std::uint64_t seed) : state_(seed * 2 + 1) {}
  double uniform() {
    // Splitmix64: a fixed sequence on every machine.
    std::uint64_t z = (state_ += 0x9e3779b97f4a7c15ULL);
    z = (z ^ (z >> 30)) * 0xbf58476d1ce4e5b9ULL;
    z = (z ^ (z >> 27)) * 0x94d049bb133111ebULL;
    return (static_cast<double>((z ^ (z >> 31)) >> 11) + 0.5) * 0x1p-53;
  }
  std::int64_t poisson(double mean) {
    std::int64_t n = -1;
    for (double time = 0; time < mean; ++n) time -= std::log(uniform());
    return n;
  }
  /// Of this mean; at least one.
  std::int64_t geometric(double mean) {
    return mean <= 1 ? 1
                     : 1 + static_cast<std::int64_t>(std::log(uniform()) / std::log(1 - 1 / mean));
  }

 private:
  std::uint64_t state_;
};

// So many events in all on average, in clusters of this mean size.
Counts drawn(Chance& chance, double events, double cluster) {
  Counts out(kBatches, 0);
  for (std::int64_t& batch : out) {
    for (std::int64_t n = chance.poisson(events / cluster / kBatches); n > 0; --n)
      batch += chance.geometric(cluster);
  }
  return out;
}

// What is left if each event stays with this chance.
Counts thinned(Chance& chance, const Counts& all, double share) {
  Counts out;
  for (const std::int64_t n : all) {
    out.push_back(0);
    for (std::int64_t i = 0; i < n; ++i) out.back() += chance.uniform() < share ? 1 : 0;
  }
  return out;
}

RateRatio in_batches(const Counts& a, const Counts& b) {
  return ratio_of_rates(EventsOverTime{a, kTime}, EventsOverTime{b, kTime});
}

EventsInAll in_all(const Counts& counts) {
  std::int64_t events = 0;
  for (const std::int64_t n : counts) events += n;
  return {events, static_cast<double>(kBatches), rate_of_events(counts, kTime)};
}

bool is_worse(const RateRatio& r) {
  return r.ratio.lo && *r.ratio.lo > 1;
}

struct Shares {
  double in_batches = 0, in_all = 0;
};

// How often B is called worse.
template <typename Draw>
Shares called_worse(const Draw& draw) {
  Shares out;
  for (int seed = 0; seed < kSeeds; ++seed) {
    Chance chance(static_cast<std::uint64_t>(seed));
    const auto [a, b] = draw(chance);
    out.in_batches += is_worse(in_batches(a, b)) ? 1.0 / kSeeds : 0;
    out.in_all += is_worse(ratio_of_rates(in_all(a), in_all(b))) ? 1.0 / kSeeds : 0;
  }
  return out;
}

}  // namespace

TEST_CASE("a setting that errs a third more often is called worse from 300 false alarms on") {
  const Shares found = called_worse([](Chance& chance) {
    const Counts a = drawn(chance, 300, 1);
    return std::pair(a, drawn(chance, 400, 1));
  });
  CHECK(found.in_batches >= 0.9);
  CHECK(found.in_all >= 0.9);
}

TEST_CASE("of two that err alike, chance seldom calls one worse, clustered or not", "[slow]") {
  for (const double cluster : {1.0, 2.0, 5.0, 20.0}) {
    for (const double events : {3.0, 10.0, 20.0, 50.0, 300.0}) {
      INFO("clusters of " << cluster << ", " << events << " events");
      const Shares found = called_worse([&](Chance& chance) {
        const Counts a = drawn(chance, events, cluster);
        return std::pair(a, drawn(chance, events, cluster));
      });
      // Exact: 2.5 %; 400 draws stray by 0.8 %.
      CHECK(found.in_batches <= 0.05);
      // One or two clusters do not tell how large clusters are.
      CHECK(found.in_all <= 0.07);
    }
  }
}

TEST_CASE("what both met cancels out") {
  // B keeps 97 of 100 false alarms of A, in bursts: apart, nobody could tell.
  int together = 0;
  int apart = 0;
  for (int seed = 0; seed < kSeeds; ++seed) {
    Chance chance(static_cast<std::uint64_t>(seed));
    const Counts worse = drawn(chance, 600, 5);
    const Counts better = thinned(chance, worse, 0.97);
    together += is_worse(in_batches(better, worse)) ? 1 : 0;
    apart += is_worse(ratio_of_rates(in_all(better), in_all(worse))) ? 1 : 0;
  }
  CHECK(together > kSeeds * 8 / 10);
  CHECK(apart < kSeeds / 20);
}

TEST_CASE("few false alarms are judged by the binomial test") {
  const auto one_each = [](std::size_t count) {
    Counts out(kBatches, 0);
    for (std::size_t i = 0; i < count; ++i) out[i * 2] = 1;
    return out;
  };
  const Counts none(kBatches, 0);
  // All of n on one side have a chance of 2^-n: below 2.5 % from six on.
  CHECK_FALSE(is_worse(in_batches(none, one_each(5))));
  CHECK(is_worse(in_batches(none, one_each(6))));
  CHECK(std::isinf(in_batches(none, one_each(5)).noticeable()));
  CHECK(std::isfinite(in_batches(none, one_each(6)).noticeable()));
  const RateRatio ratio = in_batches(none, one_each(8));
  CHECK_FALSE(ratio.ratio.mean);
  CHECK_FALSE(ratio.ratio.hi);
  // Clopper and Pearson: 0.025^(1/8) = 0.6306 of all at least.
  CHECK(*ratio.ratio.lo == Approx(0.6306 / 0.3694).epsilon(1e-3));
  const RateRatio other = in_batches(one_each(8), none);
  CHECK(*other.ratio.mean == 0);
  CHECK(*other.ratio.hi == Approx(0.3694 / 0.6306).epsilon(1e-3));

  // A dozen of them in two bursts are two events.
  Counts bursts(kBatches, 0);
  bursts[3] = bursts[9] = 6;
  CHECK_FALSE(is_worse(in_batches(none, bursts)));
}

TEST_CASE("without any false alarm there is no ratio") {
  const Counts none(kBatches, 0);
  const RateRatio ratio = in_batches(none, none);
  CHECK_FALSE(ratio.ratio.mean);
  CHECK_FALSE(ratio.ratio.lo);
  CHECK_FALSE(ratio.ratio.hi);
  CHECK(std::isinf(ratio.noticeable()));
}

TEST_CASE("settings that made the same false alarms may still differ a little") {
  Chance chance(5);
  const Counts some = drawn(chance, 10, 1);
  const RateRatio ratio = in_batches(some, some);
  CHECK(*ratio.ratio.lo < 0.8);
  CHECK(*ratio.ratio.hi > 1.25);
}

TEST_CASE("who was watched longer has more false alarms, and errs no more for that") {
  int worse = 0;
  for (int seed = 0; seed < kSeeds; ++seed) {
    Chance chance(static_cast<std::uint64_t>(seed));
    EventsInAll b = in_all(drawn(chance, 90, 1));
    b.exposure *= 30;
    const auto scaled = [](std::optional<double>& x) {
      if (x) *x /= 30;
    };
    scaled(b.rate.mean);
    scaled(b.rate.lo);
    scaled(b.rate.hi);
    worse += is_worse(ratio_of_rates(in_all(drawn(chance, 3, 1)), b)) ? 1 : 0;
  }
  CHECK(worse <= kSeeds * 5 / 100);
}

TEST_CASE("means are compared batch by batch") {
  std::vector<double> counts(kBatches, 100), a, b;
  Chance chance(3);
  for (std::size_t i = 0; i < kBatches; ++i) {
    a.push_back(100 * (2 + chance.uniform()));
    b.push_back(a.back() + 100 * (0.01 + 0.001 * chance.uniform()));
  }
  const Estimate later = difference_of_means(TimesOverTime{a, counts}, TimesOverTime{b, counts});
  CHECK(*later.lo > 0.01);
  CHECK(*later.hi < 0.011);
  const Estimate apart = difference_of_means(Estimate{2.5, 2.4, 2.6}, Estimate{2.51, 2.41, 2.61});
  CHECK(*apart.lo == Approx(0.01 - 0.1 * std::sqrt(2)));
  CHECK(*apart.hi == Approx(0.01 + 0.1 * std::sqrt(2)));
}
