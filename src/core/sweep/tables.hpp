#pragma once
// The parts of a results folder: the finished rows of one world each.

#include <cstdint>
#include <optional>

#include "results/store.hpp"
#include "sweep/measure.hpp"
#include "sweep/plan.hpp"
#include "sweep/strands.hpp"

namespace flatline::sweep {

inline constexpr const char* kTimelineHeader = "time_s,monitored,monitor,label,state,event";

/// The part that has all that the plan asks for of world `w`; nothing if there is none.
std::optional<std::uint64_t> stored_part(const results::ResultsFolder& folder, const Plan& plan,
                                         std::size_t w);

/// The rows of one world in the tables.
results::TablePiece piece_of(const Plan& plan, const World& world, const Measured& measured);

}  // namespace flatline::sweep
