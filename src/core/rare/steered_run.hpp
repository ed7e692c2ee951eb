#pragma once
// Runs the episodes of one watched node, and weights each false alarm by its likelihood ratio.

#include <array>
#include <cstdint>
#include <vector>

#include "flatline/qos/cause.hpp"
#include "flatline/sim/run.hpp"
#include "rare/coincidence.hpp"
#include "rare/fault_sources.hpp"

namespace flatline::rare {

/// What a run found.
struct WeightedAlarms {
  /// By row and cause: an unbiased estimate of the false alarms per month of one pair or node.
  std::vector<std::array<double, qos::kCauses>> monthly;
  /// The part of those that the next longer timeout would have spared.
  std::vector<std::array<double, qos::kCauses>> spared;
  std::optional<Proposals> charged;  ///< The variance that each proposal has added.
  /// By row: the share of its pairs, or of its node, that the monitors have heard from at all.
  std::vector<double> heard;
  /// By row of pairs, and pair. Empty with a single monitor.
  std::vector<std::vector<Suspicion>> suspicions;
  std::size_t pair_rows = 0;  ///< The first rows count per pair, the others per node.
  std::size_t alarms = 0;     ///< The number of simulated false alarms, without weights.
};

/// Also charges each false alarm to the proposals of its episode: its rate squared, times
/// `urgency[row]` if that exists. REQUIRES: `world` lasts episodes.whole_run() without a warm-up,
/// and lists all its mistakes.
WeightedAlarms run_episodes(const sim::PreparedWorld& world,
                            const std::vector<scenario::JudgedSetting>& settings,
                            const FaultSources& sources, const Group& group,
                            std::uint32_t replication, const std::vector<double>& urgency);

}  // namespace flatline::rare
