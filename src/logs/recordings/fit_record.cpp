#include "recordings/fit_record.hpp"

#include <algorithm>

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
    begins.push_back(arrival.at.ns - place_of(one.scan, arrival, interval) * interval.ns);
  });
  const auto middle = begins.begin() + static_cast<std::ptrdiff_t>(begins.size() / 2);
  std::nth_element(begins.begin(), middle, begins.end());
  return *middle;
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
  record.beats.reserve(static_cast<std::size_t>(scanned.arrivals));
  for_each_arrival(one.input, [&](const trace::Arrival& arrival, std::int64_t) {
    record.beats.push_back({arrival.seq.value_or(0), arrival.sent.value_or(LocalInstant{}).ns,
                            arrival.at.ns, arrival.skipped,
                            arrival.waited.value_or(Duration{}).ns});
  });
  return record;
}

fit::Record joined_record(const std::vector<Scanned>& senders, Duration interval) {
  const auto all_have = [&](bool TraceScan::*what) {
    return std::all_of(senders.begin(), senders.end(),
                       [&](const Scanned& one) { return one.scan.*what; });
  };
  const Scanned& first = senders.front();
  fit::Record record;
  record.has_seq = all_have(&TraceScan::has_seq);
  record.has_sent = all_have(&TraceScan::has_sent);
  record.has_waited = all_have(&TraceScan::has_waited);
  record.round_trip = first.scan.facts.round_trip;
  record.interval = interval.ns > 0 ? interval : first.scan.facts.interval.value_or(Duration{});
  const Duration step = first.scan.mean_interval();
  std::int64_t places = 0, skipped = 0;
  for (const Scanned& one : senders) {
    const Duration own = one.scan.mean_interval();
    const std::int64_t begin = begin_of_grid(one, own);
    std::int64_t last_place = 0;
    for_each_arrival(one.input, [&](const trace::Arrival& arrival, std::int64_t) {
      const std::int64_t place = place_of(one.scan, arrival, own);
      const std::int64_t late = arrival.at.ns - begin - place * own.ns;
      const std::int64_t at = (places + place) * step.ns + late;
      const std::int64_t delay = (arrival.at - one.scan.left(arrival)).ns;
      record.beats.push_back({places + place, at - delay, at, skipped + arrival.skipped,
                              arrival.waited.value_or(Duration{}).ns});
      last_place = std::max(last_place, place);
    });
    places += last_place + 1;
    skipped += one.scan.skipped;
  }
  // A delayed heartbeat at the end of one record may arrive after the first of the next.
  std::stable_sort(record.beats.begin(), record.beats.end(),
                   [](const fit::Beat& a, const fit::Beat& b) { return a.at < b.at; });
  return record;
}

}  // namespace flatline::study
