// Turns a monitor's rows, one for each probe, into arrivals. A slow reply can be overtaken by the
// next one, so rows are held back until they can be released in the order of arrival.

#include "trace/heartbeats/probes.hpp"

#include <algorithm>
#include <array>
#include <cmath>
#include <map>

#include "base/text.hpp"
#include "base/words.hpp"

namespace flatline::trace {
namespace {

// Whether the rows were stamped when the reply came. The time between two stamps then varies with
// the second round trip. A timer sends on a grid, and a loop sleeps after each reply.
bool stamps_replies(const FieldRows& rows, const RowLayout& layout) {
  if (layout.round_trips.size() != 1) return false;
  struct Row {
    double at = 0, trip = 0;
  };
  const RoundTripField& field = layout.round_trips.front();
  std::map<RowLayout::Pair, std::vector<Row>> senders;
  std::array<double, 4> unexplained{};  // sent on a grid, sent by a loop, and the same of replies
  for (std::size_t k = 0; k < layout.times.size(); ++k) {
    const std::size_t i = layout.newest_first ? layout.times.size() - 1 - k : k;
    const std::vector<std::string>& cells = rows.sample()[i];
    std::vector<Row>& run = senders[layout.pair_in(cells)];
    const auto trip = field.in(cells[field.length.column]);
    if (!trip || !layout.times[i]) {
      run.clear();
      continue;
    }
    run.push_back({static_cast<double>(*layout.times[i]), static_cast<double>(*trip)});
    if (run.size() < 3) continue;
    const Row &a = run[run.size() - 3], &b = run[run.size() - 2], &c = run.back();
    const double change = (c.at - b.at) - (b.at - a.at), first = b.trip - a.trip,
                 second = c.trip - b.trip;
    if (std::abs(change) > 4 * std::max({a.trip, b.trip, c.trip})) continue;
    const std::array by{0.0, first, second - first, second};
    for (std::size_t way = 0; way < by.size(); ++way)
      unexplained.at(way) += std::abs(change - by.at(way));
  }
  const double sent = std::min(unexplained[0], unexplained[1]);
  const double replied = std::min(unexplained[2], unexplained[3]);
  // Where the times leave it open, the name decides: "received" ranks before "timestamp".
  const auto rank = rank_of(rows.name_of(layout.at.column.index), Meaning::arrival);
  return rank && rank < rank_of("timestamp", Meaning::arrival) ? 0.8 * replied <= sent
                                                               : replied < 0.8 * sent;
}

}  // namespace

Probes::Probes(const FieldRows& rows, const RowLayout& layout)
    : stamps_replies_(stamps_replies(rows, layout)), targets_(1) {
  targets_.front().held.reserve(1);
  ready_.reserve(1);
}

void Probes::count(const Arrival& row) {
  if (targets_.size() <= row.sender) targets_.resize(row.sender + 1);
  Target& target = targets_[row.sender];
  const std::int64_t seq = row.seq.value_or(0);
  target.lowest = target.rows++ == 0 ? seq : std::min(target.lowest, seq);
  target.highest = std::max(target.highest, seq);
  target.skipped = row.skipped;
}

void Probes::release(Target& target) {
  Arrival& arrival = ready_.emplace_back(target.held.front()).arrival;
  target.held.erase(target.held.begin());
  arrival.at = target.given = std::max(target.given, arrival.at);
}

void Probes::add(ArrivalAt row, std::optional<std::int64_t> round_trip_ns) {
  constexpr std::size_t kMostHeld = 1000;
  Arrival& arrival = row.arrival;
  Target& target = targets_[arrival.sender];
  const LocalInstant stamp = arrival.at;
  if (const std::int64_t places = target.last ? *arrival.seq - *target.last->seq : 0; places == 1) {
    target.step = stamp - target.last->at;
    target.least_step = std::min(target.least_step, target.step);
  } else if (places > 1) {
    ++failures_;
    waits_ += (stamp - target.last->at) / places > target.step + target.step / 4 ? 1 : 0;
  }
  target.last = arrival;
  if (round_trip_ns) {
    if (!stamps_replies_) arrival.at = stamp + Duration{*round_trip_ns};
    arrival.sent = arrival.at - Duration{*round_trip_ns};
    longest_.add(*round_trip_ns);
  }
  const auto later = std::ranges::find_if(
      target.held, [&](const ArrivalAt& one) { return one.arrival.at > arrival.at; });
  target.held.insert(later, row);
  const Duration to_next = target.least_step < kLongestTime ? target.least_step : Duration{};
  while (!target.held.empty() &&
         (target.held.front().arrival.at <= stamp + to_next || target.held.size() > kMostHeld))
    release(target);
}

std::optional<ArrivalAt> Probes::take() {
  if (taken_ < ready_.size()) return ready_[taken_++];
  ready_.clear();
  taken_ = 0;
  return std::nullopt;
}

void Probes::finish(std::span<const std::string> senders, std::vector<Doubt>& doubts) {
  constexpr std::int64_t kSilence = 3;
  std::vector<std::string> mute;
  for (std::size_t i = 0; i < targets_.size(); ++i) {
    Target& target = targets_[i];
    while (!target.held.empty()) release(target);
    const bool is_mute = !target.last || target.highest - *target.last->seq >= kSilence;
    if (is_mute && targets_.size() > 1 && mute.size() < 5) mute.push_back(shown(senders[i]));
  }
  if (!mute.empty())
    doubts.push_back({"The last probes of " + flatline::joined(mute, " and ") +
                          " failed. Such a silence has no end, and is not counted.",
                      true});
  if (longest_.may_mark_timeout())
    doubts.push_back(
        {"The longest round trip, " + rough_duration(Duration{longest_.ns}) + ", stands in " +
             std::to_string(longest_.rows) +
             " rows. If it marks a timeout, these probes were lost: empty their cells.",
         true});
  if (waits_ * 2 > failures_ && waits_ > 1)
    doubts.push_back(
        {"The monitor sends nothing while it waits for a probe that fails. Its waits "
         "count as silences and as stalls, so these may be too long.",
         false, true});
}

void Probes::write_totals(std::size_t sender, TraceFacts& facts) const {
  if (sender >= targets_.size() || !facts.of_probes) return;
  const Target& target = targets_[sender];
  facts.numbers_from = target.lowest;
  facts.sent_total = target.highest - target.lowest + 1 - target.skipped;
}

}  // namespace flatline::trace
