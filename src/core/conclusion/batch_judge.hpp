#pragma once
// Judges the settings in one batch of rows of cells.csv against the targets.

#include <cstddef>
#include <optional>
#include <span>
#include <string>
#include <vector>

#include "flatline/qos/intervals.hpp"
#include "flatline/report/rows.hpp"
#include "flatline/results/table.hpp"
#include "flatline/tune/judging.hpp"
#include "flatline/tune/standing.hpp"

namespace flatline::study {

/// The rows of one setting, one for each state: from `first` to before `last`.
struct SettingRows {
  std::size_t first = 0, last = 0;
};

/// The verdict on one setting for one target.
struct TargetJudged {
  std::size_t target = 0;  ///< Index in Judging::targets.
  /// Empty if the setting lacks the target's state. It then misses the target.
  std::optional<std::size_t> row;
  qos::Estimate measured;
  /// The lowest rate that the recording can prove, in the target's unit.
  std::optional<double> rarest;
  Standing standing = Standing::missed;
  double excess = 0;  ///< The measured value divided by the limit.
};

/// REQUIRES: the batch has all states of each of its settings, and `judging` outlives the judge.
class BatchJudge {
 public:
  /// Throws Failure if the batch does not have the form of cells.csv.
  BatchJudge(const results::Table& batch, const Judging& judging);
  BatchJudge(std::span<const report::Row> rows, const Judging& judging);

  [[nodiscard]] const report::Row& row(std::size_t number) const { return rows_[number]; }
  [[nodiscard]] std::vector<SettingRows> settings() const;
  [[nodiscard]] TargetJudged judge(const SettingRows& setting, std::size_t target) const;
  /// The verdict for the target that the setting misses most. REQUIRES: there is a target.
  [[nodiscard]] TargetJudged worst(const SettingRows& setting) const;

 private:
  [[nodiscard]] std::optional<double> rarest(const scenario::Target& target,
                                             const report::Row& row) const;

  std::vector<report::Row> rows_;
  const Judging& judging_;
};

using report::whole_settings;

/// Advice on how to decide an open target: "simulate 3 times as long to know (--set duration=3d)".
std::string to_decide(const Judging& judging, std::size_t target, const qos::Estimate& measured);

}  // namespace flatline::study
