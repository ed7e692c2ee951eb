#pragma once
// What the settings of one site did under one condition: everything frequent, and the occurrences
// of rare troubles, added up.

#include <vector>

#include "flatline/qos/measures.hpp"
#include "flatline/qos/tally.hpp"
#include "flatline/sim/run.hpp"
#include "tune/analytic_bound.hpp"
#include "tune/occurrence_tally.hpp"
#include "tune/rate_sum.hpp"
#include "tune/trial.hpp"
#include "tune/trial_worlds.hpp"

namespace flatline::study {

/// A rare trouble of one length, and what it did.
struct RarePart {
  const TrialWorld* own;
  const OccurrenceTally* occurrences;
};

class TrialResults {
 public:
  /// `lasting` and `tally`: of everything that is frequent, `simulated` in each run. All have to
  /// outlive this.
  TrialResults(const TrialWorld& lasting, const qos::Tally& tally, Duration simulated,
               std::vector<RarePart> rare, const TrialOptions& options);

  [[nodiscard]] Figures figures(std::size_t cell) const;

  /// Whether a trouble may make any of the settings err, by what is known without simulating it.
  [[nodiscard]] bool may_err(const TrialWorld& rare) const;

  /// What would tell the false alarms of all settings well enough: first how many times as long as
  /// so far the frequent part should go on, then how many more worlds each rare one needs.
  [[nodiscard]] std::vector<double> wanted_for(const SettingBatch& batch) const;
  /// In the same order: the cost of one of what wanted_for() counts, in heartbeats.
  [[nodiscard]] double cost_of_part(std::size_t part) const;

 private:
  [[nodiscard]] std::optional<double> chance_of(const TrialWorld& rare, double silence) const;
  [[nodiscard]] std::size_t row_that_counts(std::size_t cell) const;
  [[nodiscard]] bool is_too_late(std::size_t row) const;
  [[nodiscard]] std::optional<double> silence_of(const std::vector<qos::Estimate>& all) const;
  [[nodiscard]] std::vector<Addend> parts_of_row(std::size_t tallied) const;
  [[nodiscard]] qos::Estimate partly_as_counted(const std::vector<Addend>& parts) const;
  void add_doubt_of_record(std::vector<Addend>& parts) const;
  [[nodiscard]] std::vector<qos::Estimate> row(std::size_t r) const;
  [[nodiscard]] std::vector<double> parts_wanted(std::size_t cell, double steepness) const;
  [[nodiscard]] qos::Estimate of(const std::vector<qos::Estimate>& all,
                                 std::string_view measure) const;
  [[nodiscard]] qos::Estimate held_against_record(const std::vector<qos::Estimate>& all) const;
  [[nodiscard]] Sight sight(const std::vector<qos::Estimate>& all) const;

  const TrialWorld& lasting_;
  const sweep::World& world_;
  Duration simulated_;
  const TrialOptions& options_;
  const qos::Tally& tally_;
  std::vector<RarePart> rare_;
  AnalyticBound analytic_;
  std::vector<sim::JudgedRow> rows_;
  std::vector<std::vector<qos::Estimate>> measures_;  ///< Of everything frequent, by tallied row.
};

/// What holds in both of two conditions: the larger of each.
void take_worst(Figures& worst, const Figures& other);

}  // namespace flatline::study
