// Adds up the false-alarm rates of the independent parts of a scenario, with their intervals.
#include "rare/occurrences/rate_sum.hpp"

#include <cmath>

#include "base/time_units.hpp"

namespace flatline::rare {
namespace {

// The lowest bound that any model supports, per node and month: once in a thousand years.
constexpr double kSurelyLess = 1.0 / 12'000;

}  // namespace

Addend counted_addend(const qos::Tally& tally, std::size_t row, const qos::Estimate& alarms) {
  double watched_s = 0;
  for (const qos::CommonBatch& batch : row >= tally.pair_rows ? tally.of_nodes : tally.common)
    watched_s += static_cast<double>(batch.both_up_ns) * 1e-9;
  Addend out{alarms};
  if (watched_s <= 0) return out;
  const qos::RowTally& counts = tally.rows[row];
  for (std::size_t c = 0; c < qos::kCauses; ++c)
    out.by_cause[c] = static_cast<double>(counts.causes[c]) * (units::kSecondsPerMonth / watched_s);
  for (const qos::RowBatch& batch : counts.batches) out.seen += batch.mistakes;
  return out;
}

Addend sum_of(const std::vector<Addend>& parts) {
  Addend out;
  double mean = 0, below = 0, above = 0;
  bool is_seen = false;
  for (const Addend& part : parts) {
    const double own = part.alarms.mean.value_or(0);
    is_seen = is_seen || part.alarms.mean.has_value();
    mean += own;
    below += std::pow(own - part.alarms.lo.value_or(own), 2);
    above += std::pow(part.alarms.hi.value_or(own) - own, 2);
    for (std::size_t c = 0; c < qos::kCauses; ++c) out.by_cause[c] += part.by_cause[c];
    out.seen += part.seen;
  }
  out.alarms.hi = std::max(kSurelyLess, mean + std::sqrt(above));
  if (!is_seen) return out;
  out.alarms.mean = mean;
  out.alarms.lo = std::max(0.0, mean - std::sqrt(below));
  return out;
}

}  // namespace flatline::rare
