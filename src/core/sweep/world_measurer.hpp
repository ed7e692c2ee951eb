#pragma once
// Computes measures such as detection time from the tally of one scenario variant (a "world"). If
// its nodes are a sample, the measures are the whole cluster's, and only the counts the sample's.

#include <cstddef>
#include <memory>
#include <optional>
#include <span>
#include <vector>

#include "qos/measures.hpp"
#include "sweep/estimated.hpp"
#include "sweep/never_trusted.hpp"
#include "sweep/plan.hpp"

namespace flatline::sweep {

std::int64_t crashes_in(const qos::Tally& of_team);
/// Whether so many crashes ended before this row detected them that the others look too quick.
bool has_cut_crashes(const qos::Tally& of_team, std::size_t row);

class WorldMeasurer {
 public:
  /// `tally` is the sum of run_block() over the world. With `crashes`, those give the detection
  /// times, and so does a row of `long_times` that has measures. REQUIRES: `world`, `tally` and
  /// `long_times` outlive this.
  WorldMeasurer(const World& world, const qos::Tally& tally,
                std::optional<qos::Tally> crashes = std::nullopt, NeverTrusted never_trusted = {},
                std::span<const qos::MeasuredRow> long_times = {});
  WorldMeasurer(const WorldMeasurer&) = delete;
  WorldMeasurer& operator=(const WorldMeasurer&) = delete;

  /// With `points` above 0, also the distribution of detection times. Without an estimate the rates
  /// are those that were counted.
  [[nodiscard]] qos::MeasuredRow measure(std::size_t row, std::size_t points,
                                         const std::optional<Estimated>& estimated) const;

 private:
  void time_team(qos::MeasuredRow& out, std::size_t row, std::size_t points) const;
  void allow_for_phases(std::vector<qos::Estimate>& measures, std::size_t row) const;
  void weigh_strata(const World& world);
  void blend_strata(std::vector<qos::Estimate>& measures, std::size_t row) const;
  void scale_load(std::vector<qos::Estimate>& measures) const;

  const scenario::Scenario& scenario_;
  // With strata: the tally of each, and their sum with a whole number as the weight of each.
  std::vector<qos::Tally> strata_;
  qos::Tally weighted_;
  const qos::Tally* tally_;  // weighted_, or the world's own
  double fleet_factor_ = 1;  // the fleet's nodes over those that *tally_ counts
  std::optional<qos::Tally> crashes_;
  NeverTrusted never_trusted_;
  std::span<const qos::MeasuredRow> long_times_;
  std::vector<sim::JudgedRow> rows_;  // only if sim::may_fail_pings_together()
  // The timers whose phases the run keeps for a row.
  struct KeptPhases {
    Duration period{};
    bool has_ticks = false;
  };
  std::vector<KeptPhases> kept_;  // by row
  std::unique_ptr<qos::Measurer> of_all_, of_crashes_;
  std::vector<std::unique_ptr<qos::Measurer>> of_strata_;
};

}  // namespace flatline::sweep
