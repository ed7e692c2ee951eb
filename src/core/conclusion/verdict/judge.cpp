#include "conclusion/verdict/judge.hpp"

#include <algorithm>
#include <cmath>

#include "base/failure.hpp"
#include "base/months.hpp"
#include "results/consequence.hpp"
#include "results/judged_row.hpp"

namespace flatline::conclusion {
namespace {

using results::Measure;

// Tables before edition 15 also name restarts that recur. Their rate is unknown there.
Verdict verdict_on_one_offs(const results::Row& row) {
  const bool has_own = row.recurring && row.recurring->one_off_mistakes > 0;
  if (!row.tripping_faults.empty() || (row.is_tripped_by_restarts && has_own))
    return Verdict::missed;
  return row.is_tripped_by_restarts ? Verdict::undecided : Verdict::met;
}

// A row's measure, in a form that verdict_of() does not take for exact unless it is.
qos::Estimate measured_in(const results::Row& row, const scenario::Target& target) {
  const Measure measure = results::measure_named(target.measure);
  qos::Estimate out = results::known_parts(row.judged(measure));
  if (!out.mean || out.lo) return out;
  out.lo = out.mean;
  // The longest time has no interval. It is a bound only if the run bounds the time that one crash
  // in a thousand takes.
  const std::optional<double> nearly_all = row.measured(Measure::detection_p999).hi;
  if (measure == Measure::detection_max && nearly_all) out.hi = std::max(*out.mean, *nearly_all);
  return out;
}

// A rerun has one entry of a system, and no cell. It passes if the system would with all nodes like
// those of that entry.
qos::Estimate figure_for(const results::Row& row, const scenario::Target& target,
                         const Question& question) {
  if (!target.of_cluster() || !question.of_system) return measured_in(row, target);
  const auto sum = question.of_system->find({target.state, row.cell});
  if (sum != question.of_system->end()) return results::known_parts(sum->second);
  return results::known_parts(row.of(Measure::alarms_of_node),
                              question.nodes_of_system / kWeeksOfMonth);
}

std::optional<double> rarest_for(const results::Row& row, const scenario::Target& target,
                                 const Question& question) {
  if (!question.rarest_per_hour || !target.is_rate()) return std::nullopt;
  const double monthly = *question.rarest_per_hour * kHoursOfMonth;
  if (!target.of_cluster()) return monthly;
  // As many nodes as the row counts together.
  const auto of_node = row.measured(Measure::alarms_of_node).hi;
  const auto of_cluster = row.measured(Measure::alarms_of_cluster).hi;
  return of_node && of_cluster && *of_node > 0 ? monthly * *of_cluster / *of_node : monthly;
}

// Whether the row misses the target whatever its figure is.
bool proves_nothing(const results::Row& row, const scenario::Target& target,
                    const qos::Estimate& figure, const Question& question) {
  // A setting that hardly trusts a node raises few new alarms and detects at once.
  if (row.always_suspects() || row.of(Measure::no_leader_share).mean > 0.5) return true;
  // The times leave out the crashes that had no failover, however long the node was down.
  return !target.is_rate() && results::consequence_of(row.kind, row.state).result != nullptr &&
         (question.lost_majority.contains(row.cell) ||
          (!figure.mean && row.of(Measure::missed).mean > 0));
}

// REQUIRES: the row is without one-off faults, and `out` says that it has missed its target.
void judge_row(const results::Row& row, const Question& question, Judgement& out) {
  const scenario::Target& target = question.targets[out.target];
  out.measured = figure_for(row, target, question);
  out.rarest = rarest_for(row, target, question);
  if (proves_nothing(row, target, out.measured, question)) return;
  // A team that has split raises few new alarms too, so its count is only a lower bound. So is
  // that of a record that may hide failures.
  const bool may_be_more = (row.splits() && !row.is_estimated()) || !question.doubt.empty();
  out.at_best = target.is_rate() && may_be_more ? Verdict::undecided : Verdict::met;
  out.recurring = out.verdict = std::max(out.at_best, verdict_of(target, out.measured, out.rarest));
  if (target.is_rate()) out.verdict = std::max(out.verdict, verdict_on_one_offs(row));
  out.excess = out.measured.mean.value_or(out.measured.hi.value_or(HUGE_VAL)) / target.most;
}

void add_column(const char* name, Verdict Judgement::* which, const results::Rows& rows,
                const Question& question, results::Table& table) {
  table.columns.emplace_back(name);
  auto cells = table.rows.begin();
  for (const std::span<const results::Row> setting : by_setting(rows.rows)) {
    std::vector<std::optional<Verdict>> verdicts(setting.size());
    for (std::size_t t = 0; t < question.targets.size(); ++t) {
      const Judgement one = judge(setting, question, t);
      if (one.row) verdicts[*one.row] = std::max(verdicts[*one.row], std::optional(one.*which));
    }
    for (const std::optional<Verdict> verdict : verdicts)
      (cells++)->push_back(verdict ? results::Cell(std::string(name_of(*verdict)))
                                   : results::Cell());
  }
}

}  // namespace

Judgement judge(std::span<const results::Row> setting, const Question& question,
                std::size_t target) {
  Judgement out{.verdict = Verdict::missed,
                .recurring = Verdict::missed,
                .at_best = Verdict::missed,
                .target = target,
                .row = judged_row(setting, question.targets[target].state),
                .excess = HUGE_VAL};
  if (!out.row) return out;
  const results::Row& row = setting[*out.row];
  row.recurring ? judge_row(without_one_offs(row), question, out) : judge_row(row, question, out);
  return out;
}

Judgement judge(std::span<const results::Row> setting, const Question& question) {
  Judgement worst = judge(setting, question, 0);
  for (std::size_t t = 1; t < question.targets.size(); ++t)
    worst = worse_of(worst, judge(setting, question, t));
  return worst;
}

Verdict verdict_of(const scenario::Target& target, const qos::Estimate& measured,
                   std::optional<double> rarest) {
  // Between the edges of a histogram's bins a detection time is known to four digits.
  // The longest time is known exactly, so its limit is hard.
  const double same = target.measure == "detection_time_max_s" ? 1 + 1e-12 : 1 + 1e-4;
  // Its interval holds the whole bin however long is simulated: where it holds no more than that
  // and its neighbours, the mean decides.
  constexpr double kBin = 1 + 2.0 / 64;
  // A measure without an interval is exact; one that nothing bounds from above may be anything.
  std::optional<double> lo = measured.lo ? measured.lo : measured.mean;
  std::optional<double> hi = measured.hi || measured.lo ? measured.hi : measured.mean;
  if (!target.is_rate() && measured.mean && hi && *hi <= *lo * kBin * same) lo = hi = measured.mean;
  if (lo && *lo > target.most * same) return Verdict::missed;
  if (target.is_rate() && rarest && target.most < *rarest) return Verdict::beyond_evidence;
  return hi && *hi <= target.most * same ? Verdict::met : Verdict::undecided;
}

results::TableLots with_verdicts(const results::TableLots& cells, const Question& question) {
  return [batches = results::whole_settings(cells), question](const results::UseLot& use) {
    return batches([&](results::Table batch) {
      const results::Rows rows = value_or_fail(read_rows(batch), kInvalid);
      if (batch.index_of("tripped_by"))
        add_column(results::kRecurringTargets, &Judgement::recurring, rows, question, batch);
      add_column("targets", &Judgement::verdict, rows, question, batch);
      return use(batch);
    });
  };
}

}  // namespace flatline::conclusion
