// Importance sampling cannot force jitter. So this file counts the false alarms of settings that
// wait hardly longer than a usual gap, in ever longer runs without loss and faults.
#include "rare/unforced.hpp"

#include <algorithm>
#include <cmath>

#include "base/budgets.hpp"
#include "base/time_units.hpp"
#include "flatline/sim/run.hpp"
#include "qos/measures.hpp"
#include "rare/episodes.hpp"
#include "rare/subset.hpp"
#include "rare/tails.hpp"

namespace flatline::rare {
namespace {

using scenario::JudgedSetting;
using scenario::Scenario;

// The wait of an adaptive detector varies by up to this multiple of the spread of the gaps.
constexpr double kSpreadsOfLearner = 4;
// Fewer gaps are now and then so even that the wait collapses, and so it varies by far more.
constexpr double kSteadyWindow = 30;
// With a longer window, delays hardly change the wait. Steering covers their tails.
constexpr std::int64_t kShortWindow = 100;
// The heartbeats of a count, over all classes. It grows until its interval is tight, and the
// longest caps its time. If the first count already has kPlenty false alarms, the steered runs have
// seen them too.
constexpr double kFirstCount = 2e5, kLongerCount = 4;
constexpr std::int64_t kPlenty = 60;

constexpr auto kDelay = static_cast<std::size_t>(qos::Cause::delay);

Scenario clean_part(Scenario scenario) {
  scenario.world.faults = {};
  scenario.world.default_link.loss.reset();
  for (world::LinkRule& rule : scenario.world.links) rule.loss.reset();
  scenario.seed = random::rehash(scenario.seed);
  scenario.replications = 1;
  return scenario;
}

std::int64_t samples_of(const JudgedSetting& judged) {
  return detect::samples_wanted(*judged.info, judged.setting);
}

qos::Tally run_clean(Scenario clean, const std::vector<JudgedSetting>& settings, std::size_t sender,
                     double intervals, bool times_detection) {
  std::int64_t samples = 0;
  for (const JudgedSetting& judged : settings) samples = std::max(samples, samples_of(judged));
  clean.duration = time_of(intervals * clean.push.interval.seconds());
  const sim::PreparedWorld world(clean, sim::automatic_warm_up(samples, clean.push.interval), 0,
                                 times_detection);
  return sim::run_steered(world, settings, {0, sender, sender + 1}, nullptr);
}

// Marks the settings whose wait is so short that a usual gap of this sender can exceed it.
void mark_marginal(const Scenario& clean, const std::vector<JudgedSetting>& settings,
                   std::size_t sender, std::vector<bool>& is_marginal) {
  // A short run gives the mean wait. A usual gap has a delay up to the 99th percentile, and
  // steering forces the rarer ones. A larger margin only costs more counts.
  constexpr double kIntervals = 500, kRareDelay = 0.01, kMargin = 1.01;
  const protocol::PushSettings& push = clean.push;
  const world::LinkLaw link =
      world::LinkTable(clean.world).law(push.from[sender], push.monitors_of(sender).front());
  const double interval_s = push.interval.seconds();
  const double jitter_s =
      push.jitter_of == protocol::JitterOf::none ? 0 : 2 * push.jitter_ratio * interval_s;
  const Duration delays =
      Tails(link.delay).with_share(kRareDelay).above - Duration{link.delay.min_ns()};
  std::vector<double> reach_s;
  for (const JudgedSetting& judged : settings) {
    const std::int64_t samples = samples_of(judged);
    const double of_delays_s = samples < kShortWindow ? std::max(0.0, delays.seconds()) : 0;
    const double fewer = std::max(1.0, kSteadyWindow / std::max(1.0, static_cast<double>(samples)));
    const double spreads = kSpreadsOfLearner * fewer * std::sqrt(fewer);
    reach_s.push_back(samples > 0 ? spreads * (jitter_s + of_delays_s) : jitter_s);
  }
  if (*std::max_element(reach_s.begin(), reach_s.end()) == 0) return;
  const qos::Tally tally = run_clean(clean, settings, sender, kIntervals, true);
  const qos::Measurer measurer(tally);
  for (const sim::JudgedRow& row : sim::rows_of(settings, sim::has_several_monitors(push))) {
    if (row.state != State::suspected || reach_s[row.setting] == 0) continue;
    const auto noticed = measurer
                             .measure(row.tallied, time_of(kIntervals * interval_s),
                                      1)[qos::measure_index("detection_time_mean_s")]
                             .mean;
    if (!noticed) continue;
    const double wait_s =
        *noticed + interval_s / 2 - link.delay.mean_seconds() - link.shift.seconds();
    if (wait_s < kMargin * interval_s + reach_s[row.setting]) is_marginal[row.setting] = true;
  }
}

struct Count {
  std::int64_t alarms = 0;
  double mean = 0, lo = 0, hi = 0;  // per month
};

// Returns one count for each row of these settings.
std::vector<Count> count_alarms(const Scenario& clean, const std::vector<SenderClass>& classes,
                                const std::vector<JudgedSetting>& settings, double heartbeats) {
  std::vector<Count> counts;
  for (const SenderClass& one : classes) {
    const std::size_t sender = one.sender;
    const auto monitors = static_cast<double>(clean.push.monitors_of(sender).size());
    const qos::Tally tally =
        run_clean(clean, settings, sender,
                  heartbeats / monitors / static_cast<double>(classes.size()), false);
    counts.resize(tally.rows.size());
    for (std::size_t row = 0; row < counts.size(); ++row) {
      std::int64_t alarms = 0;
      double months = 0;
      for (const qos::RowBatch& batch : tally.rows[row].batches) alarms += batch.mistakes;
      for (const qos::CommonBatch& batch : row < tally.pair_rows ? tally.common : tally.of_nodes)
        months += static_cast<double>(batch.both_up_ns) * 1e-9 / units::kSecondsPerMonth;
      if (months <= 0) continue;
      const qos::Bounds bounds = qos::garwood(alarms, months);
      counts[row].alarms += alarms;
      counts[row].mean += one.share_of_nodes * static_cast<double>(alarms) / months;
      counts[row].lo += one.share_of_nodes * bounds.lo;
      counts[row].hi += one.share_of_nodes * bounds.hi;
    }
  }
  return counts;
}

// Replaces the estimated false alarms that delay causes by the counted ones, if the count is
// higher.
Rate with_count(const Rate& rate, const Count& count) {
  if (!rate.monthly.hi) return rate;
  const double share = rate.monthly.mean ? rate.shares[kDelay] : 1;
  const auto raised = [share](const std::optional<double>& estimated, double counted) {
    const double all = estimated.value_or(0);
    return all * (1 - share) + std::max(all * share, counted);
  };
  const double mean = raised(rate.monthly.mean, count.mean);
  Rate out{{{}, {}, raised(rate.monthly.hi, count.hi)}, {}};
  if (mean == 0) return out;
  out.monthly.mean = mean;
  out.monthly.lo = raised(rate.monthly.lo, count.lo);
  const double before = rate.monthly.mean.value_or(0);
  for (std::size_t c = 0; c < qos::kCauses; ++c) out.shares[c] = rate.shares[c] * before / mean;
  out.shares[kDelay] += 1 - before / mean;
  return out;
}

}  // namespace

void add_unforced(const Scenario& steady, const std::vector<SenderClass>& classes,
                  const std::vector<JudgedSetting>& settings, double down_to,
                  std::vector<VouchedRate>& rates) {
  const Scenario clean = clean_part(steady);
  std::vector<bool> is_marginal(settings.size());
  for (const SenderClass& one : classes) mark_marginal(clean, settings, one.sender, is_marginal);
  const std::vector<VouchedRate> steered = rates;
  for (double heartbeats = kFirstCount;;
       heartbeats = std::min(budget::kUnforcedHeartbeats, heartbeats * kLongerCount)) {
    std::vector<std::size_t> open;
    for (std::size_t s = 0; s < settings.size(); ++s) {
      if (is_marginal[s]) open.push_back(s);
    }
    if (open.empty()) return;
    const Subset some(steady, settings, open);
    const std::vector<Count> counts = count_alarms(clean, classes, some.settings, heartbeats);
    is_marginal.assign(settings.size(), false);
    for (const Subset::Row& row : some.rows) {
      const Count& count = counts[row.own];
      if (heartbeats == kFirstCount && count.alarms >= kPlenty) continue;
      rates[row.among_all].rate = with_count(steered[row.among_all].rate, count);
      const qos::Estimate& monthly = rates[row.among_all].rate.monthly;
      if (monthly.hi && !is_tight(monthly, down_to) && count.alarms < kPlenty &&
          heartbeats < budget::kUnforcedHeartbeats)
        is_marginal[row.setting] = true;
    }
  }
}

}  // namespace flatline::rare
