#include "oracle/lease.hpp"

#include <cmath>

#include "support/catch.hpp"

namespace flatline::oracle {

TEST_CASE("a lease is safe if the slowest clock of its holder ends before the fastest grantor's") {
  // By hand: 10 s at a rate of 1.01 are 9.90099 s, and those are 9.80198 s at a rate of 0.99.
  CHECK(longest_holding(10, 0.01) == Approx(9.80198).epsilon(1e-6));
  CHECK(longest_holding(10, 0.01, 2) == Approx(0.99 * 7.90099).epsilon(1e-6));
  CHECK(longest_holding(10, 0) == 10);
  for (const double margin : {0.0, 2.0}) {
    CHECK(ttl_needed(longest_holding(10, 0.01, margin), 0.01, margin) == Approx(10));
    CHECK(margin_left(10, longest_holding(10, 0.01, margin), 0.01) == Approx(margin).margin(1e-12));
  }
  CHECK(margin_left(10, 12, 0) == -2);
}

TEST_CASE("after a crash a lease lasts as long as its last renewal was young") {
  const Vacancy vacancy = vacancy_after_crash(10, 3, 0.2, 0);
  CHECK(vacancy.least == Approx(7.1));
  CHECK(vacancy.mean == Approx(8.6));
  CHECK(vacancy.most == Approx(10.1));
}

TEST_CASE("a holder that lives loses its lease after so many renewals without an answer") {
  CHECK(renewals_to_lose(10, 3, 0.9) == 3);
  CHECK(renewals_to_lose(10, 3, 1.1) == 2);
  // One of ten messages is lost, so 19 % of the round trips.
  CHECK(needless_losses(10, 3, 0.9, 0.1) == Approx(0.81 * 0.19 * 0.19 * 0.19 / 3));
  CHECK(needless_losses(10, 3, 0.9, 0) == 0);
}

TEST_CASE("the share of pauses that outlast a lease is the mean over when they begin") {
  const PauseTail pauses{2, 0.001};
  CHECK(pauses.beyond(2) == Approx(0.001));
  CHECK(pauses.beyond(8) == Approx(0.00025));
  const auto mean = [](const PauseTail& tail, double time, double renew_every) {
    constexpr int kSteps = 100'000;
    double sum = 0;
    for (int i = 0; i < kSteps; ++i) sum += tail.beyond(time - renew_every * (i + 0.5) / kSteps);
    return sum / kSteps;
  };
  CHECK(outlasting_pauses(pauses, 10, 3) == Approx(mean(pauses, 10, 3)).epsilon(1e-6));
  // Some begin so late that all are long enough.
  const PauseTail long_ones{8, 0.5};
  CHECK(outlasting_pauses(long_ones, 6, 5) == Approx(mean(long_ones, 6, 5)).epsilon(1e-6));
  CHECK(outlasting_pauses(long_ones, 3, 2) == 1);
}

}  // namespace flatline::oracle
