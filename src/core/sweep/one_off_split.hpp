// Tells the false alarms of one-off faults from the others. A world with such faults is simulated a
// second time without them, with the same random streams.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "rare/scripted.hpp"
#include "sweep/measure.hpp"
#include "sweep/plan.hpp"
#include "sweep/world_measurer.hpp"

namespace flatline::sweep {

/// The world of the second run. Empty if the plan's tables need none.
std::optional<World> recurring_world(const Plan& plan, const World& world);

class OneOffSplit {
 public:
  /// REQUIRES: all arguments outlive this.
  OneOffSplit(const Plan& plan, const World& world, const Measured& measured);

  /// Gives `out` the faults that trip a row with these measures, and its figures without them.
  void describe(std::size_t row, const std::vector<qos::Estimate>& measures,
                results::Row& out) const;

 private:
  [[nodiscard]] std::vector<std::string> tripped_in_run(std::size_t row) const;

  const Measured& measured_;
  const qos::Tally &with_, &without_;
  std::optional<World> recurring_;
  std::optional<WorldMeasurer> measurer_;  // of the second run
  std::vector<rare::ScriptedFaults> faults_;
  std::vector<bool> is_program_;  // by row
};

}  // namespace flatline::sweep
