#include "results/rows.hpp"

#include <algorithm>
#include <cmath>
#include <map>
#include <set>
#include <utility>

#include "flatline/base/check.hpp"
#include "results/consequence.hpp"
#include "results/counted_mark.hpp"
#include "results/one_off_columns.hpp"

namespace flatline::results {
namespace {

Problem bad_cells(int line, std::string column, std::string message, std::string expected) {
  return {"cells.csv", line, std::move(column), std::move(message), std::move(expected), {}};
}

// "/zones/jitter/exponential/mean" is read as "jitter exponential mean".
std::string spoken(const std::string& pointer) {
  std::string out;
  std::size_t named = 0;
  for (std::size_t at = 0; at != std::string::npos;) {
    const std::size_t next = pointer.find('/', at + 1);
    const std::string part = pointer.substr(at + 1, next - at - 1);
    at = next;
    const bool is_index = part.find_first_not_of("0123456789") == std::string::npos;
    // The first part only says in which section of the scenario the rest stands.
    if (is_index || (named++ == 0 && next != std::string::npos)) continue;
    out += (out.empty() ? "" : " ") + part;
  }
  return out;
}

Parameter parameter_of(const std::string& column, const std::set<std::string>& labels,
                       const std::vector<std::string>& conditions) {
  Parameter p;
  p.column = column;
  p.name = column;
  for (const std::string& label : labels) {
    if (label.size() > p.label.size() && column.size() > label.size() + 1 &&
        column.compare(0, label.size(), label) == 0 && column[label.size()] == '.') {
      p.label = label;
    }
  }
  if (!p.label.empty()) p.name = column.substr(p.label.size() + 1);
  if (p.name.size() > 2 && p.name.ends_with("_s")) {
    p.is_time = true;
    p.name.resize(p.name.size() - 2);
  }
  p.is_condition = std::find(conditions.begin(), conditions.end(), column) != conditions.end();
  return p;
}

// Where each measure and its bounds stand in the file; -1 where they do not.
struct MeasurePlace {
  int mean = -1;
  int lo = -1;
  int hi = -1;
};

// The same for the columns after the measures.
struct FurtherPlaces {
  int targets = -1, evidence = -1, estimated = -1, tripped_by = -1;
  std::vector<int> causes, shares;
  int one_off_mistakes = -1, recurring_targets = -1;
  std::vector<std::pair<Measure, MeasurePlace>> recurring = {};
  std::vector<int> recurring_causes = {};
  int worst_group = -1;
  MeasurePlace worst = {}, counted = {};
};

int index_of(const std::vector<std::string>& columns, const std::string& name) {
  const auto at = std::find(columns.begin(), columns.end(), name);
  return at == columns.end() ? -1 : static_cast<int>(at - columns.begin());
}

MeasurePlace place_of(const std::vector<std::string>& columns, const std::string& name) {
  return {index_of(columns, name), index_of(columns, name + "_lo"),
          index_of(columns, name + "_hi")};
}

void place_recurring(const std::vector<std::string>& columns,
                     const std::vector<std::string>& causes, FurtherPlaces& more) {
  more.one_off_mistakes = index_of(columns, kOneOffMistakes);
  more.recurring_targets = index_of(columns, kRecurringTargets);
  if (more.one_off_mistakes < 0) return;
  for (const std::string_view name : kRecurringMeasures)
    more.recurring.emplace_back(measure_named(name), place_of(columns, recurring_column(name)));
  more.recurring.emplace_back(Measure::mistakes, place_of(columns, recurring_column("mistakes")));
  for (const std::string& cause : causes)
    more.recurring_causes.push_back(index_of(columns, recurring_column(kCausePrefix) + cause));
}

Problems check_header(const std::vector<std::string>& columns) {
  Problems problems;
  for (std::size_t i = 0; i < kLeadingColumns.size(); ++i) {
    if (columns.size() <= i || columns[i] != kLeadingColumns[i]) {
      problems.push_back(bad_cells(1, std::string(kLeadingColumns[i]),
                                   "the column is missing or misplaced",
                                   "the columns cell,kind,label,state first"));
      return problems;
    }
  }
  if (index_of(columns, std::string(kMeasureColumns[0])) < 0) {
    problems.push_back(bad_cells(1, std::string(kMeasureColumns[0]), "the column is missing",
                                 "the measures that follow the parameters"));
  }
  return problems;
}

double read_measure(const std::vector<Cell>& fields, int column, int line,
                    const std::vector<std::string>& columns, Problems& problems) {
  if (column < 0) return kAbsent;
  const Cell& cell = fields[static_cast<std::size_t>(column)];
  if (const auto* number = std::get_if<double>(&cell)) return *number;
  if (const auto* whole = std::get_if<std::int64_t>(&cell)) return static_cast<double>(*whole);
  if (std::holds_alternative<std::monostate>(cell)) return kAbsent;
  const std::optional<double> value = cell_number(cell);
  if (value) return *value;
  problems.push_back(bad_cells(line, columns[static_cast<std::size_t>(column)],
                               "\"" + cell_text(cell) + "\" is not a number", "a number"));
  return kAbsent;
}

void add_once(std::vector<std::string>& list, const std::string& value) {
  if (std::find(list.begin(), list.end(), value) == list.end()) list.push_back(value);
}

void mark_varying(Rows& rows) {
  for (std::size_t i = 0; i < rows.parameters.size(); ++i) {
    const std::string* first = nullptr;
    for (const Row& row : rows.rows) {
      const std::string& value = row.parameters[i];
      if (value.empty()) continue;
      if (first == nullptr) first = &value;
      if (value != *first) {
        rows.parameters[i].varies = true;
        break;
      }
    }
  }
}

// The counter of `pull` has one setting in each world, so its columns only repeat the world's axes.
// A detector that merely has this label may have several.
void unmark_counter(Rows& rows) {
  std::map<std::vector<std::string>, std::int64_t> cell_of_world;
  std::string label;
  for (const Row& row : rows.rows) {
    if (!may_be_counter(row.kind, row.label)) continue;
    label = row.label;
    std::vector<std::string> world;
    for (std::size_t i = 0; i < rows.parameters.size(); ++i) {
      if (rows.parameters[i].label.empty()) world.push_back(row.parameters[i]);
    }
    if (cell_of_world.try_emplace(std::move(world), row.cell).first->second != row.cell) return;
  }
  for (Parameter& parameter : rows.parameters) {
    if (!label.empty() && parameter.label == label) parameter.varies = false;
  }
}

// Parses "short of 1/year; counted, because REASON".
void read_estimated(const std::string& text, Row& row) {
  const std::size_t mark = text.find(kCountedBecause);
  const std::string goal = text.substr(0, text.find(';'));
  row.down_to = goal.substr(goal.rfind(' ') + 1);
  row.is_short_of_goal = text.starts_with(kShortOfGoal);
  row.is_counted = mark != std::string::npos;
  if (row.is_counted && row.is_short_of_goal)
    row.counted_because = text.substr(mark + kCountedBecause.size());
}

// Parses "partition at 1h; restart".
void read_tripped_by(const std::string& text, Row& row) {
  std::vector<std::string> entries;
  for (const auto entry : std::views::split(text, std::string_view("; ")))
    entries.emplace_back(entry.begin(), entry.end());
  row.set_trips(entries);
}

Result<Row> read_row(const Table& table, std::size_t at, int line,
                     std::size_t first_measure,
                     const std::array<MeasurePlace, kMeasureColumns.size()>& places,
                     const FurtherPlaces& more) {
  const std::vector<Cell>& fields = table.rows[at];
  if (fields.size() != table.columns.size()) {
    return bad_cells(line, "", "the row has " + std::to_string(fields.size()) + " fields",
                     std::to_string(table.columns.size()) + " fields");
  }
  Problems problems;
  Row row;
  const auto* const cell = std::get_if<std::int64_t>(&fields[0]);
  if (cell != nullptr) {
    row.cell = *cell;
  } else {
    problems.push_back(bad_cells(
        line, "cell", "\"" + cell_text(fields[0]) + "\" is not a cell", "a whole number"));
  }
  row.kind = cell_text(fields[1]);
  row.label = cell_text(fields[2]);
  row.state = cell_text(fields[3]);
  row.parameters.reserve(first_measure - kLeadingColumns.size());
  row.causes.reserve(more.causes.size());
  for (std::size_t i = kLeadingColumns.size(); i < first_measure; ++i) {
    row.parameters.push_back(cell_text(fields[i]));
  }
  const auto number_at = [&](int column) {
    return read_measure(fields, column, line, table.columns, problems);
  };
  const auto measure_at = [&](const MeasurePlace& place) {
    return Estimate{number_at(place.mean), number_at(place.lo), number_at(place.hi)};
  };
  const auto text_at = [&](int column) {
    return column < 0 ? "" : cell_text(fields[static_cast<std::size_t>(column)]);
  };
  for (std::size_t m = 0; m < places.size(); ++m) row.measures[m] = measure_at(places[m]);
  for (const int column : more.causes) row.causes.push_back(number_at(column));
  for (const int column : more.shares) row.shares.push_back(number_at(column));
  if (const double count = number_at(more.one_off_mistakes); count >= 0) {
    Row::Recurring& own = row.recurring.emplace(Row::Recurring{count, {}, {}});
    for (const auto& [measure, place] : more.recurring)
      own.measures.emplace_back(measure, measure_at(place));
    for (const int column : more.recurring_causes) own.causes.push_back(number_at(column));
  }
  row.counted = measure_at(more.counted);
  if (more.worst_group >= 0) row.set_worst(measure_at(more.worst));
  row.worst_group = text_at(more.worst_group);
  row.recurring_targets = text_at(more.recurring_targets);
  if (!problems.empty()) return problems;
  row.targets = text_at(more.targets);
  row.has_record = !text_at(more.evidence).empty();
  row.assumed = text_at(more.evidence) == "assumed";
  read_estimated(text_at(more.estimated), row);
  read_tripped_by(text_at(more.tripped_by), row);
  return row;
}

void mark_alone(Rows& rows) {
  std::set<std::int64_t> watched_by_several;
  for (const Row& row : rows.rows)
    if (row.state == "first") watched_by_several.insert(row.cell);
  if (watched_by_several.empty()) return;
  for (Row& row : rows.rows) row.is_alone = !watched_by_several.contains(row.cell);
}

}  // namespace

Measure measure_named(std::string_view column) {
  const auto found = std::find(kMeasureColumns.begin(), kMeasureColumns.end(), column);
  FLATLINE_CHECK(found != kMeasureColumns.end(), "the column is that of a measure");
  return static_cast<Measure>(found - kMeasureColumns.begin());
}

qos::Estimate known_parts(const Estimate& figure, double times) {
  const auto known = [&](double x) {
    return std::isnan(x) ? std::nullopt : std::optional(times * x);
  };
  return {known(figure.mean), known(figure.lo), known(figure.hi)};
}

Estimate figure_of(const qos::Estimate& known, double times) {
  const auto figure = [&](std::optional<double> part) { return times * part.value_or(kAbsent); };
  return {figure(known.mean), figure(known.lo), figure(known.hi)};
}

std::vector<double> Row::cause_shares() const {
  std::vector<double> out = is_estimated() ? shares : causes;
  double all = 0;
  for (double& part : out) {
    if (!(part > 0)) part = 0;
    all += part;
  }
  for (double& part : out) part = all > 0 ? part / all : 0;
  return out;
}

Row without_one_offs(Row row) {
  if (!row.recurring) return row;
  // Detection times come from the first run. If that mostly suspects, they mean nothing.
  const bool misleads = row.mostly_suspects();
  for (const auto& [measure, value] : row.recurring->measures) {
    if (!misleads || measure != Measure::query_accuracy)
      row.measures[static_cast<std::size_t>(measure)] = value;
  }
  if (row.recurring->one_off_mistakes > 0)
    row.measures[static_cast<std::size_t>(Measure::mistake_duration)] = {};
  row.causes = row.recurring->causes;
  return row;
}

Result<std::monostate> RowsReader::add(const Table& lot) {
  Problems problems = check_header(lot.columns);
  if (!problems.empty()) return problems;
  const auto first_measure =
      static_cast<std::size_t>(index_of(lot.columns, std::string(kMeasureColumns[0])));
  columns_.assign(lot.columns.begin() + kLeadingColumns.size(),
                  lot.columns.begin() + static_cast<std::ptrdiff_t>(first_measure));
  std::array<MeasurePlace, kMeasureColumns.size()> places;
  for (std::size_t m = 0; m < places.size(); ++m)
    places[m] = place_of(lot.columns, std::string(kMeasureColumns[m]));
  FurtherPlaces more{index_of(lot.columns, "targets"),
                     index_of(lot.columns, "evidence"),
                     index_of(lot.columns, "estimated"),
                     index_of(lot.columns, "tripped_by"),
                     {},
                     {}};
  judges_outcome_ = lot.index_of("no_leader_share").has_value();  // Both came with edition 12.
  rows_.causes.clear();
  for (std::size_t i = first_measure; i < lot.columns.size(); ++i) {
    if (!lot.columns[i].starts_with(kCausePrefix)) continue;
    more.causes.push_back(static_cast<int>(i));
    rows_.causes.push_back(lot.columns[i].substr(kCausePrefix.size()));
    if (more.estimated >= 0)
      more.shares.push_back(index_of(lot.columns, "share_by_" + rows_.causes.back()));
  }
  place_recurring(lot.columns, rows_.causes, more);
  more.worst_group = index_of(lot.columns, kWorstGroup);
  more.worst = place_of(lot.columns, kWorstGroupRate);
  more.counted = place_of(lot.columns, kCountedRate);
  if (rows_.rows.empty()) rows_.rows.reserve(lot.rows.size());
  for (std::size_t i = 0; i < lot.rows.size(); ++i) {
    Result<Row> row = read_row(lot, i, static_cast<int>(++lines_), first_measure, places, more);
    if (!row) {
      problems.insert(problems.end(), row.problems().begin(), row.problems().end());
      if (problems.size() > 20) return problems;
      continue;
    }
    rows_.rows.push_back(std::move(row).value());
  }
  if (!problems.empty()) return problems;
  return std::monostate{};
}

Rows RowsReader::take() {
  for (const std::span<Row> setting : by_setting(rows_.rows)) mark_counting(setting, judges_outcome_);
  return describe_rows(std::move(rows_.rows), columns_, std::move(rows_.causes), conditions_);
}

void mark_counting(std::span<Row> setting, bool judges_outcome) {
  std::vector<std::string> states;
  for (const Row& row : setting) states.push_back(row.state);
  if (const auto at = (judges_outcome ? decisive_state : judged_state)(states, {}))
    setting[*at].counts = true;
}

Rows describe_rows(std::vector<Row> rows, const std::vector<std::string>& columns,
                   std::vector<std::string> causes, const std::vector<std::string>& conditions) {
  Rows out;
  out.rows = std::move(rows);
  out.causes = std::move(causes);
  for (const Row& row : out.rows) {
    add_once(out.labels, row.label);
    add_once(out.states, row.state);
  }
  const std::set<std::string> labels(out.labels.begin(), out.labels.end());
  for (const std::string& column : columns)
    out.parameters.push_back(parameter_of(column, labels, conditions));
  name_pointers(out.parameters);
  mark_varying(out);
  unmark_counter(out);
  mark_alone(out);
  for (const Row& row : out.rows) add_once(out.names, name_of(out, row));
  return out;
}

void Row::set_trips(const std::vector<std::string>& entries) {
  for (const std::string& entry : entries) {
    tripped_by.append(tripped_by.empty() ? "" : "; ").append(entry);
    is_tripped_by_restarts |= entry == kRestart;
    if (entry != kRestart) tripping_faults.push_back(format_triggering_fault(entry));
  }
}

Result<Rows> read_rows(const Table& table, const std::vector<std::string>& conditions) {
  RowsReader reader(conditions);
  if (const auto read = reader.add(table); !read) return read.problems();
  return reader.take();
}

void name_pointers(std::vector<Parameter>& parameters) {
  std::vector<std::string> names;
  for (const Parameter& p : parameters) names.push_back(p.name[0] == '/' ? spoken(p.name) : p.name);
  for (std::size_t i = 0; i < names.size(); ++i) {
    if (std::count(names.begin(), names.end(), names[i]) == 1) parameters[i].name = names[i];
  }
}

}  // namespace flatline::results
