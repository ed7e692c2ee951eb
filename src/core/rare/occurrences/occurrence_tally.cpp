// Turns the false alarms of simulated occurrences of a fault into a monthly rate.
#include "rare/occurrences/occurrence_tally.hpp"

#include <algorithm>
#include <cmath>

#include "flatline/qos/scaled.hpp"

namespace flatline::rare {

void OccurrenceTally::add(const qos::Tally& tally, std::uint32_t worlds) {
  rows_.resize(tally.rows.size());
  pair_rows_ = tally.pair_rows;
  worlds_ += worlds;
  const auto add_time = [](std::vector<qos::Wide>& sums,
                           const std::vector<qos::CommonBatch>& batches) {
    sums.resize(std::max(sums.size(), batches.size()));
    for (std::size_t b = 0; b < batches.size(); ++b) sums[b] += batches[b].both_up_ns;
  };
  add_time(pairs_ns_, tally.common);
  add_time(nodes_ns_, tally.of_nodes);
  for (std::size_t r = 0; r < rows_.size(); ++r) {
    Row& row = rows_[r];
    const qos::RowTally& counts = tally.rows[r];
    row.alarms.resize(std::max(row.alarms.size(), counts.batches.size()));
    for (std::size_t b = 0; b < counts.batches.size(); ++b)
      row.alarms[b] += counts.batches[b].mistakes;
    for (std::size_t c = 0; c < qos::kCauses; ++c) row.by_cause[c] += counts.causes[c];
  }
}

Addend OccurrenceTally::addend(std::size_t r, double seconds, double monthly,
                               bool is_shared) const {
  if (rows_.empty()) return {};
  const Row& row = rows_[r];
  std::vector<double> struck;  // the number of nodes or pairs in each batch
  double all = 0;
  for (const qos::Wide time : r >= pair_rows_ ? nodes_ns_ : pairs_ns_) {
    struck.push_back(static_cast<double>(time) * 1e-9 / seconds);
    all += struck.back();
  }
  Addend out;
  if (all <= 0) return out;
  qos::Reach reach;
  if (is_shared) reach.together = std::max(1.0, all / worlds_);
  const qos::Estimate each = qos::rate_of_trials(row.alarms, struck, reach);
  out.alarms = qos::times(each, monthly);
  const double weight = monthly / all;
  for (std::size_t c = 0; c < qos::kCauses; ++c)
    out.by_cause[c] = static_cast<double>(row.by_cause[c]) * weight;
  for (const std::int64_t alarms : row.alarms) out.seen += alarms;
  return out;
}

std::vector<double> worlds_wanted(const std::vector<PartUncertainty>& parts, double wanted) {
  // Neyman allocation (1934, Journal of the Royal Statistical Society 97). The uncertainty of a
  // part with false alarms shrinks with the square root of its worlds.
  double sum = 0;
  for (const PartUncertainty& part : parts)
    sum += part.is_seen ? part.above * std::sqrt(part.worlds * part.cost) : 0;
  std::vector<double> out;
  out.reserve(parts.size());
  for (const PartUncertainty& part : parts) {
    // Without a false alarm, the bound shrinks in proportion to the worlds.
    out.push_back(part.is_seen
                      ? part.above * std::sqrt(part.worlds / part.cost) * sum / (wanted * wanted)
                      : part.worlds * part.above / wanted);
  }
  return out;
}

}  // namespace flatline::rare
