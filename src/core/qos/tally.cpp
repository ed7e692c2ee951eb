#include "flatline/qos/tally.hpp"

#include <algorithm>

#include "flatline/base/check.hpp"

namespace flatline::qos {

BatchPlan::BatchPlan(Duration duration, std::uint32_t replications)
    : duration_(duration), replications_(replications) {
  FLATLINE_CHECK(duration.ns > 0 && replications > 0, "there is something to measure");
  per_replication_ = (kBatches + replications - 1) / replications;
  // A run shorter than its batches in nanoseconds has one per nanosecond.
  per_replication_ =
      static_cast<std::uint32_t>(std::min<std::int64_t>(per_replication_, duration.ns));
  length_ = (duration.ns + per_replication_ - 1) / per_replication_;
}

void RowBatch::merge(const RowBatch& other) {
  mistakes += other.mistakes;
  ended += other.ended;
  ended_ns += other.ended_ns;
  suspected_ns += other.suspected_ns;
  unknown_ns += other.unknown_ns;
  never_ns += other.never_ns;
  already_ns += other.already_ns;
  unseen_ns += other.unseen_ns;
  detection_twice += other.detection_twice;
  detection.merge(other.detection);
  crashes_detected += other.crashes_detected;
  crash_detection_ns += other.crash_detection_ns;
  missed += other.missed;
  censored += other.censored;
  gray_detected += other.gray_detected;
  gray_detection_ns += other.gray_detection_ns;
  gray_missed += other.gray_missed;
}

void CommonBatch::merge(const CommonBatch& other) {
  both_up_ns += other.both_up_ns;
  span_ns += other.span_ns;
  heartbeats += other.heartbeats;
  delivered += other.delivered;
  failed_probes += other.failed_probes;
  replaced += other.replaced;
  replaced_late += other.replaced_late;
  two_lead_ns += other.two_lead_ns;
  no_leader_ns += other.no_leader_ns;
}

void CurveBatch::merge(const CurveBatch& other) {
  span_ns += other.span_ns;
  detection_twice += other.detection_twice;
  detection.merge(other.detection);
  slope_sum += other.slope_sum;
  fraction_sum += other.fraction_sum;
  sampled_ns += other.sampled_ns;
}

Tally::Tally(std::size_t pair_row_count, std::size_t batch_count, std::size_t node_count,
             std::size_t node_row_count)
    : rows(pair_row_count + node_row_count),
      common(batch_count),
      of_nodes(batch_count),
      pair_rows(pair_row_count),
      all_batches(batch_count),
      node_messages(node_count, 0) {
  for (RowTally& row : rows) row.batches.resize(batch_count);
}

void Tally::merge(const Tally& other) {
  if (common.empty()) {
    *this = Tally(other.pair_rows, other.all_batches, other.node_messages.size(),
                  other.rows.size() - other.pair_rows);
    first_mistakes = FirstMistakes(rows.size(), other.first_mistakes.limit());
  }
  FLATLINE_CHECK(rows.size() == other.rows.size() && all_batches == other.all_batches &&
                     common.size() == all_batches &&
                     node_messages.size() == other.node_messages.size(),
                 "only tallies of one plan can be merged");
  if (curves.empty()) curves = other.curves;
  FLATLINE_CHECK(curves == other.curves, "the curves of a plan are the same in all its parts");
  for (std::size_t i = 0; i < rows.size(); ++i) {
    for (std::size_t b = 0; b < other.rows[i].batches.size(); ++b) {
      rows[i].batches[other.first_batch + b].merge(other.rows[i].batches[b]);
    }
    rows[i].notice = other.rows[i].notice;
    rows[i].lasting += other.rows[i].lasting;
    rows[i].detection_max_ns = std::max(rows[i].detection_max_ns, other.rows[i].detection_max_ns);
    const std::vector<CurveBatch>& upwards = other.rows[i].upwards;
    if (!upwards.empty()) rows[i].upwards.resize(all_batches);
    for (std::size_t b = 0; b < upwards.size(); ++b)
      rows[i].upwards[other.first_batch + b].merge(upwards[b]);
    rows[i].upwards_max_ns = std::max(rows[i].upwards_max_ns, other.rows[i].upwards_max_ns);
    for (std::size_t c = 0; c < kCauses; ++c) rows[i].causes[c] += other.rows[i].causes[c];
  }
  for (std::size_t b = 0; b < other.common.size(); ++b) {
    common[other.first_batch + b].merge(other.common[b]);
    of_nodes[other.first_batch + b].merge(other.of_nodes[b]);
  }
  first_mistakes.merge(other.first_mistakes);
  for (std::size_t i = 0; i < node_messages.size(); ++i) {
    node_messages[i] += other.node_messages[i];
  }
  team = std::max(team, other.team);
  sampled = sampled || other.sampled;
  messages += other.messages;
  bytes += other.bytes;
}

}  // namespace flatline::qos
