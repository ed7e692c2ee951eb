#pragma once
// Makes the typed rows of what was measured in a world.

#include <functional>
#include <vector>

#include "results/rows.hpp"
#include "sweep/measure.hpp"

namespace flatline::sweep {

/// The rows of one setting, a state each.
using SettingRows = std::vector<results::Row>;

/// By cell of the world. They belong to no table, so their `cell` is -1.
std::vector<SettingRows> rows_of(const World& world, const Measured& measured);

/// Takes a row, the cells of parameter_columns() that name it, and its detection times.
using UseRow = std::function<void(results::Row& row, std::vector<results::Cell>& name,
                                  const std::vector<qos::DetectionPoint>& distribution)>;

/// The same rows with what the plan's table adds, and distributions of so many `points`.
void for_each_row(const Plan& plan, const World& world, const Measured& measured,
                  std::size_t points, const UseRow& use);

}  // namespace flatline::sweep
