#include "fit/outages.hpp"

#include <algorithm>

#include "fit/loss_chain.hpp"
#include "fit/rounded_bounds.hpp"

namespace flatline::fit {
namespace {

BurstParameters independent(double loss) {
  return {1, 1, loss, loss};
}

// Bursts have exponential lengths, and so promise silences far longer than any that was seen. Where
// a few long runs are all the evidence, or their lengths contradict that, this returns only the
// loss between them. The runs are then outages.
BurstParameters credible_loss(const LossFit& loss, Duration interval) {
  constexpr double kFewestBursts = 10, kLongInIntervals = 3, kNearlyAll = 0.9, kUnlikely = 0.01;
  if (!loss.choose_bursts) return independent(loss.probability.value);
  const world::GilbertElliott& own = loss.bursts.value().law;
  const double bursts = static_cast<double>(loss.sent) * interval.seconds() /
                        (own.good_mean + own.bad_mean).seconds();
  const bool are_long =
      own.loss_bad >= kNearlyAll && own.bad_mean.seconds() >= kLongInIntervals * interval.seconds();
  if (are_long && (bursts < kFewestBursts || loss.burst_p_value <= kUnlikely))
    return independent(own.loss_good);
  return {own.good_mean.seconds(), own.bad_mean.seconds(), own.loss_good, own.loss_bad};
}

// The fewest lost heartbeats in a row that make an outage. A single one never does.
std::int64_t unlikely_run(const LossFit& loss, Duration interval) {
  constexpr double kExpected = 0.0513;  // At least one then comes in one of 20 records.
  const BurstParameters chain = credible_loss(loss, interval);
  const Matrix2 step =
      product(transition(chain, interval.seconds()), {{{chain.loss_good, 0}, {0, chain.loss_bad}}});
  // The first row has the expected runs of at least this length, by the state at their end.
  const double each = static_cast<double>(loss.sent) / (chain.good_s + chain.bad_s);
  Matrix2 runs{
      {{each * chain.good_s * (1 - chain.loss_good), each * chain.bad_s * (1 - chain.loss_bad)},
       {0, 0}}};
  std::int64_t length = 0;
  for (; length <= loss.lost && (length < 2 || runs.m[0][0] + runs.m[0][1] >= kExpected); ++length)
    runs = product(runs, step);
  return length;
}

// Removes the runs of at least this length that end within the record, and adds their durations.
void take_runs(std::vector<Fate>& fates, std::int64_t least, Duration interval,
               std::vector<std::int64_t>& lengths_ns) {
  std::int64_t run = 0;
  auto kept = fates.begin();
  for (const Fate fate : fates) {
    if (!fate.lost && run >= least && run < kept - fates.begin()) {
      lengths_ns.push_back((interval * run).ns);
      kept -= run;
    }
    run = fate.lost ? run + 1 : 0;
    *kept++ = fate;
  }
  fates.erase(kept, fates.end());
}

}  // namespace

void fit_loss_and_outages(std::vector<Fate> fates, TraceFit& fit) {
  constexpr int kMostRounds = 4;
  const LossFit whole = fit.loss.emplace(fit_loss(fates, fit.interval));
  StallPart outages;
  // A long outage raises the fitted loss, and so may hide a shorter one.
  for (int round = 0; round < kMostRounds; ++round) {
    take_runs(fates, unlikely_run(*fit.loss, fit.interval), fit.interval, outages.lengths_ns);
    if (std::ssize(outages.lengths_ns) == outages.seen) break;
    outages.seen = std::ssize(outages.lengths_ns);
    fit.loss = fit_loss(fates, fit.interval);
  }
  if (outages.seen == 0) return;
  std::ranges::sort(outages.lengths_ns);
  outages.observed_s = fit.observed_s;
  const auto seen = static_cast<double>(outages.seen);
  const double up_s = static_cast<double>(fit.loss->sent) * fit.interval.seconds();
  const qos::Bounds count = rounded_bounds(qos::garwood(outages.seen, 1));
  outages.mean_time_between = {"mean_time_between", true, up_s / seen, up_s / count.hi,
                               up_s / count.lo};
  fit.outages = std::move(outages);
  fit.loss->sent = whole.sent;
  fit.loss->lost = whole.lost;
}

}  // namespace flatline::fit
