#include "fit/prepared.hpp"

#include <algorithm>
#include <cmath>
#include <cstdlib>
#include <functional>

#include "fit/lower_hull.hpp"
#include "flatline/base/check.hpp"

namespace flatline::fit {
namespace {

// A measured interval this near the nominal one is the nominal one, run by another clock.
constexpr double kNominal = 1e-3;

std::int64_t way_of(const Record& record, const Beat& beat) {
  if (!record.has_sent) return 0;
  const std::int64_t all =
      record.clocks ? delay_above(*record.clocks, beat.sent, beat.at) : beat.at - beat.sent;
  return std::max<std::int64_t>(0, all - (record.has_waited ? beat.waited : 0));
}

// How many of `slots`, in order of receipt, came after a higher one; of each the first copy.
// `first`: where the first copies stand, in order of places.
std::int64_t overtaken(const std::vector<std::int64_t>& slots,
                       const std::vector<std::size_t>& first) {
  std::vector<bool> is_first(slots.size(), false);
  for (const std::size_t row : first) is_first[row] = true;
  std::int64_t highest = INT64_MIN;
  std::int64_t count = 0;
  for (std::size_t row = 0; row < slots.size(); ++row) {
    if (is_first[row] && slots[row] < highest) ++count;
    highest = std::max(highest, slots[row]);
  }
  return count;
}

// First copies in order of places. Counts duplicates and those that came after a higher number.
std::vector<Part> first_copies(const Record& record, Prepared& out) {
  std::vector<std::int64_t> slots;
  std::vector<std::size_t> order;
  for (std::size_t row = 0; row < record.beats.size(); ++row) {
    slots.push_back(record.has_seq ? record.beats[row].seq : static_cast<std::int64_t>(row));
    order.push_back(row);
  }
  std::stable_sort(order.begin(), order.end(),
                   [&](std::size_t a, std::size_t b) { return slots[a] < slots[b]; });
  order.erase(std::unique(order.begin(), order.end(),
                          [&](std::size_t a, std::size_t b) { return slots[a] == slots[b]; }),
              order.end());
  out.duplicates = static_cast<std::int64_t>(slots.size() - order.size());
  out.reordered = overtaken(slots, order);
  std::vector<Part> parts;
  parts.reserve(order.size());
  for (const std::size_t row : order) {
    const Beat& beat = record.beats[row];
    Part part;
    part.slot = slots[row];
    part.skipped = beat.skipped;
    part.at = beat.at;
    part.sent = record.has_sent ? beat.sent : beat.at;
    part.waited = record.has_waited ? beat.waited : 0;
    part.way = way_of(record, beat);
    parts.push_back(part);
  }
  return parts;
}

void find_interval(const Record& record, Prepared& out) {
  const Part &first = out.parts.front(), &last = out.parts.back();
  const double places = static_cast<double>(last.slot - first.slot);
  double seconds = places > 0 ? static_cast<double>(last.sent - first.sent) * 1e-9 / places : 0;
  if (out.measured_interval_s > 0) seconds = out.measured_interval_s;
  const double nominal = record.interval.seconds();
  out.nominal = nominal > 0 && std::abs(seconds - nominal) <= kNominal * nominal;
  out.interval = out.nominal ? record.interval
                             : Duration{std::max<std::int64_t>(1, std::llround(seconds * 1e9))};
}

// What was sent: what came, and what is missing between and after, as far as it was not skipped.
// The sender skips right after a beat, so those lost take the later places.
void find_fates(const Record& record, Prepared& out) {
  constexpr std::int64_t kEndless = 3;
  const Part& first = out.parts.front();
  const std::int64_t before = first.slot - record.numbers_from - first.skipped;
  // Those before the first are lost only if they have rows: a recorder may have come later.
  for (std::int64_t k = before; record.of_probes && k > 0; --k)
    out.fates.push_back({first.slot - k, true});
  std::int64_t sent = 0;
  for (std::size_t i = 0; i < out.parts.size(); ++i) {
    if (i > 0) {
      const Part &a = out.parts[i - 1], &b = out.parts[i];
      const std::int64_t lost = b.slot - a.slot - 1 - (b.skipped - a.skipped);
      for (std::int64_t k = lost; k > 0; --k) out.fates.push_back({b.slot - k, true});
      sent += std::max<std::int64_t>(lost, 0);
    }
    out.fates.push_back({out.parts[i].slot, false});
    ++sent;
  }
  if (!record.has_seq || !record.sent_total) return;
  const std::int64_t missing = *record.sent_total - sent - before;
  if (record.of_probes && missing >= kEndless) return;
  const std::int64_t end = out.parts.back().slot;
  for (std::int64_t k = 1; k <= missing; ++k) out.fates.push_back({end + k, true});
}

// What is ordinary differs from trace to trace: a timer on a quiet machine is never a tenth of a
// millisecond late, on a busy one often five. What the rounding of times explains is no stall.
Duration threshold_of(const Prepared& p, std::int64_t Part::*part, const TraceFitOptions& options) {
  if (options.stall.ns > 0) return options.stall;
  std::vector<std::int64_t> values;
  for (const Part& one : p.parts) values.push_back(one.*part);
  std::sort(values.begin(), values.end());
  const std::int64_t ordinary = values[values.size() / 10 * 9] - values[values.size() / 2];
  const std::int64_t most = std::max<std::int64_t>(1, p.interval.ns / 2);
  const std::int64_t least = std::max<std::int64_t>(1, p.interval.ns / 100);
  return std::max(p.rounding, Duration{std::clamp(10 * std::min(ordinary, most), least, most)});
}

// What was late in being sent or read, and how late. Nobody counts what a monitor skipped.
SeenStalls late_in(const Prepared& p, std::int64_t Part::*part, bool skips, Duration threshold) {
  std::vector<Send> sends;
  std::vector<std::int64_t> late;
  for (const Part& one : p.parts) {
    sends.push_back({one.slot, one.sent, skips ? one.skipped : 0});
    late.push_back(one.*part);
  }
  return {stalls_behind(sends, late, p.interval, threshold), threshold};
}

// Marks what lay in the socket while the monitor did not run: a beat that waited longer than the
// threshold, and all that came before it was taken off.
void find_unread(Prepared& out) {
  std::vector<Part*> by_receipt;
  for (Part& part : out.parts) by_receipt.push_back(&part);
  std::stable_sort(by_receipt.begin(), by_receipt.end(),
                   [](const Part* a, const Part* b) { return a->at < b->at; });
  std::int64_t wake = INT64_MIN;
  for (Part* part : by_receipt) {
    if (part->waited > out.monitor.threshold.ns) wake = part->at;
    part->unread = part->waited > 0 && part->at - part->waited < wake;
  }
}

/// How long a heartbeat took to some point, and when it came there.
struct Passage {
  std::int64_t late_ns = 0;
  std::int64_t at_ns = 0;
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

Ordinary ordinary_of(std::span<const Passage> passages, Duration interval) {
  Ordinary out;
  for (const Passage& passage : passages) out.sorted.push_back(passage.late_ns);
  std::sort(out.sorted.begin(), out.sorted.end());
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
/// `passages`: in order of places. `shortest`: what made none later than this does not count.
HeldUp held_up(std::span<const Passage> passages, Duration interval, Duration shortest) {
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

// Marks what was held up by `part` of the way together with others, and counts how often.
SeenStalls find_held(Prepared& out, std::int64_t Part::*part, bool Part::*mark,
                     const TraceFitOptions& options) {
  std::vector<Passage> passages;
  for (const Part& one : out.parts) passages.push_back({one.*part, one.at - one.waited});
  HeldUp found = held_up(passages, out.interval, options.stall);
  for (std::size_t i = 0; i < out.parts.size(); ++i) out.parts[i].*mark = found.held[i];
  return {std::move(found.seen), found.threshold};
}

// Arrivals alone do not tell a late sender from a slow way. A beat after which all others are moved
// by whole intervals is the sender's doing all the same.
void find_stalls_of_arrivals(Prepared& out, const TraceFitOptions& options) {
  out.sender = find_held(out, &Part::late, &Part::stalled, options);
  for (std::size_t i = 0; i + 1 < out.parts.size(); ++i) {
    Part& part = out.parts[i];
    const bool moves = out.parts[i + 1].skipped > part.skipped;
    if (part.stalled || !moves || part.late <= out.interval.ns / 2) continue;
    part.stalled = true;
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

Prepared prepare(const Record& record, const TraceFitOptions& options) {
  Prepared out;
  out.parts = first_copies(record, out);
  FLATLINE_CHECK(out.parts.size() >= 2, "a record has at least two heartbeats");
  find_interval(record, out);
  std::vector<Send> sends;
  for (const Part& part : out.parts) sends.push_back({part.slot, part.sent, part.skipped});
  Lateness lateness = fit::lateness(sends, out.interval);
  out.measured_interval_s = lateness.measured_interval_s;
  out.free_running = lateness.free_running;
  out.rounding = lateness.rounding;
  out.steps = std::move(lateness.steps);
  find_interval(record, out);
  for (std::size_t i = 0; i < out.parts.size(); ++i) {
    out.parts[i].late = lateness.late_ns[i];
    out.parts[i].slot += lateness.moved[i];
    out.parts[i].skipped += lateness.moved[i];
  }
  const auto [from, to] = std::minmax_element(
      out.parts.begin(), out.parts.end(), [](const Part& a, const Part& b) { return a.at < b.at; });
  out.observed_s = static_cast<double>(to->at - from->at) * 1e-9;
  find_fates(record, out);

  if (record.has_waited) {
    out.monitor = late_in(out, &Part::waited, false, threshold_of(out, &Part::waited, options));
    find_unread(out);
  }
  if (record.has_sent || out.free_running) {
    out.sender = late_in(out, &Part::late, true, threshold_of(out, &Part::late, options));
    for (Part& part : out.parts) part.stalled = part.late > out.sender.threshold.ns;
  } else {
    find_stalls_of_arrivals(out, options);
  }
  if (record.has_sent) out.way = find_held(out, &Part::way, &Part::held, options);
  return out;
}

std::vector<Leap> leaps_in(const Record& record, const Prepared& p) {
  std::vector<Leap> leaps;
  const std::int64_t begin = p.parts.front().sent;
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
  std::vector<Point> ways;
  for (const Part& part : p.parts) ways.push_back({part.slot, part.way});
  for (const EdgeLeap& leap : leaps_of(ways))
    add(Leap::Of::way, leap.size, p.parts[std::min(leap.first, ways.size() - 1)].sent);
  return leaps;
}

}  // namespace flatline::fit
