#include "conclusion/trials/further_work.hpp"

#include <algorithm>
#include <array>
#include <cmath>
#include <utility>

#include "base/failure.hpp"
#include "conclusion/trials/findings.hpp"
#include "loading/input_file.hpp"
#include "results/caches.hpp"
#include "results/counted_mark.hpp"
#include "results/row_cells.hpp"
#include "sim/external/programs.hpp"
#include "sweep/axes.hpp"
#include "sweep/estimated_plan.hpp"

namespace flatline::conclusion {
namespace {

using results::Measure;
using results::Row;

constexpr std::array kProvedRates{Measure::mistake_rate, Measure::alarms_of_node,
                                  Measure::alarms_of_cluster};

// The budget of a round may give a costly setting less work than it had, so the intervals decide.
void take_figures(const std::vector<Row>& found, Row& row) {
  const auto width = [](const Estimate& one) {
    return std::fmin(one.hi, HUGE_VAL) - std::fmax(one.lo, 0);
  };
  for (const Row& one : found) {
    if (one.cell != row.cell || one.state != row.state) continue;
    if (one.of(Measure::detection_mean).has_mean() &&
        !(width(one.of(Measure::detection_mean)) > width(row.of(Measure::detection_mean))))
      std::copy_n(one.measures.begin(), results::kDetectionMeasures, row.measures.begin());
    if (!(width(one.judged(Measure::alarms_of_node)) < width(row.judged(Measure::alarms_of_node))))
      continue;
    for (const Measure measure : kProvedRates) row.of(measure) = one.of(measure);
    if (row.worst) row.set_worst(one.judged(Measure::alarms_of_node));
  }
}

// The same for the cells that are printed. A table that cannot be read stays as it is.
void take_figures(const std::vector<Row>& found, results::Table& cells) {
  Result<results::Rows> rows = read_rows(cells);
  for (std::size_t r = 0; rows && r < cells.rows.size(); ++r) {
    Row& row = rows.value().rows[r];
    if (!std::ranges::contains(found, row.cell, &Row::cell)) continue;
    take_figures(found, row);
    const auto write = [&](const std::string& name, const Estimate& figure) {
      const auto [mean, lo, hi] = results::known_parts(figure);
      for (const auto& [end, value] : {std::pair("", mean), {"_lo", lo}, {"_hi", hi}}) {
        if (const auto column = cells.index_of(name + end))
          cells.rows[r][*column] = results::cell_of(value);
      }
    };
    for (std::size_t m = 0; m < results::kDetectionMeasures; ++m)
      write(std::string(results::kMeasureColumns[m]), row.measures[m]);
    for (const Measure measure : kProvedRates)
      write(std::string(results::kMeasureColumns[std::to_underlying(measure)]), row.of(measure));
    if (row.worst && !row.is_worst_a_range) write(results::kWorstGroupRate, *row.worst);
  }
}

// Takes the rows from the cache of the table's folder, or finds them and keeps them there.
MeasuredTable with_found(MeasuredTable table, const Question& question,
                         const sweep::Control& control, const char* cache,
                         decltype(further_times)* find) {
  if (table.folder.empty()) return with_figures(table, find(table, question, control));
  // The rule `fast` has further rates of its own.
  const bool is_for_fast = find == further_rates && question.prefer == Preference::fast;
  const std::string key =
      (is_for_fast ? "fast " : "") + input_digest(table, {.targets = question.targets});
  if (const std::string kept = results::read_cache(table.folder, cache); kept.starts_with(key)) {
    const Result<results::Table> cells = results::read_csv(kept.substr(key.size()));
    if (const auto rows = cells ? read_rows(cells.value()) : cells.problems())
      return with_figures(std::move(table), rows.value().rows);
  }
  results::Rows found;
  found.rows = find(table, question, control);
  if (control.is_stopped()) return table;
  if (!found.rows.empty())
    results::write_cache(table.folder, cache, key + write_csv(table_of(found)));
  return with_figures(std::move(table), found.rows);
}

}  // namespace

MeasuredTable with_figures(MeasuredTable table, const std::vector<Row>& found) {
  if (found.empty()) return table;
  if (table.rows) {
    results::Rows rows = *table.rows;
    for (Row& row : rows.rows) take_figures(found, row);
    table.rows = std::make_shared<const results::Rows>(std::move(rows));
  } else {
    table.cells = [found, given = table.cells](const results::UseLot& use) {
      return given([&](results::Table batch) { return take_figures(found, batch), use(batch); });
    };
  }
  return table;
}

MeasuredTable with_further_work(MeasuredTable table, const Question& question,
                                const sweep::Control& control) {
  if (!table.plan || table.source.replayed || !table.source.complete || table.source.earlier)
    return table;
  const sweep::PlanSummary& all = summary_of(*table.plan);
  const bool may_lengthen =
      std::ranges::contains(table.plan->chosen, std::string("/duration")) && !all.has_one_offs &&
      !declines_estimate(*table.plan) && !sim::has_program(table.plan->base) &&
      (question.limits_rate() || (all.is_swept && !question.costs &&
                                  (question.limits_time() || question.depth == Depth::page)));
  const bool may_time = question.limits_time() && all.has_roles;
  if ((!may_lengthen && !may_time) ||
      (!table.folder.empty() &&
       loading::file_sha256(table.folder + "/cells.csv") != table.manifest.digest))
    return table;
  if (may_lengthen)
    table = with_found(std::move(table), question, control, ".flatline-rates", further_rates);
  return may_time
             ? with_found(std::move(table), question, control, ".flatline-times", further_times)
             : table;
}

}  // namespace flatline::conclusion
