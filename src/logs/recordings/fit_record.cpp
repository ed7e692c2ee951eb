// Converts the heartbeats of one sender, or of several joined end to end, into the input of a fit.

#include "recordings/fit_record.hpp"

#include <algorithm>
#include <cstdlib>

#include "random/order.hpp"
#include "recordings/crashes.hpp"

namespace flatline::study {
namespace {

// The index of a heartbeat on its sender's grid, from 0.
std::int64_t place_of(const TraceScan& scan, const trace::Arrival& arrival, Duration interval) {
  if (scan.has_seq) return *arrival.seq - scan.lowest;
  return ((arrival.at - scan.first).ns + interval.ns / 2) / interval.ns;
}

// The start of the grid, as the median over all heartbeats.
std::int64_t begin_of_grid(const Scanned& one, Duration interval) {
  std::vector<std::int64_t> begins;
  for_each_arrival(one.input, [&](const trace::Arrival& arrival, std::int64_t) {
    begins.push_back(one.scan.left(arrival).ns -
                     place_of(one.scan, arrival, interval) * interval.ns);
  });
  const auto middle = begins.begin() + static_cast<std::ptrdiff_t>(begins.size() / 2);
  std::nth_element(begins.begin(), middle, begins.end());
  return *middle;
}

// Without numbers, the mean gap is the interval only if the record has no holes.
bool has_holes(const Scanned& one) {
  const Duration usual = usual_gap_of(one.input);
  return !one.scan.has_seq && std::abs((one.scan.mean_interval() - usual).ns) > usual.ns / 100;
}

// Each record begins one usual gap after the one before, and keeps its own gaps.
void append_unchanged(const std::vector<Scanned>& senders, fit::Record& record) {
  LocalInstant begin{};
  for (const Scanned& one : senders) {
    for_each_arrival(one.input, [&](const trace::Arrival& arrival, std::int64_t) {
      record.add({0, (begin + (one.scan.left(arrival) - one.scan.first)).ns,
                  (begin + (arrival.at - one.scan.first)).ns});
    });
    begin = begin + (one.scan.last - one.scan.first) + usual_gap_of(one.input);
  }
}

}  // namespace

fit::Record record_of(const Scanned& one, Duration interval) {
  const TraceScan& scanned = one.scan;
  fit::Record record;
  record.has_seq = scanned.has_seq;
  record.has_sent = scanned.has_sent;
  record.has_waited = scanned.has_waited;
  record.round_trip = scanned.facts.round_trip;
  if (!scanned.one_clock) record.clocks = scanned.line;
  record.interval = interval.ns > 0 ? interval : scanned.facts.interval.value_or(Duration{});
  record.numbers_from = scanned.facts.numbers_from;
  record.sent_total = scanned.facts.sent_total;
  record.of_probes = scanned.facts.of_probes;
  for (auto* column : {&record.seq, &record.sent, &record.at})
    column->reserve(static_cast<std::size_t>(scanned.arrivals));
  for_each_arrival(one.input, [&](const trace::Arrival& arrival, std::int64_t) {
    record.add({arrival.seq.value_or(0), arrival.sent.value_or(LocalInstant{}).ns, arrival.at.ns,
                arrival.skipped, arrival.waited.value_or(Duration{}).ns});
  });
  return record;
}

fit::Record joined_record(const std::vector<Scanned>& senders, Duration interval) {
  const auto all_have = [&](bool TraceScan::* what) {
    return std::ranges::all_of(senders, [&](const Scanned& one) { return one.scan.*what; });
  };
  const Scanned& first = senders.front();
  fit::Record record;
  record.has_seq = all_have(&TraceScan::has_seq);
  record.has_sent = all_have(&TraceScan::has_sent);
  record.has_waited = all_have(&TraceScan::has_waited);
  record.round_trip = first.scan.facts.round_trip;
  record.interval = interval.ns > 0 ? interval : first.scan.facts.interval.value_or(Duration{});
  if (std::ranges::any_of(senders, has_holes)) {
    append_unchanged(senders, record);
    return record;
  }
  const Duration step = first.scan.mean_interval();
  std::int64_t places = 0, skipped = 0;
  for (const Scanned& one : senders) {
    const Duration own = one.scan.mean_interval();
    const std::int64_t begin = begin_of_grid(one, own);
    std::int64_t last_place = 0;
    for_each_arrival(one.input, [&](const trace::Arrival& arrival, std::int64_t) {
      const std::int64_t place = place_of(one.scan, arrival, own);
      const LocalInstant left = one.scan.left(arrival);
      const std::int64_t sent = (places + place) * step.ns + left.ns - begin - place * own.ns;
      record.add({places + place, sent, sent + (arrival.at - left).ns, skipped + arrival.skipped,
                  arrival.waited.value_or(Duration{}).ns});
      last_place = std::max(last_place, place);
    });
    places += last_place + 1;
    skipped += one.scan.skipped;
  }
  // A delayed heartbeat at the end of one record may arrive after the first of the next.
  record.keep(random::order_of(record.at));
  return record;
}

}  // namespace flatline::study
