#pragma once
// Runs the episodes of one watched node, and weights each false alarm. Begin to read the module
// here.
//
// Let p be the probability of an episode's history in the scenario, and q that under a proposal.
// Throughout the module, the *likelihood ratio* of the proposal is R = q / p. Each episode picks
// one proposal at random. A false alarm is weighted by the whole mixture, whichever proposal was
// picked (the balance heuristic of Veach and Guibas, 1995):
//
//   weight = 1 / (c * R_faults * sum over k of c_k * R_k  +  R_joint)
//   rate   = sum of the weights of the false alarms in slots / total length of the slots
//
// c is the chance of no joint failure. Then faults (fault_proposal.hpp) and links
// (link_proposal.hpp) are steered independently, the links in way k with chance c_k. R_joint
// (joint_failure.hpp) serves only the rows `majority` and `all`. The other rows leave it out, and
// give its episodes the weight 0.
//
// If a monitor looks only now and then, its false alarms also get the weight of check_proposal.hpp.
//
// A few monitors may stand for many. A false alarm of the row `first` that only one of them raises
// then counts once for each monitor like it (Good, 1953). That is exact for causes of one pair and
// for causes of all pairs. A cause that trips each monitor with some chance, as a pause and one
// loss do, is counted too often. The false alarms that exactly two monitors raise show by how much
// (Good and Toulmin, 1956).
//
// Some episodes force nothing, so the weights are bounded and average to 1. The constants of a
// proposal therefore change only the variance, as long as its draws and its ratio use the same
// ones. That does not hold for the constants that size an episode (groups.cpp) or end the work
// (group_estimate.cpp).

#include <array>
#include <cstdint>
#include <vector>

#include "flatline/qos/cause.hpp"
#include "flatline/sim/run.hpp"
#include "rare/coincidence.hpp"
#include "rare/fault_sources.hpp"

namespace flatline::rare {

/// What is added up for each row.
enum class Sum : std::uint8_t {
  all,      ///< An unbiased estimate of the false alarms of one pair or node.
  spared,   ///< The part of those that the next longer timeout would have spared.
  unseen,   ///< The part that stands for monitors outside the sample.
  repeated  ///< About how many of those are counted more than once.
};
inline constexpr std::size_t kSums = 4;

/// What a run found.
struct WeightedAlarms {
  /// Per month, by row, sum and cause.
  std::vector<std::array<std::array<double, qos::kCauses>, kSums>> monthly;
  std::optional<Proposals> variances;  ///< The variance that each proposal has added.
  /// By row: the share of its pairs, or of its node, that the monitors have heard from at all.
  std::vector<double> heard;
  /// By row of pairs, and pair. Empty with a single monitor.
  std::vector<std::vector<Suspicion>> suspicions;
  std::size_t pair_rows = 0;        ///< The first rows count per pair, the others per node.
  std::vector<std::size_t> alarms;  ///< By setting: the simulated false alarms, without weights.
};

/// Also adds the variance of each false alarm to its episode's proposals: its rate squared, times
/// `urgency[row]` if that exists. REQUIRES: `world` lasts episodes.whole_run() after their warm-up,
/// and lists all its mistakes.
WeightedAlarms run_episodes(const sim::PreparedWorld& world,
                            const std::vector<scenario::JudgedSetting>& settings,
                            const FaultSources& sources, const Group& group,
                            std::uint32_t replication, const std::vector<double>& urgency);

}  // namespace flatline::rare
