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

/// The rows of a world. Unlike cells_table(), this simulates nothing.
results::Table cells_with(const Plan& plan, const World& world, const Measured& measured);

/// The tables of the worlds that an earlier edition has stored, with the columns of that edition.
results::FinishedFiles files_of_edition(std::uint64_t edition, const Plan& plan,
                                        const results::ResultsFolder& folder,
                                        const std::vector<std::size_t>& missing);

}  // namespace flatline::sweep
