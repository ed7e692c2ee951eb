#include "fit/trace_fit.hpp"

#include <algorithm>
#include <cmath>

#include "fit/correlation.hpp"
#include "fit/features.hpp"
#include "fit/outages.hpp"
#include "fit/prepared.hpp"

namespace flatline::fit {
namespace {

// Delays are drawn in stretches of a twentieth of the record: long against any time for which slow
// heartbeats stay together, short enough to come in many orders.
constexpr std::int64_t kStretches = 20;
// A stretch that ends cuts a silence short, so it lasts many times as long as the longest one.
constexpr std::int64_t kSilencesInStretch = 20;
constexpr std::int64_t kMostSkipped = 1'000'000;

StallPart stalls_of(const Prepared& p, const SeenStalls& seen, const TraceFitOptions& options) {
  StallPart out;
  const Part &first = p.parts.front(), &last = p.parts.back();
  static_cast<StallFit&>(out) = fit_stalls(
      seen.stalls, first.sent, std::max(first.sent + 1, last.sent), p.interval, seen.threshold);
  out.in_delays = (out.dispersion_p_value < kLeastPValue && !p.free_running) ||
                  (options.stalls_in_order && out.seen > 0);
  return out;
}

/// A heartbeat's time from its place on the grid to the detector, and what of it is due to stalls.
struct Delay {
  std::int64_t all = 0, sender_stall = 0, monitor_stall = 0;
};

// The small lateness of every send and every read is in it. Stalls are not, unless they are left
// there; a sender without a grid is late by nothing but its jitter.
Delay delay_of(const Prepared& p, const TraceFit& fit, const Part& part) {
  Delay delay{part.way};
  if (part.stalled ? fit.sender.in_delays : !p.free_running) delay.all += part.late;
  if (part.stalled && fit.sender.in_delays) delay.sender_stall = part.late;
  if (!part.unread || fit.monitor->in_delays) delay.all += part.waited;
  if (part.unread && fit.monitor->in_delays) delay.monitor_stall = part.waited;
  return delay;
}

// Hold-ups that made but one heartbeat late look like slow heartbeats. The fault brings its own, so
// as many of the slowest are taken off.
void take_off_lone(const StallPart& stalls, std::vector<Delay>& delays) {
  const auto count = std::min<std::size_t>(static_cast<std::size_t>(std::lround(stalls.unseen)),
                                           delays.size() / 2);
  if (stalls.in_delays || count == 0) return;
  std::vector<std::int64_t> sorted;
  for (const Delay& delay : delays) sorted.push_back(delay.all);
  std::nth_element(sorted.begin(), sorted.end() - static_cast<std::ptrdiff_t>(count), sorted.end());
  const std::int64_t least = sorted[sorted.size() - count];
  std::size_t left = count;
  std::erase_if(delays,
                [&](const Delay& delay) { return delay.all >= least && left > 0 && left--; });
}

// One delay each interval, in order. Lost heartbeats and those that met a fault of the model have
// none: their neighbours stand for them.
std::vector<Delay> delays_in_order(const Record& record, const Prepared& p, const TraceFit& fit) {
  std::vector<Delay> delays;
  const Part* before = nullptr;
  std::int64_t skipped = 0;
  for (const Part& part : p.parts) {
    const Delay delay = delay_of(p, fit, part);
    // What a stalled sender never sent comes, for a detector, with the next one.
    const std::int64_t missed = before == nullptr ? 0 : part.skipped - before->skipped;
    before = &part;
    for (std::int64_t k = missed; fit.sender.in_delays && k > 0 && skipped < kMostSkipped; --k) {
      const std::int64_t later = k * p.interval.ns;
      delays.push_back({delay.all + later, part.late + later, delay.monitor_stall});
      ++skipped;
    }
    const bool held = part.held && !fit.way->in_delays;
    const bool stalled = !record.has_sent && part.stalled && !fit.sender.in_delays;
    if (!held && !stalled) delays.push_back(delay);
    // A sender without a grid sends nothing while it stalls, but the model's sender has one.
    for (Delay rest = delay;
         p.free_running && rest.sender_stall > p.interval.ns && skipped < kMostSkipped; ++skipped) {
      rest.all -= p.interval.ns;
      rest.sender_stall -= p.interval.ns;
      delays.push_back(rest);
    }
  }
  if (fit.way) take_off_lone(*fit.way, delays);
  if (!record.has_sent) take_off_lone(fit.sender, delays);
  return delays;
}

void fit_delays(const Record& record, const Prepared& p, const TraceFitOptions& options,
                TraceFit& out) {
  bool has_lateness = false;
  for (const Delay& delay : delays_in_order(record, p, out)) {
    has_lateness = has_lateness || delay.all != delay.sender_stall;
    out.in_order.push_back(delay.all + options.least_delay.ns);
    if (out.sender.in_delays) out.sender_in_order.push_back(delay.sender_stall);
    if (out.monitor && out.monitor->in_delays) out.monitor_in_order.push_back(delay.monitor_stall);
  }
  out.delays = out.in_order;
  std::sort(out.delays.begin(), out.delays.end());
  const RankCorrelation correlation = rank_correlation(out.in_order);
  out.correlation = correlation.lags;
  out.correlation_bound = correlation.bound;
  out.delays_depend = correlation.matters();
  std::vector<LawFit> families;
  if (out.delays.size() >= kLeastValues)
    families = fit_laws(out.delays, {.information = correlation.information});
  const bool in_order = out.delays_depend || out.sender.in_delays ||
                        (out.way && out.way->in_delays) || (out.monitor && out.monitor->in_delays);
  out.law = drawn_law(std::move(families), out.delays, options.laws, in_order);
  if (!out.law.families.empty() && out.law.families.front().law.family == random::Family::constant)
    has_lateness = false;
  if (!record.has_sent) out.shown = has_lateness ? Shown::lateness : Shown::nothing;
  out.stretch = p.interval * std::max<std::int64_t>(
                                 1, static_cast<std::int64_t>(out.in_order.size()) / kStretches);
  if (!options.stalls_in_order) return;
  const Duration longest{
      std::min(out.delays.back() - out.delays.front(), kLongestTime.ns / kSilencesInStretch)};
  out.stretch = std::max(out.stretch, longest * kSilencesInStretch);
}

PartQuantiles quantiles_of(std::string name, std::vector<std::int64_t> values) {
  PartQuantiles out{std::move(name), {}};
  std::sort(values.begin(), values.end());
  for (const double share : kPartShares)
    out.quantiles.push_back(static_cast<double>(recorded_quantile(values, share)));
  return out;
}

void describe_parts(const Record& record, const Prepared& p, TraceFit& out) {
  std::vector<std::int64_t> late, way, waited;
  for (const Part& part : p.parts) {
    late.push_back(part.late);
    way.push_back(part.way);
    waited.push_back(part.waited);
  }
  out.parts.push_back(quantiles_of("late in sending", std::move(late)));
  if (record.has_sent)
    out.parts.push_back(
        quantiles_of(record.round_trip ? "there and back" : "on the way", std::move(way)));
  if (record.has_waited) out.parts.push_back(quantiles_of("waiting to be read", std::move(waited)));
}

// Uniform jitter with the spread of the ordinary gaps of a sender without a grid. A stall is not
// ordinary, and neither are the heartbeats that were queued behind it and come at once.
double jitter_of(const Prepared& p) {
  double squares = 0, count = 0;
  const double interval = static_cast<double>(p.interval.ns);
  for (std::size_t i = 1; i < p.parts.size(); ++i) {
    const Part &a = p.parts[i - 1], &b = p.parts[i];
    const double stray = static_cast<double>(b.sent - a.sent) - interval;
    const bool queued = -stray > std::max(interval / 2, static_cast<double>(p.rounding.ns));
    if (b.slot != a.slot + 1 || b.stalled || queued) continue;
    squares += stray * stray;
    ++count;
  }
  if (count == 0) return 0;
  // In whole seconds, even gaps of 4.2 s are 4 s or 5 s long.
  const std::int64_t part = p.rounding.ns > 0 ? p.interval.ns % p.rounding.ns : 0;
  const double variance =
      std::max(0.0, squares / count - static_cast<double>(part * (p.rounding.ns - part)));
  // At most just below one interval, where a scenario's limit is; a share below 0.1 % is none.
  const double ratio = std::min(std::sqrt(3 * variance) / interval, 0.99);
  return ratio < 1e-3 ? 0 : ratio;
}

}  // namespace

DrawnLaw drawn_law(std::vector<LawFit> families, std::span<const std::int64_t> sorted_ns,
                   LawChoice choice, bool in_order) {
  DrawnLaw out;
  out.families = std::move(families);
  out.farthest_tail = farthest_tail(static_cast<std::int64_t>(sorted_ns.size()));
  if (out.families.empty()) return out;
  const LawFit& best = out.families.front();
  const bool fits = best.goodness.rates_match;
  out.too_far = fits && quantile(best.law, 1 - out.farthest_tail) >
                            10 * static_cast<double>(sorted_ns.back());
  out.recorded = choice == LawChoice::recorded ||
                 (choice == LawChoice::automatic && (!fits || out.too_far || in_order));
  return out;
}

TraceFit fit_trace(const Record& record, const TraceFitOptions& options) {
  const Prepared p = prepare(record, options);
  TraceFit out;
  out.received = static_cast<std::int64_t>(p.parts.size());
  out.duplicates = p.duplicates;
  out.reordered = p.reordered;
  out.interval = p.interval;
  out.nominal = p.nominal;
  out.free_running = p.free_running;
  out.observed_s = p.observed_s;
  out.rounding = p.rounding;
  if (record.has_seq) fit_loss_and_outages(p.fates, out);
  out.leaps = leaps_in(record, p);
  out.sender = stalls_of(p, p.sender, options);
  if (record.has_sent) out.way = stalls_of(p, p.way, options);
  if (record.has_waited) out.monitor = stalls_of(p, p.monitor, options);
  fit_delays(record, p, options, out);
  out.duplicate_ratio = static_cast<double>(p.duplicates) / static_cast<double>(p.parts.size());
  if (p.free_running) out.jitter_ratio = jitter_of(p);
  describe_parts(record, p, out);
  check_features(p, out);
  return out;
}

}  // namespace flatline::fit
