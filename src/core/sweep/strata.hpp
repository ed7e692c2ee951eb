#pragma once
// Keeps the sums of a sample's strata apart in one tally, which threads, shards and resuming can
// then treat like any other. Batch b of stratum s out of n is batch b * n + s. The messages of the
// nodes follow stratum by stratum, each list with the stratum's total at its end.

#include <atomic>
#include <vector>

#include "flatline/qos/tally.hpp"
#include "flatline/sim/run.hpp"
#include "sweep/execute.hpp"

namespace flatline::sweep {

/// Simulates a block. If the scenario has strata, the tally keeps them apart.
qos::Tally run_block(Engine engine, const sim::PreparedWorld& world,
                     const std::vector<sim::JudgedSetting>& settings, const sim::Block& block,
                     const std::atomic<bool>* stop);

/// The ordinary tally of each of `count` strata. The first has the causes of all.
std::vector<qos::Tally> strata_of(const qos::Tally& tally, std::size_t count);

}  // namespace flatline::sweep
