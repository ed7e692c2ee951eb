#include "conclusion/lot_judge.hpp"

#include <algorithm>
#include <limits>
#include <string_view>
#include <tuple>
#include <utility>

#include "report/input/judged_row.hpp"
#include "report/input/rows.hpp"
#include "study/failure.hpp"
#include "study/months.hpp"

namespace flatline::study {

using report::Measure;
using results::Table;

namespace {

// Tables before edition 15 also name restarts that recur. Their rate is unknown there.
Standing standing_to_one_offs(const report::Row& row) {
  const bool has_own = row.recurring && row.recurring->one_off_mistakes > 0;
  if (!row.tripping_faults.empty() || (row.is_tripped_by_restarts && has_own))
    return Standing::missed;
  return row.is_tripped_by_restarts ? Standing::undecided : Standing::met;
}

// A row's measure, in a form that standing_of() does not take for exact unless it is.
qos::Estimate measured_in(const report::Row& row, const scenario::Target& target) {
  const Measure measure = report::measure_named(target.measure);
  qos::Estimate out = known_parts(row.judged(measure));
  if (!out.mean || out.lo) return out;
  out.lo = out.mean;
  // The longest time has no interval. It is a bound only if the run bounds the time that one crash
  // in a thousand takes.
  const std::optional<double> nearly_all = row.measured(Measure::detection_p999).hi;
  if (measure == Measure::detection_max && nearly_all) out.hi = std::max(*out.mean, *nearly_all);
  return out;
}

}  // namespace

LotJudge::LotJudge(const Table& lot, const Judging& judging)
    : LotJudge(value_or_fail(report::read_rows(lot), kInvalid).rows, judging) {}

LotJudge::LotJudge(std::span<const report::Row> rows, const Judging& judging) : judging_(judging) {
  rows_.reserve(rows.size());
  for (const report::Row& row : rows) rows_.push_back(without_one_offs(row));
}

// A rerun has one entry of a system, and no cell. It passes if the system would with all nodes like
// those of that entry.
qos::Estimate LotJudge::measured(const report::Row& row, const scenario::Target& target) const {
  if (!target.of_cluster() || !judging_.of_system) return measured_in(row, target);
  const auto sum = judging_.of_system->find({target.state, row.cell});
  return sum != judging_.of_system->end()
             ? known_parts(sum->second)
             : known_parts(row.of(Measure::alarms_of_node), judging_.nodes_of_system / kWeeksOfMonth);
}

std::vector<SettingRows> LotJudge::settings() const {
  std::vector<SettingRows> out;
  for (std::size_t r = 0; r < rows_.size(); ++r) {
    if (r == 0 || rows_[r].cell != rows_[r - 1].cell) out.push_back({r, r});
    out.back().last = r + 1;
  }
  return out;
}

TargetJudged LotJudge::judge(const SettingRows& setting, std::size_t t) const {
  const scenario::Target& target = judging_.targets[t];
  constexpr double kInfinite = std::numeric_limits<double>::infinity();
  TargetJudged out;
  out.target = t;
  out.excess = kInfinite;
  const auto own = std::span(rows_).subspan(setting.first, setting.last - setting.first);
  const auto at = judged_row(own, target.state);
  if (!at) return out;
  out.row = setting.first + *at;
  const report::Row& row = rows_[*out.row];
  out.measured = measured(row, target);
  out.rarest = rarest(target, row);
  // A setting that hardly trusts a node raises few new alarms and detects at once, so neither its
  // rate nor its time proves anything.
  if (row.always_suspects()) return out;
  if (row.of(Measure::no_leader_share).mean > 0.5) return out;
  // The times leave out the crashes that had no failover, however long the node was down.
  if (!target.is_rate() && results::consequence_of(row.kind, row.state).result != nullptr &&
      (judging_.lost_majority.contains(row.cell) ||
       (!out.measured.mean && row.of(Measure::missed).mean > 0)))
    return out;
  // A team that has split raises few new alarms too, so its count is only a lower bound. So is
  // that of a record that may hide failures.
  const bool may_be_more = (row.splits() && !row.is_estimated()) || !judging_.doubt.empty();
  out.at_best = target.is_rate() && may_be_more ? Standing::undecided : Standing::met;
  out.recurring = out.standing =
      std::max(out.at_best, standing_of(target, out.measured, out.rarest));
  if (target.is_rate()) out.standing = std::max(out.standing, standing_to_one_offs(row));
  const auto value = out.measured.mean ? out.measured.mean : out.measured.hi;
  out.excess = value.value_or(kInfinite) / target.most;
  return out;
}

TargetJudged LotJudge::worst(const SettingRows& setting) const {
  TargetJudged worst = judge(setting, 0);
  for (std::size_t t = 1; t < judging_.targets.size(); ++t) {
    TargetJudged next = judge(setting, t);
    const Standing recurring = std::max(worst.recurring, next.recurring);
    if (std::tie(next.standing, next.recurring, next.excess) >
        std::tie(worst.standing, worst.recurring, worst.excess))
      worst = std::move(next);
    worst.recurring = recurring;
  }
  return worst;
}

std::optional<double> LotJudge::rarest(const scenario::Target& target,
                                       const report::Row& row) const {
  if (!judging_.rarest_per_hour || !target.is_rate()) return std::nullopt;
  const double monthly = *judging_.rarest_per_hour * kHoursOfMonth;
  if (!target.of_cluster()) return monthly;
  // As many nodes as the row counts together.
  const auto of_node = row.measured(Measure::alarms_of_node).hi;
  const auto of_cluster = row.measured(Measure::alarms_of_cluster).hi;
  return of_node && of_cluster && *of_node > 0 ? monthly * *of_cluster / *of_node : monthly;
}

}  // namespace flatline::study
