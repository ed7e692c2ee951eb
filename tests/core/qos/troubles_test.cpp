#include "qos/troubles.hpp"

#include <cmath>
#include <vector>

#include "support/catch.hpp"

namespace flatline::qos {
namespace {

Trouble partition(double times, double length_s) {
  Trouble trouble;
  trouble.times = times;
  trouble.pairs = 100;
  trouble.nodes = 50;
  trouble.longest_s = length_s;
  trouble.alarms = [=](double detection_s) { return detection_s < length_s ? 1 : 0; };
  return trouble;
}

}  // namespace

TEST_CASE("batches much longer than a trouble are independent, much shorter ones are as one") {
  const Batches batches{3600, 20};
  CHECK(batches.alike(0) == 1);
  CHECK(batches.alike(1) == Approx(1).epsilon(1e-3));
  CHECK(batches.alike(1e9) == Approx(20).epsilon(1e-3));
  // A batch lasts one correlation time: (1 - (1 - e^-20) / 20) / (1 - (1 - e^-1)) = 0.95 /
  // 0.367879.
  CHECK(batches.alike(3600) == Approx(0.95 / 0.367879).epsilon(1e-5));
  CHECK(Batches{3600, 1}.alike(1e9) == 1);  // each replication begins anew
}

TEST_CASE("a rate leaves room for troubles that the run may have missed") {
  const Batches batches{3600, 20};
  const std::vector<Trouble> rare{partition(0.5, 600)}, frequent{partition(50, 600)};
  // A run has 0.5 partitions on average, and each strikes 100 pairs, or 50 nodes.
  CHECK(Outlook(rare, batches, Quorum::pair).for_alarms({}, 7, {60}).missing == Approx(50));
  CHECK(Outlook(rare, batches, Quorum::first).for_alarms({}, 7, {60}).missing == Approx(25));
  // Half of the crashes are noticed within its length.
  CHECK(Outlook(rare, batches, Quorum::pair).for_alarms({}, 7, {60, 900}).missing == Approx(25));
  CHECK(Outlook(rare, batches, Quorum::pair).for_alarms({}, 7, {900}).missing == 0);
  CHECK(Outlook(frequent, batches, Quorum::pair).for_alarms({}, 7, {60}).missing == 0);
}

TEST_CASE("a rate that follows the hour leaves room for the rest of the day") {
  const Batches batches{3600, 6};
  std::vector<Trouble> stalls{partition(40, 600)};
  stalls[0].pairs = 1;
  stalls[0].season = 0.25;  // at night
  CHECK(Outlook(stalls, batches, Quorum::pair).for_alarms({}, 10, {60}).missing == Approx(30));
  stalls[0].season = 1.5;  // in the afternoon
  const Reach busy = Outlook(stalls, batches, Quorum::pair).for_alarms({}, 60, {60});
  CHECK(busy.missing == 0);
  CHECK(busy.surplus == Approx(20));
}

TEST_CASE("a detector that looks back may meet longer troubles than a run has shown") {
  const Batches batches{3600, 20};
  std::vector<Trouble> stalls{partition(50, 60)};
  stalls[0].pairs = 1;
  stalls[0].exceeded_s = [](double share) { return -60 * std::log(share); };
  // Each stall affects the detector for 1000 s, so one of the 50 stalls fills a share of 0.001 of
  // 10^6 s. The run almost surely has a stall of the length that kMayBeMissed of the 50 reach.
  const auto longer = [&](double rest, double window_s) {
    return Outlook(stalls, batches, Quorum::pair).longer_than_seen(rest, 1e6, window_s);
  };
  CHECK(longer(0.001, 940) == Approx(std::log(50) / std::log(50 / kMayBeMissed)));
  CHECK(longer(0.01, 940) == 1);  // ten of them: the run has shown enough
  CHECK(longer(0.001, 0) == 1);   // nothing is remembered
  stalls[0].times = 2;            // the run may have none
  CHECK(std::isinf(longer(0.001, 940)));
  stalls[0].times = 0.1;  // in the long run they fill a tenth of the share that is asked about
  CHECK(longer(0.001, 940) == 1);
  stalls[0].times = 2;
  CHECK(longer(0.0001, 0) == 1);
  stalls[0].delays_detection = true;  // It needs no window to delay a detection.
  CHECK(std::isinf(longer(0.0001, 0)));
  stalls[0].concerns = [](Quorum quorum) { return quorum == Quorum::all; };
  CHECK(longer(0.0001, 0) == 1);
}

TEST_CASE("a fault at set times leaves room for the phases that a run has not met") {
  std::vector<Trouble> cuts{partition(50, 600)};
  cuts[0].phases = 25;
  const auto missing = [&](const std::vector<double>& detection_s) {
    return Outlook(cuts, {3600, 20}, Quorum::pair).for_alarms({}, 0, detection_s).missing;
  };
  // 50 cuts of 100 pairs, each of which trips at some phases only.
  CHECK(missing({500, 700}) == Approx(5000.0 / 5));
  CHECK(missing({100, 200}) == 0);
  CHECK(missing({900, 1000}) == 0);
}

TEST_CASE("batches that are alike widen an interval, up to none at all") {
  const std::vector<double> exposure(20, 1.0);
  std::vector<std::int64_t> events(20, 4);
  for (std::size_t b = 0; b < 5; ++b) events[b] = 40;
  const auto width = [&](double alike) {
    Reach reach;
    reach.alike = alike;
    const Estimate rate = rate_of_events(events, exposure, reach);
    return rate.hi ? *rate.hi - *rate.lo : INFINITY;
  };
  CHECK(width(2) > 1.3 * width(1));
  CHECK(width(5) > 1.5 * width(2));
  CHECK(std::isinf(width(19)));
  Reach reach;
  reach.missing = 10;
  CHECK(*rate_of_events(events, exposure, reach).hi ==
        Approx(*rate_of_events(events, exposure).hi + 0.5));
}

}  // namespace flatline::qos
