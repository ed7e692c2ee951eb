#include <algorithm>
#include <functional>
#include <map>
#include <set>

#include "base/evenly.hpp"
#include "conclusion/choice/choosing.hpp"
#include "report/html/page.hpp"
#include "report/text/alarm_words.hpp"
#include "report/text/grid_words.hpp"
#include "results/rows.hpp"

namespace flatline::report {
namespace {

constexpr std::size_t kMostShownRows = 80;

// A column of the table of rows. What no row has is left out, and so is what all have alike.
struct RowColumn {
  std::string heading;
  std::function<std::string(const Row&, std::size_t)> text;
  bool is_optional = true;
};

// It stands in the row of the setting's rate, although another state may be the one that fails.
std::string verdict_of_row(const Conclusion& c, const MeasuredSetting& point) {
  const std::size_t limit = point.judged.target;
  const conclusion::Figure& judged = !point.by_limit.empty()         ? point.by_limit[limit]
                                     : c.asked.limits[limit].is_rate() ? point.rate : point.time;
  const bool is_elsewhere = !is_met(point) && judged.scope && judged.state() != point.rate.state();
  return std::string(verdict_name(point.judged.verdict)) + (is_elsewhere ? " in " + judged.state() : "");
}

std::vector<RowColumn> columns_of(const Report& report,
                                  const std::map<std::size_t, const MeasuredSetting*>& points) {
  const auto time = [](Measure m) {
    return [m](const Row& row, std::size_t) { return readable_time(row.of(m).mean); };
  };
  const auto count = [](Measure m) {
    return [m](const Row& row, std::size_t) { return readable_count(row.of(m).mean); };
  };
  const Rows& rows = report.rows;
  const Grid& grid = report.conclusion.grid;
  const bool has_pairs = std::count(rows.states.begin(), rows.states.end(), "first") > 0;
  // A disconnect has no length.
  const bool has_length = !report.conclusion.grid.facts.disconnects();
  return {
      {"detector", [&](const Row& row, std::size_t) { return name_of(rows, row); }, false},
      {"setting", [&](const Row& row, std::size_t) { return setting_text(rows, row); }, true},
      {"targets",
       [&](const Row&, std::size_t i) {
         const auto point = points.find(i);
         const bool is_judged = point != points.end() && !report.conclusion.asked.limits.empty();
         if (!is_judged) return std::string();
         return verdict_of_row(report.conclusion, *point->second);
       },
       true},
      {"state",
       [&](const Row& row, std::size_t) { return rows.states.size() > 1 ? row.state : ""; }, true},
      {"mean detection time",
       [](const Row& row, std::size_t) { return readable_time(row.of(Measure::detection_mean)); },
       false},
      {"p99", time(Measure::detection_p99), false},
      {has_pairs ? alarm_word(grid) + "s a month" : alarm_word(grid) + "s per node per month",
       [](const Row& row, std::size_t) { return rate_text(row, row.monthly()); }, false},
      {"in the worst group",
       [](const Row& row, std::size_t) {
         return row.worst_group.empty() ? "" : readable_number(*row.worst) + " " + row.worst_group;
       },
       true},
      {"counted for",
       [=](const Row& row, std::size_t) {
         return has_pairs ? (row.state == "suspected" || row.state == "dead" ? "a pair" : "a node")
                          : "";
       },
       true},
      {"tripped by", [](const Row& row, std::size_t) { return row.tripped_by; }, true},
      {"seen", count(Measure::mistakes), false},
      {"seen in one-offs",
       [](const Row& row, std::size_t) {
         return readable_count(row.recurring ? row.recurring->one_off_mistakes : 0);
       },
       true},
      {"causes", [&](const Row&, std::size_t i) { return causes_in_words(rows, i); }, true},
      {"one lasts",
       [=](const Row& row, std::size_t) {
         return has_length ? readable_time(row.of(Measure::mistake_duration)) : "";
       },
       true},
      {"share of time right",
       [=](const Row& row, std::size_t) {
         return has_length ? readable_share(row.of(Measure::query_accuracy).mean) : "";
       },
       true},
      {"median", time(Measure::detection_p50), true},
      {"longest", time(Measure::detection_max), true},
      {"crashes missed", count(Measure::missed), true},
      {"not found at the end", count(Measure::censored), true},
      {"gray failures missed", count(Measure::gray_missed), true},
      {"messages/s",
       [](const Row& row, std::size_t) { return plain_number(row.of(Measure::messages).mean); },
       true}};
}

// The rows of the featured settings and of others, evenly, in the order of the file.
std::vector<std::size_t> shown_rows(const Report& report) {
  const std::vector<Row>& rows = report.rows.rows;
  std::set<std::int64_t> cells;
  for (const MeasuredSetting& point : report.featured) cells.insert(point.cell);
  const std::size_t states = std::max<std::size_t>(1, report.rows.states.size());
  const std::size_t most = rows.size() <= kMostShownRows
                               ? rows.size()
                               : std::max(kMostShownRows / states, cells.size()) - cells.size();
  for (const std::size_t i : evenly(rows.size(), most)) cells.insert(rows[i].cell);
  std::vector<std::size_t> out;
  for (std::size_t i = 0; i < rows.size(); ++i) {
    if (cells.contains(rows[i].cell)) out.push_back(i);
  }
  return out;
}

std::string note_of(const Report& report, std::size_t shown) {
  const std::vector<Row>& rows = report.rows.rows;
  const auto any = [&](auto holds) { return std::any_of(rows.begin(), rows.end(), holds); };
  const Grid& grid = report.conclusion.grid;
  std::string out = "Brackets hold 95 % intervals.";
  out += grid.facts.disconnects()
             ? " A disconnect closes the connection of a node that was up."
             : " A false alarm is a suspicion of a node that was up.";
  if (report.conclusion.grid.is_estimated)
    out += " Rates and causes are estimated; \"seen\" counts the " + alarm_word(grid) +
           "s of the ordinary run.";
  if (report.conclusion.grid.is_estimated &&
      any([](const Row& row) { return !row.counted_because.empty(); }))
    out +=
        " Some rates are only counted; the column \"estimated\" of " +
        report.conclusion.input.source.rows_file + " says which, and why.";
  if (any([](const Row& row) { return row.assumed; }))
    out += " \"assumed\": the record behind this scenario is too short to know so rare a rate.";
  if (const std::size_t all = report.conclusion.grid.rows; shown < all) {
    out += " Shown: " + readable_count(static_cast<double>(shown)) + " of " +
           readable_count(static_cast<double>(all)) +
           " rows, the best ones among them; " + report.conclusion.input.source.rows_file + " has all.";
  }
  return out;
}

}  // namespace

std::optional<std::size_t> row_of(const Rows& rows, const MeasuredSetting& point) {
  // Cells rise in the table.
  const auto first = std::partition_point(rows.rows.begin(), rows.rows.end(),
                                          [&](const Row& row) { return row.cell < point.cell; });
  const std::size_t at = static_cast<std::size_t>(first - rows.rows.begin()) + point.row;
  if (at >= rows.rows.size() || rows.rows[at].cell != point.cell) return std::nullopt;
  return at;
}

PageTable table_of(const Report& report) {
  const Conclusion& conclusion = report.conclusion;
  std::map<std::size_t, const MeasuredSetting*> points;
  for (const MeasuredSetting& point : conclusion.grid.points) {
    if (const auto row = row_of(report.rows, point)) points.emplace(*row, &point);
  }
  const std::vector<std::size_t> shown = shown_rows(report);
  PageTable table;
  table.note = note_of(report, shown.size());
  table.rows.resize(shown.size());
  for (const RowColumn& column : columns_of(report, points)) {
    std::vector<std::string> cells;
    for (const std::size_t i : shown) cells.push_back(column.text(report.rows.rows[i], i));
    const bool says_something = std::any_of(cells.begin(), cells.end(), [](const auto& cell) {
      return !cell.empty() && cell != "-" && cell != "0";
    });
    if (column.is_optional && !says_something) continue;
    table.columns.push_back(column.heading);
    for (std::size_t r = 0; r < cells.size(); ++r) table.rows[r].push_back(std::move(cells[r]));
  }
  for (std::size_t r = 0; r < shown.size(); ++r) {
    const auto point = points.find(shown[r]);
    if (point != points.end() && conclusion.choice.best && !answers_between(conclusion) &&
        is_same_setting(conclusion.grid, *point->second, *conclusion.choice.best))
      table.marked.push_back(r);
  }
  return table;
}

}  // namespace flatline::report
