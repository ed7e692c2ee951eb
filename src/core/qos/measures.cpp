#include "qos/measures.hpp"

#include <algorithm>
#include <cmath>
#include <limits>
#include <numeric>

#include "base/time_units.hpp"
#include "flatline/base/check.hpp"
#include "qos/detection_shares.hpp"
#include "qos/scaled.hpp"

namespace flatline::qos {
namespace {

constexpr double kLinkBitsPerSecond = 1e9;  // link_share is of a 1 Gbit/s link

using Values = std::vector<double>;

template <typename Batch, typename Get>
Values per_batch(const std::vector<Batch>& batches, Get&& get) {
  Values values;
  values.reserve(batches.size());
  for (const Batch& batch : batches) values.push_back(number(get(batch)));
  return values;
}

Estimate count(std::int64_t n) {
  return {static_cast<double>(n), std::nullopt, std::nullopt};
}
Estimate exact(double value) {
  return {value, std::nullopt, std::nullopt};
}

// A mean of things that are all alike in every batch is known exactly.
Estimate mean_of(const Values& sums, const Values& counts, const Reach& reach) {
  Estimate out = ratio(sums, counts, {0.0, std::nullopt}, reach);
  if (out.mean && !out.hi) {
    bool equal = true;
    for (std::size_t i = 0; i < sums.size(); ++i) {
      const double expected = *out.mean * counts[i];
      if (std::abs(sums[i] - expected) > 1e-12 * std::abs(expected)) equal = false;
    }
    std::size_t batches = 0;
    for (const double c : counts) batches += c > 0 ? 1 : 0;
    if (equal && batches > 1) out.lo = out.hi = out.mean;
  }
  return out;
}

// Of things that differ by whole steps, a few that are all alike do not tell that the next one is:
// with p as its largest probability to take a step more, and another, it takes p / (1 - p) more.
Estimate mean_of_few(const Values& sums, const Values& counts, double step, const Reach& reach) {
  Estimate out = mean_of(sums, counts, reach);
  if (!out.mean || !out.lo || !out.hi) return out;
  const double p =
      unseen_probability(std::accumulate(counts.begin(), counts.end(), 0.0), reach.level);
  out.lo = std::min(*out.lo, *out.mean - p * std::min(step, *out.mean));
  out.hi = std::max(*out.hi, *out.mean + step * p / (1 - p));
  return out;
}

// Whether a crash would be found at all is looked at with each heartbeat, by all who watch a node
// at once.
Estimate never_detected(const Values& never, const Values& spans,
                        const std::vector<CommonBatch>& common, const Reach& reach) {
  Estimate out = share(never, spans, reach);
  double looks = 0;
  for (const CommonBatch& batch : common) looks += number(batch.heartbeats);
  looks = std::min(looks, std::accumulate(spans.begin(), spans.end(), 0.0));
  if (out.mean == 0.0 && looks > 0) {
    out.hi =
        unseen_probability(std::max(1.0, looks / (reach.together + reach.per_record)), reach.level);
  }
  return out;
}

// How many independent crashes the times of a team's row rest on. All pairs that see one crash
// count once, and so do members that crash together. Empty where every moment is tried as a crash.
std::optional<double> independent_crashes(const Tally& tally,
                                          const std::vector<CommonBatch>& common,
                                          const DetectionShares& detection, double together) {
  if (tally.team == Team::none) return std::nullopt;
  Wide of_nodes = 0, of_row = 0;
  for (const CommonBatch& batch : tally.of_nodes) of_nodes += batch.span_ns;
  for (const CommonBatch& batch : common) of_row += batch.span_ns;
  if (of_row == 0) return 1;
  return std::max(
      1.0, number(detection.total() * std::min(of_nodes, of_row)) / number(of_row) / together);
}

// Widens a mean by the share of crashes that may be unlike all that were seen. These may take no
// time, or a further round as long as the longest time. If that may be most, there is no upper end.
Estimate mean_of_crashes(Estimate mean, double crashes, double longest_s, double level) {
  if (!mean.mean) return mean;
  const double p = unseen_probability(std::floor(crashes), level);
  mean.lo = std::min(mean.lo.value_or(*mean.mean), *mean.mean * (1 - p));
  if (p > 0.5) mean.hi.reset();
  if (mean.hi) mean.hi = std::max(*mean.hi, *mean.mean + longest_s * p / (1 - p));
  return mean;
}

// Returns some detection times that are each as likely as the others.
Values add_detection(std::vector<Estimate>& out, const RowTally& row,
                     const std::vector<CommonBatch>& common, const DetectionShares& detection,
                     const Reach& reach, const Unseen& unseen, std::optional<double> crashes) {
  const Values twice = per_batch(detection.times().twice, [](Wide sum) { return sum; });
  const std::int64_t longest = detection.times().max_ns;
  const std::vector<Wide>& untimed = detection.times().untimed;
  const auto never = per_batch(row.batches, [](const RowBatch& b) { return b.never_ns; });
  Values spans(common.size()), integrals(common.size()), detected(common.size());
  for (std::size_t b = 0; b < common.size(); ++b) {
    spans[b] = number(common[b].span_ns - row.batches[b].unseen_ns);
    integrals[b] = twice[b] * 0.5 * kNs;
    detected[b] = spans[b] - never[b] - number(untimed[b]);
  }
  Estimate mean = mean_of(integrals, detected, reach);
  if (mean.lo) mean.lo = *mean.lo - std::min(*mean.lo, unseen.share * *mean.mean + unseen.sooner_s);
  if (mean.hi) mean.hi = *mean.hi + unseen.share * unseen.most(kNs * number(longest)) + unseen.later_s;
  out.push_back(crashes ? mean_of_crashes(mean, *crashes, kNs * number(longest), reach.level)
                        : mean);
  for (const double q : {0.5, 0.9, 0.99, 0.999}) {
    out.push_back(crashes ? detection.quantile_of_crashes(q, *crashes, reach)
                          : detection.quantile_estimate(q, reach, unseen));
  }
  const bool has_open_tail = crashes ? !out.back().hi : std::isinf(unseen.longer(0));
  if (detection.never() > 0) {
    out.push_back(exact(std::numeric_limits<double>::infinity()));
  } else {
    out.push_back(detection.total() > 0 ? exact(kNs * number(longest)) : Estimate{});
  }
  if (has_open_tail) out.back().lo = out.back().mean;
  out.push_back(
      share(per_batch(row.batches, [](const RowBatch& b) { return b.already_ns; }), spans, reach));
  out.push_back(never_detected(never, spans, common, reach));
  return detection.typical_times();
}

void add_mistakes(std::vector<Estimate>& out, const RowTally& row, const Tally& tally,
                  const std::vector<CommonBatch>& common, double seconds, const Reach& of_alarms,
                  const Reach& reach, const Unusual& unusual) {
  const std::size_t batches = row.batches.size();
  std::vector<std::int64_t> mistakes(batches);
  Values watched(batches), watched_ns(batches), trusted(batches), suspected_ns(batches),
      heartbeats(batches), ended_s(batches);
  std::int64_t total = 0;
  for (std::size_t b = 0; b < batches; ++b) {
    const RowBatch& batch = row.batches[b];
    const Wide known = common[b].both_up_ns - batch.unknown_ns;
    mistakes[b] = batch.mistakes;
    total += batch.mistakes;
    watched[b] = number(known) * kNs;
    watched_ns[b] = number(known);
    // Several masters that are all replaced share the one seat of a leader.
    const Wide suspected = std::min(batch.suspected_ns, known);
    suspected_ns[b] = number(suspected);
    trusted[b] = number(known - suspected) * kNs;
    heartbeats[b] = number(tally.common[b].heartbeats);
    ended_s[b] = number(batch.ended_ns) * kNs;
  }
  const Estimate rate = rate_of_events(mistakes, watched, of_alarms);
  out.push_back(count(total));
  const Estimate hourly = times(rate, units::kSecondsPerHour);
  out.push_back(hourly);
  out.push_back(times(hourly, units::kHoursPerMonth));
  const double watched_at_once = std::accumulate(watched.begin(), watched.end(), 0.0) / seconds;
  out.push_back(times(hourly, units::kHoursPerWeek * watched_at_once));
  out.push_back(rate_of_events(mistakes, heartbeats, of_alarms));
  out.push_back(reciprocal(rate));
  const double interval_s =
      std::accumulate(watched.begin(), watched.end(), 0.0) /
      std::max(1.0, std::accumulate(heartbeats.begin(), heartbeats.end(), 0.0));
  out.push_back(mean_of_few(ended_s,
                            per_batch(row.batches, [](const RowBatch& b) { return b.ended; }),
                            interval_s, reach));
  Estimate suspected = share(suspected_ns, watched_ns, reach);
  if (suspected.lo) suspected.lo = std::max(0.0, *suspected.lo - unusual.beyond);
  if (suspected.hi) suspected.hi = std::min(1.0, *suspected.hi + unusual.lacking);
  out.push_back(complement(suspected));
  out.push_back(reciprocal(rate_of_events(mistakes, trusted, of_alarms)));
}

Estimate failed_probes(const Tally& tally, const Reach& reach) {
  if (tally.team != Team::probes) return {};
  std::vector<std::int64_t> failed;
  for (const CommonBatch& batch : tally.of_nodes) failed.push_back(batch.failed_probes);
  const Values up_s = per_batch(tally.of_nodes, [](const CommonBatch& b) { return b.both_up_ns; });
  Values seconds;
  for (const double ns : up_s) seconds.push_back(ns * kNs);
  return times(rate_of_events(failed, seconds, reach), units::kSecondsPerHour);
}

void add_leaders(std::vector<Estimate>& out, const Tally& tally, const Reach& reach) {
  const auto values = [&](auto CommonBatch::*member) {
    return per_batch(tally.of_nodes, [=](const CommonBatch& b) { return b.*member; });
  };
  double twice_s = 0;
  for (const double ns : values(&CommonBatch::two_lead_ns)) twice_s += ns * kNs;
  out.push_back(tally.team == Team::elects ? share(values(&CommonBatch::replaced_late),
                                                   values(&CommonBatch::replaced), reach)
                                           : Estimate());
  out.push_back(tally.team == Team::elects ? exact(twice_s) : Estimate());
  out.push_back(tally.team == Team::leases ? exact(twice_s) : Estimate());
}

Estimate no_leader_share(const Tally& tally, const Reach& reach) {
  if (tally.team != Team::elects && tally.team != Team::leases) return {};
  return share(per_batch(tally.of_nodes, [](const CommonBatch& b) { return b.no_leader_ns; }),
               per_batch(tally.of_nodes, [](const CommonBatch& b) { return b.both_up_ns; }), reach);
}

std::int64_t sum(const RowTally& row, std::int64_t RowBatch::*member) {
  std::int64_t all = 0;
  for (const RowBatch& batch : row.batches) all += batch.*member;
  return all;
}

Estimate mean_detection(const RowTally& row, const FailureCounts& failures, const Reach& reach) {
  Values seconds, detected;
  seconds.reserve(row.batches.size());
  detected.reserve(row.batches.size());
  const bool is_told = &failures == &kCrashCounts;
  for (const RowBatch& batch : row.batches) {
    const std::int64_t count = batch.*failures.detected;
    const Wide told = row.notice.after_ns >= 0
                          ? Wide{row.notice.after_ns} * count
                          : batch.*failures.detection_ns - Wide{row.notice.sooner_ns} * count;
    seconds.push_back(number(is_told ? told : batch.*failures.detection_ns) * kNs);
    detected.push_back(number(count));
  }
  return mean_of(seconds, detected, reach);
}

void add_crashes(std::vector<Estimate>& out, const RowTally& row, const Reach& reach) {
  out.push_back(count(sum(row, &RowBatch::missed)));
  out.push_back(count(sum(row, &RowBatch::censored)));
  out.push_back(mean_detection(row, kCrashCounts, reach));
}

void add_gray(std::vector<Estimate>& out, const RowTally& row, const Reach& reach) {
  out.push_back(count(sum(row, &RowBatch::gray_detected)));
  out.push_back(count(sum(row, &RowBatch::gray_missed)));
  out.push_back(mean_detection(row, kGrayCounts, reach));
}

void add_load(std::vector<Estimate>& out, const Tally& tally, double seconds, const Reach& reach) {
  std::int64_t heartbeats = 0;
  for (const CommonBatch& batch : tally.common) heartbeats += batch.heartbeats;
  const Values delivered =
      per_batch(tally.common, [](const CommonBatch& b) { return b.delivered; });
  const Values sent = per_batch(tally.common, [](const CommonBatch& b) { return b.heartbeats; });
  const std::int64_t busiest =
      tally.node_messages.empty()
          ? 0
          : *std::max_element(tally.node_messages.begin(), tally.node_messages.end());
  out.push_back(count(heartbeats));
  out.push_back(ratio(delivered, sent, {0.0, 1.0}, reach));
  if (tally.messages == 0) {  // a replayed trace says nothing of the load
    out.resize(out.size() + 4);
    return;
  }
  out.push_back(exact(number(tally.messages) / seconds));
  out.push_back(exact(number(busiest) / seconds));
  out.push_back(exact(number(tally.bytes) / seconds));
  const double bytes_each = number(tally.bytes) / number(tally.messages);
  out.push_back(exact(number(busiest) / seconds * bytes_each * 8 / kLinkBitsPerSecond));
}

}  // namespace

Measurer::Measurer(const Tally& tally, const Knowledge& knowledge)
    : tally_(&tally), knowledge_(knowledge), times_(std::make_unique<DetectionTimes>(tally)) {
  reach_.together = knowledge.together;
  node_reach_.together = knowledge.nodes_together;
  if (!knowledge.record) return;
  const auto per_record = [&](const std::vector<CommonBatch>& common) {
    Wide watched_ns = 0;
    for (const CommonBatch& batch : common) watched_ns += batch.both_up_ns;
    return number(watched_ns) / number(knowledge.record->ns);
  };
  reach_.per_record = per_record(tally.common);
  node_reach_.per_record = per_record(tally.of_nodes);
}
Measurer::~Measurer() = default;

DetectionShares Measurer::shares_of(std::size_t row) const {
  return {tally_->rows[row], times_->of(row),
          row >= tally_->pair_rows ? tally_->of_nodes : tally_->common};
}

std::vector<Estimate> Measurer::measure(std::size_t row, Duration duration,
                                        std::uint32_t replications) const {
  return measure(row, shares_of(row), duration, replications);
}

MeasuredRow Measurer::measure_with_distribution(std::size_t row, Duration duration,
                                                std::uint32_t replications,
                                                std::size_t points) const {
  const DetectionShares detection = shares_of(row);
  return {measure(row, detection, duration, replications), detection.thinned(points)};
}

std::vector<Estimate> Measurer::measure(std::size_t row_index, const DetectionShares& detection,
                                        Duration duration, std::uint32_t replications) const {
  const Tally& tally = *tally_;
  const RowTally& row = tally.rows[row_index];
  const bool of_nodes = row_index >= tally.pair_rows;
  const std::vector<CommonBatch>& common = of_nodes ? tally.of_nodes : tally.common;
  const BatchPlan plan(duration, replications);
  const auto parts = static_cast<double>(plan.per_replication());
  constexpr auto kOfNode = static_cast<std::size_t>(Quorum::all);
  const auto quorum =
      static_cast<Quorum>(of_nodes ? 1 + (row_index - tally.pair_rows) % kOfNode : 0);
  const Outlook outlook(knowledge_.troubles, {duration.seconds() / parts, parts}, quorum);
  const double window_s =
      row_index < knowledge_.windows_s.size() ? knowledge_.windows_s[row_index] : 0;
  const Reach reach = outlook.for_moments(of_nodes ? node_reach_ : reach_, window_s);
  Wide watched_ns = 0;
  std::int64_t alarms = 0;
  for (std::size_t b = 0; b < common.size(); ++b) {
    watched_ns += common[b].both_up_ns;
    alarms += row.batches[b].mistakes;
  }
  std::vector<Estimate> out;
  out.reserve(measures().size());
  const double watched_s = number(watched_ns) * kNs;
  const Unusual unusual = outlook.unusual(watched_s, window_s);
  const Unseen unseen{
      unusual.lacking + unusual.beyond,
      [&](double rest) { return outlook.longer_than_seen(rest, watched_s, window_s); },
      window_s == 0, unusual.later_s, unusual.sooner_s, unusual.ended_waits_per_s};
  const Values noticed =
      add_detection(out, row, common, detection, reach, unseen,
                    independent_crashes(tally, common, detection, knowledge_.crashes_together));
  const double seconds = duration.seconds() * replications;
  add_mistakes(
      out, row, tally, common, seconds,
      outlook.for_alarms(of_nodes ? node_reach_ : reach_, number(alarms), noticed, window_s), reach,
      outlook.unusual(watched_s, 0));
  add_crashes(out, row, reach);
  add_load(out, tally, seconds, reach_);
  add_gray(out, row, reach);
  out.push_back(failed_probes(tally, node_reach_));
  add_leaders(out, tally, node_reach_);
  for (const std::int64_t n : row.causes) out.push_back(count(n));
  out.push_back(tally.team == Team::probes && alarms > 0
                    ? exact(number(row.lasting) / number(alarms))
                    : Estimate());
  out.push_back(count(0));  // Only a caller that has crash experiments can find unforeseen crashes.
  out.push_back(no_leader_share(tally, node_reach_));
  out.push_back(count(0));  // Only trials find nodes that are never trusted.
  return out;
}

OverTime Measurer::over_time(std::size_t row_index) const {
  const RowTally& row = tally_->rows[row_index];
  const bool of_nodes = row_index >= tally_->pair_rows;
  const std::vector<CommonBatch>& common = of_nodes ? tally_->of_nodes : tally_->common;
  const RowDetection times = times_->of(row_index);
  OverTime out;
  out.reach = of_nodes ? node_reach_ : reach_;
  for (std::size_t b = 0; b < common.size(); ++b) {
    const RowBatch& batch = row.batches[b];
    out.mistakes.push_back(batch.mistakes);
    out.watched_s.push_back(number(common[b].both_up_ns - batch.unknown_ns) * kNs);
    out.crashes.push_back(number(common[b].span_ns - batch.never_ns - times.untimed[b]));
    out.detection_s.push_back(number(times.twice[b]) * 0.5 * kNs);
  }
  return out;
}

std::vector<DetectionPoint> Measurer::distribution(std::size_t row, std::size_t points) const {
  return shares_of(row).thinned(points);
}

std::vector<Estimate> measure(const Tally& tally, std::size_t row, Duration duration,
                              std::uint32_t replications) {
  return Measurer(tally).measure(row, duration, replications);
}

}  // namespace flatline::qos
