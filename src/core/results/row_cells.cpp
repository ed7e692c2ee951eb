#include "results/row_cells.hpp"

#include <cmath>
#include <ranges>
#include <utility>

#include "base/text.hpp"
#include "qos/measures.hpp"
#include "results/counted_mark.hpp"
#include "results/one_off_columns.hpp"

namespace flatline::results {
namespace {

// Where a Row has one of qos::measures().
struct Slot {
  std::size_t index = 0;  // in Row::causes or in Row::measures
  bool is_cause = false, is_count = false;
};

const std::vector<Slot>& slots() {
  static const std::vector<Slot> all = [] {
    std::vector<Slot> out;
    std::size_t causes = 0;
    for (const qos::MeasureInfo& measure : qos::measures()) {
      const bool is_cause = measure.name.starts_with(kCausePrefix);
      out.push_back({.index = is_cause ? causes++ : std::to_underlying(measure_named(measure.name)),
                     .is_cause = is_cause,
                     .is_count = measure.count});
    }
    return out;
  }();
  return all;
}

void add_figure_columns(const std::string& name, std::vector<std::string>& columns) {
  columns.insert(columns.end(), {name, name + "_lo", name + "_hi"});
}

void add_number(double number, std::vector<Cell>& cells) {
  std::isnan(number) ? cells.emplace_back() : cells.emplace_back(number);
}

void add_figure(const Estimate& figure, std::vector<Cell>& cells) {
  for (const double number : {figure.mean, figure.lo, figure.hi}) add_number(number, cells);
}

void add_count(double count, std::vector<Cell>& cells) {
  std::isnan(count) ? cells.emplace_back() : cells.emplace_back(static_cast<std::int64_t>(count));
}

std::string estimated_text(const Row& row) {
  std::string text = std::string(row.is_short_of_goal ? kShortOfGoal : kDownTo) + row.down_to;
  if (!row.is_counted) return text;
  return text.append(kCountedBecause)
      .append(row.is_short_of_goal ? row.counted_because
                                   : "the ordinary run has enough false alarms");
}

void add_recurring(const Row::Recurring& recurring, std::vector<Cell>& cells) {
  add_count(recurring.one_off_mistakes, cells);
  for (const auto& [measure, figure] : recurring.measures)
    measure == Measure::mistakes ? add_count(figure.mean, cells) : add_figure(figure, cells);
  for (const double count : recurring.causes) add_count(count, cells);
}

void round_number(double& number) {
  if (!std::isfinite(number)) return;
  if (const Result<double> stored = parse_number(format_number(number))) number = stored.value();
}

void round_figure(Estimate& figure) {
  for (double* number : {&figure.mean, &figure.lo, &figure.hi}) round_number(*number);
}

}  // namespace

std::vector<std::string> cause_names() {
  std::vector<std::string> names(qos::kCauses);
  for (std::size_t c = 0; c < names.size(); ++c) names[c] = name_of(static_cast<qos::Cause>(c));
  return names;
}

void add_columns(const RowLayout& layout, std::vector<std::string>& columns) {
  for (const qos::MeasureInfo& measure : qos::measures()) {
    measure.count ? void(columns.emplace_back(measure.name))
                  : add_figure_columns(std::string(measure.name), columns);
  }
  columns.emplace_back("evidence");
  if (layout.has_groups) {
    columns.emplace_back(kWorstGroup);
    add_figure_columns(kWorstGroupRate, columns);
  }
  if (layout.has_estimate) {
    add_figure_columns(kCountedRate, columns);
    columns.emplace_back("estimated");
    for (const std::string& cause : cause_names()) columns.push_back("share_by_" + cause);
  }
  if (layout.has_estimate || layout.has_one_offs) columns.emplace_back("tripped_by");
  if (!layout.has_one_offs) return;
  columns.emplace_back(kOneOffMistakes);
  for (const std::string_view measure : kRecurringMeasures)
    add_figure_columns(recurring_column(measure), columns);
  columns.push_back(recurring_column("mistakes"));
  for (const std::string& cause : cause_names())
    columns.push_back(recurring_column(kCausePrefix) + cause);
}

void add_cells(const RowLayout& layout, const Row& row, std::vector<Cell>& cells) {
  for (const auto [index, is_cause, is_count] : slots()) {
    if (is_count) {
      add_count(is_cause ? row.causes[index] : row.measures[index].mean, cells);
    } else {
      add_figure(row.measures[index], cells);
    }
  }
  cells.emplace_back(!row.has_record ? "" : row.assumed ? "assumed" : "recorded");
  if (layout.has_groups) {
    Estimate worst = row.worst.value_or(Estimate{});
    if (row.is_worst_a_range) worst.mean = kAbsent;
    cells.emplace_back(row.worst_group);
    add_figure(worst, cells);
  }
  if (layout.has_estimate) {
    add_figure(row.counted, cells);
    cells.emplace_back(estimated_text(row));
    for (const double share : row.shares) add_number(share, cells);
  }
  if (layout.has_estimate || layout.has_one_offs) cells.emplace_back(row.tripped_by);
  if (row.recurring) add_recurring(*row.recurring, cells);
}

void set_measures(const std::vector<qos::Estimate>& measures, Row& row) {
  row.causes.resize(qos::kCauses);
  for (const auto& [slot, measure] : std::views::zip(slots(), measures)) {
    const double count = std::trunc(measure.mean.value_or(0));
    if (slot.is_cause) {
      row.causes[slot.index] = count;
    } else {
      row.measures[slot.index] = slot.is_count ? Estimate{count} : figure_of(measure);
    }
  }
}

Row::Recurring recurring_of(const std::vector<qos::Estimate>& measures, double one_off_mistakes) {
  Row run;
  set_measures(measures, run);
  Row::Recurring out{.one_off_mistakes = one_off_mistakes, .measures = {}, .causes = run.causes};
  for (const std::string_view name : kRecurringMeasures)
    out.measures.emplace_back(measure_named(name), run.of(measure_named(name)));
  out.measures.emplace_back(Measure::mistakes, run.of(Measure::mistakes));
  return out;
}

void round_as_stored(Row& row) {
  for (const auto [index, is_cause, is_count] : slots()) {
    if (!is_count) round_figure(row.measures[index]);
  }
  for (double& share : row.shares) round_number(share);
  round_figure(row.counted);
  if (row.worst) round_figure(*row.worst);
  if (!row.recurring) return;
  for (auto& [measure, figure] : row.recurring->measures) {
    if (measure != Measure::mistakes) round_figure(figure);
  }
}

Table table_of(const Rows& rows) {
  RowLayout layout;
  for (const Row& row : rows.rows) {
    layout.has_groups |= row.worst.has_value();
    layout.has_estimate |= !row.down_to.empty();
    layout.has_one_offs |= row.recurring.has_value();
  }
  Table table{.columns = {kLeadingColumns.begin(), kLeadingColumns.end()}, .rows = {}};
  for (const Parameter& parameter : rows.parameters) table.columns.push_back(parameter.column);
  add_columns(layout, table.columns);
  for (const Row& row : rows.rows) {
    std::vector<Cell> cells{row.cell, row.kind, row.label, row.state};
    cells.append_range(row.parameters);
    add_cells(layout, row, cells);
    cells.resize(table.columns.size());
    table.rows.push_back(std::move(cells));
  }
  return table;
}

}  // namespace flatline::results
