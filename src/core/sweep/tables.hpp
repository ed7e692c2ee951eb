#pragma once
// The parts of a results folder: the finished rows of one world each.

#include <cstdint>
#include <optional>

#include "flatline/results/store.hpp"
#include "flatline/sweep/plan.hpp"
#include "flatline/sweep/strands.hpp"
#include "sweep/measure.hpp"

namespace flatline::sweep {

inline constexpr const char* kTimelineHeader = "time_s,monitored,monitor,label,state,event";

/// The part that has all that the plan asks for of world `w`; nothing if there is none.
std::optional<std::uint64_t> stored_part(const results::ResultsFolder& folder, const Plan& plan,
                                         std::size_t w);

/// Keeps the rows of world `w`. REQUIRES: `world` is number `w`, or was made from it.
Result<std::monostate> store_part(const results::ResultsFolder& folder, const Plan& plan,
                                  const World& world, std::size_t w, const Measured& measured);

}  // namespace flatline::sweep
