#include "fit/trace_fit.hpp"

#include <algorithm>
#include <cmath>
#include <utility>

#include "fit/correlation.hpp"
#include "fit/features.hpp"
#include "fit/outages.hpp"
#include "fit/prepared.hpp"
#include "random/order.hpp"

namespace flatline::fit {
namespace {

// Delays are drawn in stretches of a twentieth of the record: long against any time for which slow
// heartbeats stay together, short enough to come in many orders.
constexpr std::int64_t kStretches = 20;
// A stretch that ends cuts a silence short, so it lasts many times as long as the longest one.
constexpr std::int64_t kSilencesInStretch = 20;
constexpr std::int64_t kMostSkipped = 1'000'000;

StallPart stalls_of(const Prepared& p, const SeenStalls& seen) {
  StallPart out;
  const std::int64_t first = p.record.sent.front(), last = p.record.sent.back();
  static_cast<StallFit&>(out) =
      fit_stalls(seen.stalls, first, std::max(first + 1, last), p.interval, seen.threshold);
  out.in_delays = out.dispersion_p_value < kLeastPValue && !p.free_running;
  return out;
}

// Leaves all stalls that were seen in the delays. Returns whether one of them was a fault before.
bool leave_stalls_in_delays(TraceFit& fit) {
  bool changes = false;
  for (StallPart* stalls :
       {&fit.sender, fit.way ? &*fit.way : nullptr, fit.monitor ? &*fit.monitor : nullptr}) {
    if (stalls != nullptr && stalls->seen > 0)
      changes = !std::exchange(stalls->in_delays, true) || changes;
  }
  return changes;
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
void take_off_lone(const StallPart& stalls, DelaysInOrder& delays) {
  std::size_t left =
      std::min(static_cast<std::size_t>(std::lround(stalls.unseen)), delays.all.size() / 2);
  if (stalls.in_delays || left == 0) return;
  std::vector<std::int64_t> sorted = delays.all;
  const auto least = sorted.end() - static_cast<std::ptrdiff_t>(left);
  std::nth_element(sorted.begin(), least, sorted.end());
  std::vector<bool> goes;
  for (const std::int64_t delay : delays.all)
    goes.push_back(delay >= *least && left > 0 && left-- > 0);
  for (auto* column : {&delays.all, &delays.sender_stalls, &delays.monitor_stalls}) {
    std::size_t kept = 0;
    for (std::size_t i = 0; i < column->size(); ++i) {
      if (!goes[i]) (*column)[kept++] = (*column)[i];
    }
    column->resize(kept);
  }
}

// One delay each interval, in order. Lost heartbeats and those that met a fault of the model have
// none: their neighbours stand for them.
DelaysInOrder delays_in_order(const Prepared& p, const TraceFit& fit, Duration least_delay) {
  const Record& record = p.record;
  DelaysInOrder delays;
  delays.all.reserve(p.size());
  const auto add = [&](const Delay& delay) {
    delays.all.push_back(delay.all + least_delay.ns);
    if (fit.sender.in_delays) delays.sender_stalls.push_back(delay.sender_stall);
    if (fit.monitor && fit.monitor->in_delays) delays.monitor_stalls.push_back(delay.monitor_stall);
  };
  std::int64_t skipped = 0;
  for (std::size_t i = 0; i < p.size(); ++i) {
    const Part part = p[i];
    const Delay delay = delay_of(p, fit, part);
    // What a stalled sender never sent comes, for a detector, with the next one.
    const std::int64_t missed = i == 0 ? 0 : part.skipped - or_zero(record.skipped, i - 1);
    for (std::int64_t k = missed; fit.sender.in_delays && k > 0 && skipped < kMostSkipped; --k) {
      const std::int64_t later = k * p.interval.ns;
      add({delay.all + later, part.late + later, delay.monitor_stall});
      ++skipped;
    }
    const bool held = part.held && !fit.way->in_delays;
    const bool stalled = !record.has_sent && part.stalled && !fit.sender.in_delays;
    if (!held && !stalled) add(delay);
    // A sender without a grid sends nothing while it stalls, but the model's sender has one.
    for (Delay rest = delay;
         p.free_running && rest.sender_stall > p.interval.ns && skipped < kMostSkipped; ++skipped) {
      rest.all -= p.interval.ns;
      rest.sender_stall -= p.interval.ns;
      add(rest);
    }
  }
  if (fit.way) take_off_lone(*fit.way, delays);
  if (!record.has_sent) take_off_lone(fit.sender, delays);
  return delays;
}

// What follows from `in_order`, whatever the model draws.
void study_delays(const TraceFitOptions& options, TraceFit& out) {
  const std::vector<std::int64_t>& all = out.in_order.all;
  out.correlation = rank_correlation(all);
  out.delays_depend = out.correlation.matters();
  out.delays = all;
  random::sort_values(out.delays);
  std::vector<LawFit>& families = out.law.families;
  families.clear();
  if (all.size() >= kLeastValues)
    families = fit_laws(out.delays, {.information = out.correlation.information});
  out.stretch = out.interval * std::max<std::int64_t>(1, std::ssize(all) / kStretches);
  if (out.shown == Shown::delay) return;
  bool has_lateness = false;
  for (std::size_t i = 0; i < all.size() && !has_lateness; ++i)
    has_lateness = all[i] - options.least_delay.ns != or_zero(out.in_order.sender_stalls, i);
  if (!families.empty() && families.front().law.family == random::Family::constant)
    has_lateness = false;
  out.shown = has_lateness ? Shown::lateness : Shown::nothing;
}

void choose_delays(LawChoice choice, TraceFit& out) {
  const bool in_order = out.delays_depend || out.sender.in_delays ||
                        (out.way && out.way->in_delays) || (out.monitor && out.monitor->in_delays);
  out.law = drawn_law(std::move(out.law.families), out.delays, choice, in_order);
  check_features(out);
}

PartQuantiles quantiles_of(std::string name, std::vector<std::int64_t> values) {
  PartQuantiles out{std::move(name), {}};
  random::sort_values(values);
  for (const double share : kPartShares)
    out.quantiles.push_back(static_cast<double>(recorded_quantile(values, share)));
  return out;
}

void describe_parts(const Prepared& p, TraceFit& out) {
  const Record& record = p.record;
  out.parts.push_back(quantiles_of("late in sending", p.late));
  if (record.has_sent)
    out.parts.push_back(quantiles_of(record.round_trip ? "there and back" : "on the way", p.way));
  if (record.has_waited) out.parts.push_back(quantiles_of("waiting to be read", record.waited));
}

// Uniform jitter with the spread of the ordinary gaps of a sender without a grid. A stall is not
// ordinary, and neither are the heartbeats that were queued behind it and come at once.
double jitter_of(const Prepared& p) {
  double squares = 0, count = 0;
  const double interval = static_cast<double>(p.interval.ns);
  for (std::size_t i = 1; i < p.size(); ++i) {
    const Part a = p[i - 1], b = p[i];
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

// All that needs the whole record. The record takes most of the memory, and goes afterwards.
TraceFit taken_from(const Prepared& p, const TraceFitOptions& options) {
  const Record& record = p.record;
  TraceFit out;
  out.received = std::ssize(p);
  out.duplicates = p.duplicates;
  out.reordered = p.reordered;
  out.interval = p.interval;
  out.nominal = p.nominal;
  out.free_running = p.free_running;
  out.observed_s = p.observed_s;
  out.rounding = p.rounding;
  out.shown = record.has_sent ? Shown::delay : Shown::lateness;
  if (record.has_seq) fit_loss_and_outages(fates_of(p), out);
  out.leaps = leaps_in(p);
  out.sender = stalls_of(p, p.sender);
  if (record.has_sent) out.way = stalls_of(p, p.hold_ups);
  if (record.has_waited) out.monitor = stalls_of(p, p.monitor);
  out.duplicate_ratio = static_cast<double>(p.duplicates) / static_cast<double>(p.size());
  if (p.free_running) out.jitter_ratio = jitter_of(p);
  describe_parts(p, out);
  if (TraceFit other = out; leave_stalls_in_delays(other))
    out.with_all_stalls =
        std::make_shared<const DelaysInOrder>(delays_in_order(p, other, options.least_delay));
  out.in_order = delays_in_order(p, out, options.least_delay);
  return out;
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

TraceFit fit_trace(Record record, const TraceFitOptions& options) {
  TraceFit out = taken_from(prepare(std::move(record), options), options);
  study_delays(options, out);
  choose_delays(options.laws, out);
  return out;
}

TraceFit as_recorded(TraceFit fit, const TraceFitOptions& options) {
  if (leave_stalls_in_delays(fit)) {
    fit.in_order = *std::exchange(fit.with_all_stalls, nullptr);
    study_delays(options, fit);
  }
  const Duration longest{
      std::min(fit.delays.back() - fit.delays.front(), kLongestTime.ns / kSilencesInStretch)};
  fit.stretch = std::max(fit.stretch, longest * kSilencesInStretch);
  choose_delays(LawChoice::recorded, fit);
  return fit;
}

}  // namespace flatline::fit
