#include "fit/prepared.hpp"

#include <algorithm>
#include <cmath>
#include <cstdlib>
#include <functional>
#include <numeric>

#include "fit/lower_hull.hpp"
#include "flatline/base/check.hpp"
#include "random/order.hpp"

namespace flatline::fit {
namespace {

// A measured interval this near the nominal one is the nominal one, run by another clock.
constexpr double kNominal = 1e-3;

std::int64_t way_of(const Record& record, std::size_t row) {
  const std::int64_t sent = record.sent[row], at = record.at[row];
  const std::int64_t all = record.clocks ? delay_above(*record.clocks, sent, at) : at - sent;
  return std::max<std::int64_t>(0, all - or_zero(record.waited, row));
}

// Keeps the first copies, in order of places. Counts duplicates, and the first copies that came
// after a higher number.
void keep_first_copies(Prepared& out) {
  const std::vector<std::int64_t>& slots = out.record.seq;
  if (std::adjacent_find(slots.begin(), slots.end(), std::greater_equal<>()) == slots.end()) return;
  std::vector<std::uint32_t> first = random::order_of(slots);
  const auto is_copy = [&](std::uint32_t a, std::uint32_t b) { return slots[a] == slots[b]; };
  first.erase(std::unique(first.begin(), first.end(), is_copy), first.end());
  out.duplicates = std::ssize(slots) - std::ssize(first);
  std::vector<bool> is_first(slots.size(), false);
  for (const std::uint32_t row : first) is_first[row] = true;
  std::int64_t highest = INT64_MIN;
  for (std::size_t row = 0; row < slots.size(); ++row) {
    if (is_first[row] && slots[row] < highest) ++out.reordered;
    highest = std::max(highest, slots[row]);
  }
  out.record.keep(first);
}

void find_interval(Prepared& out) {
  const Record& record = out.record;
  const auto places = static_cast<double>(record.seq.back() - record.seq.front());
  double seconds =
      places > 0 ? static_cast<double>(record.sent.back() - record.sent.front()) * 1e-9 / places
                 : 0;
  if (out.measured_interval_s > 0) seconds = out.measured_interval_s;
  const double nominal = record.interval.seconds();
  out.nominal = nominal > 0 && std::abs(seconds - nominal) <= kNominal * nominal;
  out.interval = out.nominal ? record.interval
                             : Duration{std::max<std::int64_t>(1, std::llround(seconds * 1e9))};
}

// What is ordinary differs from trace to trace: a timer on a quiet machine is never a tenth of a
// millisecond late, on a busy one often five. What the rounding of times explains is no stall.
Duration threshold_of(const Prepared& p, std::span<const std::int64_t> late,
                      const TraceFitOptions& options) {
  if (options.stall.ns > 0) return options.stall;
  std::vector<std::int64_t> values(late.begin(), late.end());
  random::sort_values(values);
  const std::int64_t ordinary = values[values.size() / 10 * 9] - values[values.size() / 2];
  const std::int64_t most = std::max<std::int64_t>(1, p.interval.ns / 2);
  const std::int64_t least = std::max<std::int64_t>(1, p.interval.ns / 100);
  return std::max(p.rounding, Duration{std::clamp(10 * std::min(ordinary, most), least, most)});
}

// What was late in being sent or read, and how late. Nobody counts what a monitor skipped.
SeenStalls late_in(const Prepared& p, std::span<const std::int64_t> late,
                   std::span<const std::int64_t> skipped, const TraceFitOptions& options) {
  const Duration threshold = threshold_of(p, late, options);
  return {stalls_behind({p.record.seq, p.record.sent, skipped}, late, p.interval, threshold),
          threshold};
}

// Marks what lay in the socket while the monitor did not run: a beat that waited longer than the
// threshold, and all that came before it was taken off.
void find_unread(Prepared& out) {
  std::int64_t wake = INT64_MIN;
  for (const std::uint32_t row : random::order_of(out.record.at)) {
    const std::int64_t at = out.record.at[row], waited = out.record.waited[row];
    if (waited > out.monitor.threshold.ns) wake = at;
    out.unread[row] = waited > 0 && at - waited < wake;
  }
}

/// How long a heartbeat took to some point, and when it came there.
struct Passage {
  std::int64_t late_ns = 0;
  std::int64_t at_ns = 0;
};

/// Those of all heartbeats, in order of places.
struct Passages {
  std::span<const std::int64_t> late_ns;
  const Record& record;

  [[nodiscard]] std::size_t size() const { return late_ns.size(); }
  Passage operator[](std::size_t i) const {
    return {late_ns[i], record.at[i] - or_zero(record.waited, i)};
  }
};

struct HeldUp {
  std::vector<SeenStall> seen;
  std::vector<bool> held;  ///< Per passage.
  Duration threshold{};    ///< What was late by less was not looked for.
};

constexpr double kByChance = 0.01;
constexpr std::size_t kFewest = 20;  // passages that tell what is ordinary

/// What is ordinary, in ns.
struct Ordinary {
  std::vector<std::int64_t> sorted;
  std::int64_t typical = 0;  ///< The median.
  std::int64_t moment = 0;   ///< What was let go together comes within this.
};

Ordinary ordinary_of(const Passages& passages, Duration interval) {
  Ordinary out;
  out.sorted.assign(passages.late_ns.begin(), passages.late_ns.end());
  random::sort_values(out.sorted);
  const std::size_t n = out.sorted.size();
  out.typical = out.sorted[n / 2];
  const std::int64_t least = std::max<std::int64_t>(1, interval.ns / 100);
  out.moment = std::clamp(out.sorted[n * 9 / 10] - out.sorted[n / 10], least,
                          std::max(least, interval.ns / 4));
  return out;
}

/// From which lateness of the second of two on chance does not explain that they came together, or
/// INT64_MAX. `together`: the lateness of each second one, descending.
std::int64_t least_lateness(const Ordinary& ordinary, const std::vector<std::int64_t>& together,
                            std::int64_t interval) {
  const std::vector<std::int64_t>& sorted = ordinary.sorted;
  std::int64_t least = INT64_MAX;
  double expected = 0;
  std::size_t next = sorted.size();
  for (std::size_t k = 0; k < together.size(); ++k) {
    for (; next > 0 && sorted[next - 1] >= together[k]; --next) {
      // The first one, an interval earlier, must have been an interval later.
      const std::int64_t first = sorted[next - 1] + interval;
      const auto from = std::lower_bound(sorted.begin(), sorted.end(), first - ordinary.moment);
      const auto to = std::upper_bound(from, sorted.end(), first + ordinary.moment);
      expected += static_cast<double>(to - from) / static_cast<double>(sorted.size());
    }
    if (expected <= kByChance * static_cast<double>(k + 1)) least = together[k];
  }
  return least;
}

/// A lone late heartbeat is only a delay. A hold-up makes several late that come within a moment.
/// Independent delays do so too, now and then: how often is counted from the delays themselves, and
/// only what is late enough for chance to explain less than one in a hundred is called a hold-up.
/// `shortest`: what made none later than this does not count.
HeldUp held_up(const Passages& passages, Duration interval, Duration shortest) {
  HeldUp out;
  out.held.assign(passages.size(), false);
  out.threshold = interval;
  if (passages.size() < kFewest) return out;
  const Ordinary ordinary = ordinary_of(passages, interval);
  const auto with_next = [&](std::size_t i) {
    return i + 1 < passages.size() && passages[i].late_ns > passages[i + 1].late_ns &&
           passages[i + 1].late_ns > ordinary.typical + 2 * ordinary.moment &&
           std::abs(passages[i + 1].at_ns - passages[i].at_ns) <= ordinary.moment;
  };
  std::vector<std::int64_t> together;
  for (std::size_t i = 0; i < passages.size(); ++i) {
    if (with_next(i)) together.push_back(passages[i + 1].late_ns);
  }
  std::sort(together.begin(), together.end(), std::greater<>());
  const std::int64_t least = least_lateness(ordinary, together, interval.ns);
  if (least == INT64_MAX) return out;
  out.threshold = std::max(interval + Duration{least - ordinary.typical}, shortest);

  for (std::size_t i = 0; i < passages.size(); ++i) {
    if (!with_next(i) || passages[i + 1].late_ns < least) continue;
    // All that would have come by itself before the others were let go, and did not.
    std::int64_t release = std::min(passages[i].at_ns, passages[i + 1].at_ns);
    const auto due = [&](const Passage& p) { return p.at_ns - (p.late_ns - ordinary.typical); };
    const auto waited = [&](const Passage& p) {
      return due(p) < release && p.at_ns >= release - ordinary.moment;
    };
    std::size_t begin = i, end = i + 2;
    while (begin > 0 && !out.held[begin - 1] && waited(passages[begin - 1])) --begin;
    while (end < passages.size() && waited(passages[end])) ++end;
    i = end - 1;
    for (std::size_t j = begin; j < end; ++j) release = std::min(release, passages[j].at_ns);
    const std::int64_t late = release - due(passages[begin]);
    if (late <= shortest.ns) continue;
    std::fill(out.held.begin() + static_cast<std::ptrdiff_t>(begin),
              out.held.begin() + static_cast<std::ptrdiff_t>(end), true);
    out.seen.push_back({release, late});
    out.threshold = std::min(out.threshold, Duration{late - 1});
  }
  return out;
}

// Marks what was held up by one part of the way together with others, and counts how often.
SeenStalls find_held(const Prepared& p, std::span<const std::int64_t> late,
                     std::vector<bool>& marks, const TraceFitOptions& options) {
  HeldUp found = held_up({late, p.record}, p.interval, options.stall);
  marks = std::move(found.held);
  return {std::move(found.seen), found.threshold};
}

// Arrivals alone do not tell a late sender from a slow way. A beat after which all others are moved
// by whole intervals is the sender's doing all the same.
void find_stalls_of_arrivals(Prepared& out, const TraceFitOptions& options) {
  out.sender = find_held(out, out.late, out.stalled, options);
  for (std::size_t i = 0; i + 1 < out.size(); ++i) {
    const Part part = out[i];
    const bool moves = out[i + 1].skipped > part.skipped;
    if (part.stalled || !moves || part.late <= out.interval.ns / 2) continue;
    out.stalled[i] = true;
    out.sender.stalls.push_back({part.at, part.late});
    out.sender.threshold = std::min(out.sender.threshold, out.interval / 2);
  }
}

}  // namespace

double expected_overtakings(const std::vector<std::int64_t>& sorted, Duration interval) {
  // Pr(D > D' + interval) of two independent draws, by merging the delays with themselves.
  double pairs = 0;
  std::size_t below = 0;
  for (const std::int64_t delay : sorted) {
    while (below < sorted.size() && sorted[below] < delay - interval.ns) ++below;
    pairs += static_cast<double>(below);
  }
  return sorted.empty() ? 0 : pairs / static_cast<double>(sorted.size());
}

void Record::add(const Beat& beat) {
  seq.push_back(beat.seq);
  sent.push_back(beat.sent);
  at.push_back(beat.at);
  for (const auto& [column, value] : {std::pair(&skipped, beat.skipped), {&waited, beat.waited}}) {
    if (value == 0 && column->empty()) continue;
    column->resize(at.size());
    column->back() = value;
  }
}

void Record::keep(std::span<const std::uint32_t> rows) {
  for (std::vector<std::int64_t>* column : {&seq, &sent, &at, &skipped, &waited}) {
    if (column->empty()) continue;
    std::vector<std::int64_t> kept;
    kept.reserve(rows.size());
    for (const std::uint32_t row : rows) kept.push_back((*column)[row]);
    *column = std::move(kept);
  }
}

Prepared prepare(Record record, const TraceFitOptions& options) {
  Prepared out;
  Record& own = out.record = std::move(record);
  if (!own.has_seq) std::iota(own.seq.begin(), own.seq.end(), std::int64_t{0});
  if (!own.has_sent) own.sent = own.at;
  own.waited.resize(own.has_waited ? own.at.size() : 0);
  keep_first_copies(out);
  const std::size_t count = out.size();
  FLATLINE_CHECK(count >= 2, "a record has at least two heartbeats");
  find_interval(out);
  Lateness lateness = fit::lateness({own.seq, own.sent}, out.interval);
  out.measured_interval_s = lateness.measured_interval_s;
  out.free_running = lateness.free_running;
  out.rounding = lateness.rounding;
  out.steps = std::move(lateness.steps);
  out.late = std::move(lateness.late_ns);
  find_interval(out);
  if (!lateness.moved.empty()) own.skipped.resize(count);
  for (std::size_t i = 0; i < lateness.moved.size(); ++i) {
    own.seq[i] += lateness.moved[i];
    own.skipped[i] += lateness.moved[i];
  }
  out.way.resize(own.has_sent ? count : 0);
  for (std::size_t i = 0; i < out.way.size(); ++i) out.way[i] = way_of(own, i);
  const auto [first, last] = std::minmax_element(own.at.begin(), own.at.end());
  out.observed_s = static_cast<double>(*last - *first) * 1e-9;

  out.stalled = out.held = out.unread = std::vector<bool>(count, false);
  if (own.has_waited) {
    out.monitor = late_in(out, own.waited, {}, options);
    find_unread(out);
  }
  if (own.has_sent || out.free_running) {
    out.sender = late_in(out, out.late, own.skipped, options);
    for (std::size_t i = 0; i < count; ++i) out.stalled[i] = out.late[i] > out.sender.threshold.ns;
  } else {
    find_stalls_of_arrivals(out, options);
  }
  if (own.has_sent) out.hold_ups = find_held(out, out.way, out.held, options);
  return out;
}

// What came, and what is missing between and after, as far as it was not skipped. The sender skips
// right after a beat, so those lost take the later places.
std::vector<Fate> fates_of(const Prepared& p) {
  constexpr std::int64_t kEndless = 3;
  const Record& record = p.record;
  const std::vector<std::int64_t>& slots = record.seq;
  const auto skipped = [&](std::size_t i) { return or_zero(record.skipped, i); };
  const auto lost_before = [&](std::size_t i) {
    return i == 0 ? 0
                  : std::max<std::int64_t>(
                        0, slots[i] - slots[i - 1] - 1 - (skipped(i) - skipped(i - 1)));
  };
  std::int64_t sent = std::ssize(slots);
  for (std::size_t i = 0; i < slots.size(); ++i) sent += lost_before(i);
  const std::int64_t before = slots.front() - record.numbers_from - skipped(0);
  std::vector<Fate> fates;
  fates.reserve(static_cast<std::size_t>(sent + kEndless));
  // Those before the first are lost only if they have rows: a recorder may have come later.
  for (std::int64_t k = before; record.of_probes && k > 0; --k)
    fates.push_back({slots.front() - k, true});
  for (std::size_t i = 0; i < slots.size(); ++i) {
    for (std::int64_t k = lost_before(i); k > 0; --k) fates.push_back({slots[i] - k, true});
    fates.push_back({slots[i], false});
  }
  if (!record.has_seq || !record.sent_total) return fates;
  const std::int64_t missing = *record.sent_total - sent - before;
  if (record.of_probes && missing >= kEndless) return fates;
  for (std::int64_t k = 1; k <= missing; ++k) fates.push_back({slots.back() + k, true});
  return fates;
}

std::vector<Leap> leaps_in(const Prepared& p) {
  const Record& record = p.record;
  std::vector<Leap> leaps;
  const std::int64_t begin = record.sent.front();
  const auto add = [&](Leap::Of of, std::int64_t size, std::int64_t sent) {
    // ping rounds its round trips, and the times of sending are derived from them.
    if (of == Leap::Of::clock && record.round_trip && std::abs(size) < milliseconds(1).ns) return;
    leaps.push_back({of, size, Duration{sent - begin}});
  };
  std::vector<ClockLine::Step> between;
  if (record.clocks) between = record.clocks->steps;
  for (const ClockLine::Step& step : p.steps) {
    const auto same = std::find_if(between.begin(), between.end(), [&](const auto& other) {
      return std::abs(other.size_ns + step.size_ns) < std::abs(step.size_ns) / 4 &&
             std::abs(other.sent_ns - step.sent_ns) < 100 * p.interval.ns;
    });
    if (same != between.end()) between.erase(same);
    add(!record.has_sent ? Leap::Of::arrivals
        : !record.clocks ? Leap::Of::clock
                         : Leap::Of::sender_clock,
        step.size_ns, step.sent_ns);
  }
  for (const ClockLine::Step& step : between)
    add(Leap::Of::receiver_clock, step.size_ns, step.sent_ns);
  if (record.clocks || !record.has_sent) return leaps;
  for (const EdgeLeap& leap : leaps_of(p.way))
    add(Leap::Of::way, leap.size, record.sent[leap.first]);
  return leaps;
}

}  // namespace flatline::fit
