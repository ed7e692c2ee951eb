#pragma once
// The parts of a results folder: the finished rows of one world each.

#include <cstdint>
#include <optional>

#include "flatline/results/store.hpp"
#include "flatline/sweep/plan.hpp"
#include "flatline/sweep/strands.hpp"
#include "sweep/estimated.hpp"

namespace flatline::sweep {

inline constexpr const char* kTimelineHeader = "time_s,monitored,monitor,label,state,event";

/// The part that has all that the plan asks for of world `w`; nothing if there is none.
std::optional<std::uint64_t> stored_part(const results::ResultsFolder& folder, const Plan& plan,
                                         std::size_t w);

/// The lines of one world in cells.csv.
std::string cell_lines(const Plan& plan, const World& world, const Sum& sum,
                       const std::optional<Estimated>& estimated);

/// Measures the rows of world `w` and keeps them. REQUIRES: `world` is number `w`, or was made from
/// it.
Result<std::monostate> store_part(const results::ResultsFolder& folder, const Plan& plan,
                                  const World& world, std::size_t w, const Sum& sum,
                                  const std::optional<Estimated>& estimated);

}  // namespace flatline::sweep
