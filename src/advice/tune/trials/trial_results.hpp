#pragma once
// Computes the false-alarm rates of the settings that `tune` simulates together under one
// condition: adds the results for frequent faults to those for single occurrences of rare faults.

#include <vector>

#include "flatline/qos/measures.hpp"
#include "flatline/qos/tally.hpp"
#include "flatline/sim/run.hpp"
#include "rare/occurrences/analytic_bound.hpp"
#include "rare/occurrences/occurrence_tally.hpp"
#include "rare/occurrences/rate_sum.hpp"
#include "tune/trials/trial.hpp"
#include "tune/trials/trial_worlds.hpp"

namespace flatline::study {

/// One band of lengths of a rare fault, and the results of its occurrences.
struct RarePart {
  const TrialWorld* own;
  const rare::OccurrenceTally* occurrences;
};

class TrialResults {
 public:
  /// `lasting` and `tally` belong to the frequent part, and `simulated` is the length of each of
  /// its runs. REQUIRES: the references outlive this.
  TrialResults(const TrialWorld& lasting, const qos::Tally& tally, Duration simulated,
               std::vector<RarePart> rare, const TrialOptions& options);

  [[nodiscard]] Figures figures(std::size_t cell) const;

  /// Whether a rare fault may cause a false alarm with any of the settings, judged without
  /// simulating it.
  [[nodiscard]] bool may_err(const TrialWorld& rare) const;

  /// The further work that makes the rates of all settings precise enough. The first number is the
  /// extra length of the frequent part, as a multiple. The others are extra worlds for each rare
  /// part.
  [[nodiscard]] std::vector<double> wanted_for(const SettingBatch& batch) const;
  /// The cost in heartbeats of one unit of wanted_for()[part].
  [[nodiscard]] double cost_of_part(std::size_t part) const;

 private:
  [[nodiscard]] std::optional<double> chance_of(const TrialWorld& rare, double silence) const;
  [[nodiscard]] std::size_t row_that_counts(std::size_t cell) const;
  [[nodiscard]] std::size_t row_in_state(std::size_t cell, const std::string& state) const;
  [[nodiscard]] bool is_too_late(std::size_t row) const;
  [[nodiscard]] std::optional<double> silence_of(const std::vector<qos::Estimate>& all) const;
  [[nodiscard]] std::vector<rare::Addend> parts_of_row(std::size_t tallied) const;
  [[nodiscard]] qos::Estimate scale_counted_parts(const std::vector<rare::Addend>& parts) const;
  void add_record_uncertainty(std::vector<rare::Addend>& parts) const;
  [[nodiscard]] std::vector<qos::Estimate> row(std::size_t r) const;
  [[nodiscard]] std::vector<double> parts_wanted(std::size_t cell, double steepness) const;
  [[nodiscard]] qos::Estimate measure_in(const std::vector<qos::Estimate>& all,
                                         std::string_view measure) const;
  [[nodiscard]] qos::Estimate held_against_record(const std::vector<qos::Estimate>& all) const;
  [[nodiscard]] Sight sight(const std::vector<qos::Estimate>& all) const;

  const TrialWorld& lasting_;
  const sweep::World& world_;
  Duration simulated_;
  const TrialOptions& options_;
  const qos::Tally& tally_;
  std::vector<RarePart> rare_;
  rare::AnalyticBound analytic_;
  std::vector<sim::JudgedRow> rows_;
  std::vector<std::vector<qos::Estimate>> measures_;  ///< Of the frequent part, by tallied row.
};

/// Scales a simulated rate to the user's count, and widens the interval by the count's uncertainty.
qos::Estimate as_counted(qos::Estimate alarms, const Frequency& by);

/// Keeps the larger of each value, so that the result holds under both conditions.
void take_worst(Figures& worst, const Figures& other);

}  // namespace flatline::study
