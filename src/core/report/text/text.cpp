#include "report/text/text.hpp"

#include <algorithm>
#include <array>
#include <map>
#include <set>
#include <string_view>
#include <utility>
#include <vector>

#include "base/rates.hpp"
#include "base/time_units.hpp"
#include "conclusion/grid/grid.hpp"
#include "conclusion/curves/lines.hpp"
#include "report/text/columns.hpp"
#include "report/text/fitted_rows.hpp"
#include "report/text/grid_words.hpp"
#include "report/text/table_fitting.hpp"
#include "results/rows.hpp"

namespace flatline::report {
namespace {

// The texts of so many rows take 5 MB. They wait in memory until the widths of the columns are
// known. A longer table is read once more.
constexpr std::size_t kMostRowsKept = 12'000;

// What holds for a table as a whole, whichever lot its rows come in.
struct Shape {
  std::vector<Parameter> parameters;
  bool is_judged = false;     // by targets
  bool has_cluster = false;   // more than one node is watched
  bool has_assumed = false;   // rates that no record knows
  bool has_together = false;  // states that several monitors of a node have together
  bool has_trips = false;     // by faults that the rates leave out
  bool has_one_offs = false;  // their false alarms have a column
  bool has_two_verdicts = false;  // with them and without
  bool has_groups = false;        // the worst of which is judged
  bool has_splits = false;    // false alarms that never ended
  std::string estimated;      // "1/year"
  std::size_t counted = 0;    // rows for which the estimate cannot vouch
  std::set<std::string> states;
  std::map<std::string, Row> distrusting;  // by label, a row with a P_A surely below 0.5
  Facts facts;
};

// In the order in which it happens.
constexpr std::array<std::pair<std::string_view, std::string_view>, 7> kMeanings{
    {{"suspected", "one monitor suspects the node"},
     {"dead", "one monitor declares it dead"},
     {"first", "at least one monitor takes the node for dead"},
     {"majority", "more than half of its monitors do"},
     {"all", "all of its monitors that are up do"},
     {"replaced", "another node has taken its place"},
     {"acted", "the system has reacted to the dead node"}}};

std::string states_text(const std::set<std::string>& states) {
  std::string out;
  for (const auto& [state, meaning] : kMeanings) {
    if (states.contains(std::string(state)))
      out += (out.empty() ? "" : "; ") + std::string(state) + ": " + std::string(meaning);
  }
  return out + ".\n";
}

// Such rows look perfect: they notice a crash at once, and hardly ever raise a new alarm.
std::string distrust_text(const Shape& shape) {
  if (shape.distrusting.empty()) return "";
  std::string out =
      "P_A below 0.5: healthy nodes are mostly suspected, so times and rates mislead.\n";
  for (const auto& [label, row] : shape.distrusting) {
    for (std::size_t p = 0; p < shape.parameters.size(); ++p) {
      const std::string hint = missing_axis(shape.parameters[p], row.parameters[p]);
      if (!hint.empty()) out.append(printable(hint)).append("\n");
    }
  }
  return out;
}

std::string standing_in_words(const std::string& standing) {
  if (standing.empty()) return "-";
  return standing == "beyond_evidence" ? "beyond the evidence" : standing;
}

std::string weekly_text(const Row& row) {
  const Estimate& weekly = row.of(Measure::alarms_of_cluster);
  return weekly.mean > 0 ? plain_number(weekly.mean) : readable_number(weekly);
}

std::string brief_rate_text(const Row& row, const Shape& shape) {
  if (row.never_trusts())
    return row.of(Measure::no_leader_share).has_mean() ? "no leader" : "never trusted";
  if (row.mostly_suspects() && !shape.facts.disconnects()) return "P_A < 0.5";
  const Estimate monthly = row.worst.value_or(row.monthly());
  return count_said(conclusion::scaled_by(monthly, kOnceAMonth)) +
         (row.assumed ? " assumed" : "");
}

// A brief table ends with so many columns that it can do without.
constexpr std::size_t kSpareColumns = 2;

std::vector<Column> columns_of(Rows rows, const Shape& shape, bool is_brief) {
  std::vector<Column> columns;
  for (Row& row : rows.rows) row = without_one_offs(std::move(row));
  const auto add = [&](const std::string& heading, bool right, const auto& text) {
    columns.push_back({heading, right, {}});
    columns.back().values.reserve(rows.rows.size());
    for (const Row& row : rows.rows) columns.back().values.push_back(text(row));
  };
  const auto add_time = [&](const char* heading, Measure measure) {
    add(heading, true, [=](const Row& row) { return readable_time(row.of(measure).mean); });
  };
  if (shape.is_judged)
    add("targets", false, [](const Row& row) { return standing_in_words(row.targets); });
  // A brief table names a setting only beside its first state.
  const auto is_named = [&](const Row& row) {
    return !is_brief || &row == rows.rows.data() || (&row - 1)->cell != row.cell;
  };
  add("detector", false,
      [&](const Row& row) { return is_named(row) ? printable(name_of(rows, row)) : ""; });
  if (std::any_of(rows.parameters.begin(), rows.parameters.end(),
                  [](const Parameter& p) { return p.varies; })) {
    add("setting", false,
        [&](const Row& row) { return is_named(row) ? printable(setting_text(rows, row)) : ""; });
  }
  if (!is_brief || shape.states.size() > 1)
    add("state", false, [](const Row& row) { return printable(row.state); });
  if (!is_brief) {
    add("detection time\nmean [95 %]", true,
        [](const Row& row) { return readable_time(row.of(Measure::detection_mean)); });
  }
  add_time("detection\ntime (p99)", Measure::detection_p99);
  add(shape.facts.alarm() + (is_brief ? "s\nof one node" : "s per\nnode per month"), true,
      [&](const Row& row) {
        return is_brief ? brief_rate_text(row, shape) : rate_text(row, row.monthly());
      });
  if (!is_brief && shape.has_groups) {
    add("in the\nworst group", true, [](const Row& row) {
      const Estimate& rate = row.judged(Measure::alarms_of_node);
      if (row.worst_group.empty() && !(rate.hi > row.monthly().hi)) return std::string("-");
      if (rate.is_range()) return "< " + readable_number({rate.hi});
      return (rate.has_mean() ? readable_number(rate) : rate_text(row, rate)) +
             (row.worst_group.empty() ? "" : " " + printable(row.worst_group));
    });
  }
  const bool has_durations = !is_brief && !shape.facts.disconnects();
  if (!is_brief && shape.has_cluster) add("per week,\ncluster", true, weekly_text);
  if (has_durations) add_time("one\nlasts", Measure::mistake_duration);
  add("seen", true, [](const Row& row) { return readable_count(row.mistakes()); });
  if (has_durations) {
    add("P_A", true,
        [](const Row& row) { return readable_share(row.of(Measure::query_accuracy).mean); });
  }
  add("messages\nper s", true,
      [](const Row& row) { return plain_number(row.of(Measure::messages).mean); });
  if (is_brief) return columns;
  if (shape.has_one_offs)
    add("seen in\none-offs", true, [](const Row& row) {
      return readable_count(row.recurring ? row.recurring->one_off_mistakes : kAbsent);
    });
  if (shape.has_two_verdicts)
    add("targets without\none-offs", false,
        [](const Row& row) { return standing_in_words(row.recurring_targets); });
  if (shape.has_trips)
    add("also tripped by", false, [](const Row& row) { return printable(row.tripped_by); });
  return columns;
}

// Keeps as many rows of a table as tell its labels and which of its parameters vary.
class Sample {
 public:
  Result<std::monostate> add(const results::Table& lot) {
    const Result<Rows> rows = read_rows(lot);
    if (!rows) {
      Problems problems = rows.problems();
      for (Problem& problem : problems) problem.line += problem.line > 0 ? seen_ : 0;
      return problems;
    }
    kept_.columns = lot.columns;
    values_.resize(rows.value().parameters.size());
    for (std::size_t r = 0; r < rows.value().rows.size(); ++r) {
      if (is_news(rows.value().rows[r])) kept_.rows.push_back(lot.rows[r]);
      look_at(rows.value().rows[r]);
    }
    seen_ += static_cast<int>(lot.rows.size());
    return std::monostate{};
  }

  [[nodiscard]] Shape shape() const {
    Shape out = shape_;
    out.parameters = read_rows(kept_).value().parameters;
    out.has_cluster = most_watched_[shape_.has_together ? 1 : 0] > 1.5;
    return out;
  }

 private:
  void look_at(const Row& row) {
    const bool is_together = row.state != "suspected" && row.state != "dead";
    shape_.has_together = shape_.has_together || is_together;
    shape_.states.insert(row.state);
    shape_.has_assumed = shape_.has_assumed || row.assumed;
    shape_.has_one_offs |= row.recurring && row.recurring->one_off_mistakes > 0;
    shape_.has_two_verdicts |= !row.recurring_targets.empty() && row.recurring_targets != row.targets;
    shape_.has_groups |= !row.worst_group.empty() || (row.worst && row.worst->is_range());
    if (row.mostly_suspects()) shape_.distrusting.try_emplace(row.label, row);
    shape_.has_splits = shape_.has_splits || row.splits();
    shape_.has_trips = shape_.has_trips || !row.tripped_by.empty();
    if (row.is_estimated()) shape_.estimated = row.down_to;
    shape_.counted += row.is_counted ? 1U : 0U;
    shape_.is_judged = shape_.is_judged || !row.targets.empty();
    // How many nodes, or pairs, are up and watched at once.
    const double watched = row.of(Measure::alarms_of_cluster).hi /
                           row.of(Measure::mistake_rate).hi / units::kHoursPerWeek;
    double& most = most_watched_[is_together ? 1 : 0];
    if (watched > most) most = watched;
  }

  bool is_news(const Row& row) {
    bool news = labels_.insert(row.label).second;
    for (std::size_t i = 0; i < values_.size(); ++i) {
      const std::string& value = row.parameters[i];
      if (value.empty() || values_[i].size() == 2) continue;  // two values: it varies
      news = values_[i].insert(value).second || news;
    }
    return news;
  }

  results::Table kept_;
  std::set<std::string> labels_;
  std::vector<std::set<std::string>> values_;
  int seen_ = 0;
  Shape shape_;
  std::array<double, 2> most_watched_{};  // pairs, nodes
};

// The columns of some rows of a table of this shape.
Result<std::vector<Column>> columns_of(const results::Table& lot, const Shape& shape,
                                       bool is_brief = false) {
  Result<Rows> rows = read_rows(lot);
  if (!rows) return rows.problems();
  rows.value().parameters = shape.parameters;
  std::vector<Column> columns = columns_of(std::move(rows).value(), shape, is_brief);
  if (const auto survives = lot.index_of("survives_s"); survives && !is_brief) {
    columns.push_back({"survives\npauses of", true, {}});
    for (const auto& row : lot.rows)
      columns.back().values.push_back(
          readable_time(results::cell_number(row[*survives]).value_or(kAbsent)));
  }
  return columns;
}

Result<Shape> shape_of(const results::TableLots& lots) {
  Sample sample;
  const auto done = lots([&](const results::Table& lot) { return sample.add(lot); });
  if (!done) return done.problems();
  return sample.shape();
}

// The sentences below a table.
std::string notes_on(const Shape& shape) {
  // A table of disconnects has no column P_A.
  std::string out = shape.facts.disconnects() ? "" : distrust_text(shape);
  if (shape.has_together) out += states_text(shape.states);
  if (shape.has_splits)
    out += "The team can split for good: a healthy node stayed dead. Counts are then too low.\n";
  if (shape.has_one_offs) out += "Rates and \"seen\" leave out the faults that happen once.\n";
  if (shape.has_groups) out += "The groups of nodes differ. A limit per node holds for the worst.\n";
  if (shape.has_assumed)
    out += "assumed: the record behind this scenario is too short to know so rare a rate.\n";
  if (!shape.estimated.empty())
    out += "Rates are estimated down to " + printable(shape.estimated) +
           (shape.counted > 0 ? ", and counted in " + plural(shape.counted, "row") : "") +
           "; \"seen\" counts the ordinary run.\n";
  return out;
}

// Returns nothing if a line is too wide.
std::string text_within(const std::vector<Column>& columns, std::size_t width) {
  Layout table;
  table.fit(columns);
  std::string text = table.heading(columns);
  for (std::size_t r = 0; r < columns.front().values.size(); ++r) text += table.row(columns, r);
  for (std::size_t at = 0, end = 0; at < text.size(); at = end + 1) {
    end = text.find('\n', at);
    if (width_of(std::string_view(text).substr(at, end - at)) > width) return {};
  }
  return text;
}

// Drops the spare columns first, and then folds the cells.
std::string brief_text(std::vector<Column> columns, std::size_t width) {
  for (std::size_t dropped = 0;; ++dropped, columns.pop_back()) {
    if (std::string text = text_within(columns, width); !text.empty()) return text;
    if (dropped == kSpareColumns) break;
  }
  PageTable table;
  table.rows.resize(columns.front().values.size());
  for (Column& column : columns) {
    std::replace(column.heading.begin(), column.heading.end(), '\n', ' ');
    table.columns.push_back(column.heading);
    for (std::size_t r = 0; r < table.rows.size(); ++r) table.rows[r].push_back(column.values[r]);
  }
  return fitted_table(table, TableKind::at_edge, width);
}

}  // namespace

std::string plural(std::uint64_t count, const std::string& thing) {
  return readable_count(static_cast<double>(count)) + " " + thing + (count == 1 ? "" : "s");
}

bool has_pairs_and_nodes(const results::Table& lot) {
  const auto state = lot.index_of("state");
  return state && std::any_of(lot.rows.begin(), lot.rows.end(), [&](const auto& row) {
           return results::cell_text(row[*state]) == "first";
         });
}

std::string state_in_words(std::string_view state) {
  for (const auto& [name, meaning] : kMeanings) {
    if (name == state) return std::string(meaning);
  }
  return "";
}

Result<Facts> print_rows_of(const conclusion::MeasuredTable& input,
                            const std::function<void(std::string_view)>& print, TableStyle style) {
  const results::TableLots& lots = input.cells;
  Result<Shape> shape = shape_of(lots);
  if (!shape) return shape.problems();
  shape.value().facts = facts_for(input, shape.value().parameters);
  const auto for_each_lot = [&](const auto& use) {
    return lots([&](const results::Table& lot) -> Result<std::monostate> {
      auto columns = columns_of(lot, shape.value());
      if (!columns) return columns.problems();
      use(std::move(columns).value());
      return std::monostate{};
    });
  };
  Layout layout(style);
  std::vector<std::vector<Column>> kept;
  std::size_t rows = 0;
  auto done = for_each_lot([&](std::vector<Column> columns) {
    layout.fit(columns);
    rows += columns.front().values.size();
    kept.push_back(std::move(columns));
    if (rows > kMostRowsKept) kept.clear();
  });
  if (!done) return done.problems();
  bool headed = false;
  const auto print_lot = [&](const std::vector<Column>& columns) {
    if (!headed) print(layout.heading(columns));
    headed = true;
    for (std::size_t r = 0; r < columns.front().values.size(); ++r) print(layout.row(columns, r));
  };
  for (const std::vector<Column>& columns : kept) print_lot(columns);
  if (rows > kMostRowsKept) done = for_each_lot(print_lot);
  if (!done) return done.problems();
  const std::string notes = notes_on(shape.value());
  if (!notes.empty()) print((style == TableStyle::markdown ? "\n" : "") + notes);
  return shape.value().facts;
}

Result<Facts> print_fitted_rows(const conclusion::MeasuredTable& input,
                                const std::function<void(std::string_view)>& print,
                                std::size_t width) {
  Result<Shape> shape = shape_of(input.cells);
  if (!shape) return shape.problems();
  shape.value().facts = facts_for(input, shape.value().parameters);
  bool is_brief = false, is_first = true;
  // Each batch has its own heading, since that of a long table would scroll away.
  const auto done = input.cells([&](const results::Table& batch) -> Result<std::monostate> {
    auto columns = columns_of(batch, shape.value());
    if (!columns) return columns.problems();
    std::string text = is_brief ? "" : text_within(columns.value(), width);
    is_brief = text.empty();
    if (is_brief) text = brief_text(columns_of(batch, shape.value(), true).value(), width);
    print((std::exchange(is_first, false) ? "" : "\n") + text);
    return std::monostate{};
  });
  if (!done) return done.problems();
  const std::string notes =
      notes_on(shape.value()) +
      (is_brief ? "Only the main columns fit here. To see all, add: | less -S\n" : "");
  if (!notes.empty()) print(layout::lines(notes, width));
  return shape.value().facts;
}

}  // namespace flatline::report
