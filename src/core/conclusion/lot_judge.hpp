#pragma once
// The settings in some rows of cells.csv, each held against the targets.

#include <cstddef>
#include <optional>
#include <span>
#include <string>
#include <vector>

#include "conclusion/judging.hpp"
#include "conclusion/standing.hpp"
#include "qos/intervals.hpp"
#include "report/input/rows.hpp"
#include "results/table.hpp"

namespace flatline::study {

/// The rows of one setting, a state each: from `first` to before `last`.
struct SettingRows {
  std::size_t first = 0, last = 0;
};

/// What a target makes of a setting.
struct TargetJudged {
  std::size_t target = 0;          ///< Its number.
  std::optional<std::size_t> row;  ///< Nothing: the setting has no such state, and misses it.
  qos::Estimate measured;
  std::optional<double> rarest;  ///< Rate that the record can tell, as the target counts.
  Standing standing = Standing::missed;
  Standing recurring = Standing::missed;  ///< The same if no one-off fault tripped the setting.
  Standing at_best = Standing::missed;    ///< The verdict that no figure, however good, improves.
  double excess = 0;  ///< How many times the bound is measured.
};

/// REQUIRES: the table has every setting with all its states; `judging` outlives this.
class LotJudge {
 public:
  /// Throws Failure if the table is none of cells.
  LotJudge(const results::Table& lot, const Judging& judging);
  LotJudge(std::span<const report::Row> rows, const Judging& judging);

  [[nodiscard]] const report::Row& row(std::size_t number) const { return rows_[number]; }
  [[nodiscard]] std::vector<SettingRows> settings() const;
  /// The one verdict on a row, for every table, answer and exit code.
  [[nodiscard]] TargetJudged judge(const SettingRows& setting, std::size_t target) const;
  /// The target that the setting is furthest from, with the worst `recurring` of all.
  /// REQUIRES: there is one.
  [[nodiscard]] TargetJudged worst(const SettingRows& setting) const;

 private:
  [[nodiscard]] qos::Estimate measured(const report::Row& row, const scenario::Target& target) const;
  [[nodiscard]] std::optional<double> rarest(const scenario::Target& target,
                                             const report::Row& row) const;

  std::vector<report::Row> rows_;
  const Judging& judging_;
};

using report::whole_settings;

/// What decides whether a target is met: "simulate 3 times as long to know (--set duration=3d)".
std::string to_decide(const Judging& judging, std::size_t target, const qos::Estimate& measured);

}  // namespace flatline::study
