#pragma once
// One steered run of one watched node, and what its false alarms count for.

#include <array>
#include <cstdint>
#include <vector>

#include "flatline/qos/cause.hpp"
#include "flatline/sim/run.hpp"
#include "rare/fault_sources.hpp"

namespace flatline::rare {

/// What a run found.
struct WeightedAlarms {
  /// By row of the tally and cause: false alarms a month of one pair or node, without bias.
  std::vector<std::array<double, qos::kCauses>> monthly;
  /// By row: the share of its pairs, or of its node, that the monitors have heard from at all.
  std::vector<double> heard;
  std::size_t pair_rows = 0;  ///< The other rows are of the node.
  std::size_t alarms = 0;     ///< That were simulated.
};

/// Blames the ways that it took: for a row, each false alarm adds its rate squared, times
/// `urgency[row]` if there is one. REQUIRES: `world` lasts episodes.whole_run() without a warm-up,
/// and keeps all its mistakes.
WeightedAlarms run_episodes(const sim::PreparedWorld& world,
                            const std::vector<scenario::JudgedSetting>& settings,
                            const FaultSources& sources, const Episodes& episodes,
                            std::uint32_t replication, Proposals& proposals,
                            const std::vector<double>& urgency);

}  // namespace flatline::rare
