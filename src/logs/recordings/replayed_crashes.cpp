// Measures detection times on recorded heartbeats. A long recording is sampled in stretches.

#include "recordings/replayed_crashes.hpp"

#include <algorithm>

#include "base/failure.hpp"
#include "recordings/crashes.hpp"

namespace flatline::study {

ReplayedCrashes::ReplayedCrashes(const Observed& observed) {
  constexpr std::int64_t kMostArrivals = 100'000, kOfStretch = 10'000;
  std::vector<std::pair<TraceInput, TraceScan>> senders;
  std::int64_t all = 0, number = -1;
  for (const TraceInput& sender : observed.senders()) {
    if (sender.heard && sender.heard->arrivals.size() < 2) continue;
    all += senders.emplace_back(sender, scan(sender)).second.arrivals;
  }
  const std::int64_t every = all / kMostArrivals + 1;
  for (const auto& sender : senders) {
    const TraceScan& scanned = sender.second;
    const Duration absence = longest_absence(sender.first, usual_gap_of(sender.first));
    std::int64_t rows = 0;
    LocalInstant last{};
    for_each_arrival(sender.first, [&](const trace::Arrival& read, std::int64_t) {
      const std::int64_t row = rows++;
      const bool is_next = row % kOfStretch == 0;
      if (is_next) ++number;
      if (number % every != 0) return;
      if (is_next || read.at - last > absence) stretches_.emplace_back();
      last = read.at;
      stretches_.back().push_back({read.at, scanned.has_seq ? read.seq.value_or(row) : row,
                                   read.sent.value_or(read.at), scanned.left(read), read.skipped,
                                   read.waited.value_or(Duration{})});
    });
  }
}

double ReplayedCrashes::mean_delay_s() const {
  double sum = 0, count = 0;
  for (const std::vector<sim::Arrival>& stretch : stretches_) {
    for (const sim::Arrival& one : stretch) sum += (one.at - one.left).seconds();
    count += static_cast<double>(stretch.size());
  }
  return sum / std::max(1.0, count);
}

std::optional<ReplayedCrashes::Times> ReplayedCrashes::of(const sim::JudgedSetting& judged,
                                                          Duration interval) const {
  constexpr std::size_t kPoints = 200;
  qos::Tally tally;
  Duration longest{};
  for (const std::vector<sim::Arrival>& stretch : stretches_) {
    const auto arrivals = [&]() -> sim::Arrivals {
      return [&stretch, next = stretch.begin()]() mutable -> Result<std::optional<sim::Arrival>> {
        return next == stretch.end() ? std::nullopt : std::optional(*next++);
      };
    };
    const auto warm = value_or_fail(sim::filled_at({judged}, interval, arrivals()), kInvalid);
    if (!warm || *warm >= stretch.back().at) continue;
    const sim::TraceSpan span{stretch.front().at, *warm, stretch.back().at};
    const sim::Replayed done =
        value_or_fail(sim::replay({judged}, interval, span, arrivals()), kInvalid);
    tally.merge(done.tally);
    longest = std::max(longest, done.duration);
  }
  if (longest.ns == 0) return std::nullopt;
  return qos::Measurer(tally).measure_with_distribution(0, longest, 1, kPoints);
}

}  // namespace flatline::study
