#pragma once
// How the work of a plan is shared out. It follows from the plan alone: no process needs to know of
// another.

#include <cstdint>
#include <span>
#include <vector>

#include "results/store.hpp"
#include "sweep/plan.hpp"
#include "sweep/strands.hpp"

namespace flatline::sweep {

/// Strands of one world.
struct Portion {
  std::size_t plan = 0;  ///< Its place among several.
  std::size_t world = 0;
  std::uint64_t first = 0, last = 0;  ///< first <= strand < last

  [[nodiscard]] Strands strands() const { return {first, last}; }
};

/// All of a plan.
std::vector<Portion> all_portions(const Plan& plan, std::size_t place = 0);

/// What a shard does, in the order of the worlds. Together the shards do everything once. Each
/// costs about the same, and has worlds from everywhere in the plan, for neighbours cost alike.
/// Only worlds that cost much are cut.
std::vector<Portion> portions_of(std::span<const Plan> plans, const results::Shard& shard);

}  // namespace flatline::sweep
