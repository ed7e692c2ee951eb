#pragma once
// What "down_to" changes in cells.csv: rates are estimated, and further columns say so.

#include <optional>
#include <string>
#include <vector>

#include "flatline/qos/tally.hpp"
#include "flatline/rare/estimate.hpp"
#include "flatline/results/table.hpp"
#include "flatline/sweep/plan.hpp"

namespace flatline::sweep {

/// The columns that follow "evidence".
std::vector<std::string> estimate_columns();

/// The estimate of one world.
class Estimated {
 public:
  /// Empty if `go_on` stops the work. REQUIRES: the world's scenario has "down_to".
  static std::optional<Estimated> of(const World& world, const rare::GoOn& go_on);

  /// Puts the estimate of a row in place of the rates that were counted in `tally`.
  void replace_rates(std::vector<qos::Estimate>& measures, std::size_t row,
                     const qos::Tally& tally) const;
  /// The row's cells of estimate_columns().
  [[nodiscard]] std::vector<results::Cell> cells(std::size_t row, const qos::Tally& tally) const;

 private:
  const World* world_ = nullptr;
  double down_to_ = 0;
  std::vector<rare::Rate> rates_;
  std::vector<std::vector<std::string>> tripped_by_;
};

}  // namespace flatline::sweep
