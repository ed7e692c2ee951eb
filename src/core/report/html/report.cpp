// Reads what a page shows beyond its conclusion.

#include "report/html/report.hpp"

#include <algorithm>
#include <set>

#include "base/evenly.hpp"
#include "conclusion/choice/shortlist.hpp"
#include "conclusion/curves/lines.hpp"
#include "conclusion/other_states.hpp"
#include "report/html/page.hpp"
#include "report/html/page_files.hpp"
#include "report/text/conclusion_json.hpp"
#include "report/text/review_note.hpp"
#include "results/folder_notes.hpp"
#include "results/store.hpp"

namespace flatline::report {
namespace {

constexpr std::size_t kMostLanes = 3;
constexpr std::size_t kMostWholeRows = 5000;  // in memory

Result<results::Table> read_table(const std::string& path) {
  Result<std::string> text = results::read_file(path);
  if (!text) return text.problems();
  Result<results::Table> table = results::read_csv(text.value());
  if (table) return table;
  Problems problems = table.problems();
  for (Problem& problem : problems) {
    if (problem.file.empty()) problem.file = path;
  }
  return problems;
}

// All cells of a small table. Of a large one the featured cells, and others evenly.
std::set<std::int64_t> cells_to_keep(const Report& report) {
  const Grid& grid = report.conclusion.grid;
  std::set<std::int64_t> cells;
  for (const MeasuredSetting& point : report.featured) cells.insert(point.cell);
  const std::size_t most =
      kMostWholeRows * grid.points.size() / std::max<std::size_t>(1, grid.rows);
  for (const std::size_t i : evenly(grid.points.size(), most)) cells.insert(grid.points[i].cell);
  return cells;
}

Result<std::monostate> read_whole_rows(Report& report) {
  Result<Rows> rows = rows_of_cells(report.conclusion, cells_to_keep(report));
  if (!rows) return rows.problems();
  report.rows = std::move(rows).value();
  const Grid& deciding = deciding_grid(report);
  for (const MeasuredSetting& featured : report.featured) {
    const MeasuredSetting& point = deciding.points[featured.index];
    if (const auto at = row_of(report.rows, point))
      report.causes.push_back({point, report.rows.rows[*at].cause_shares()});
  }
  return std::monostate{};
}

// Who waits for most of the monitors notices later and errs more rarely. So does who acts then.
Result<std::monostate> read_later_states(Report& report) {
  const Conclusion& conclusion = report.conclusion;
  const std::vector<std::string>& states = conclusion.grid.table.states;
  if (std::count(states.begin(), states.end(), "first") == 0) return std::monostate{};
  for (const std::string state : {"majority", "acted"}) {
    if (std::count(states.begin(), states.end(), state) == 0) continue;
    if (state == "acted" && conclusion.grid.state == state) continue;
    const Result<Grid> grid = grid_of_state(conclusion, state);
    if (!grid) return grid.problems();
    report.later_states.push_back(curves_chart(
        curves_of(grid.value(), conclusion), "latency_mistakes_" + state + ".svg",
        state == "acted" ? "When the system has reacted" : "When most monitors agree"));
  }
  return std::monostate{};
}

Result<std::monostate> read_details(const std::string& folder, Report& report) {
  const Source& source = report.conclusion.input.source;
  CurveReader curves(report.rows, rows_with_curves(report.rows, report.featured));
  if (source.has_detection) {
    // Row by row, so that the reader counts all lines in their order.
    const auto done = results::read_csv_lots(
        folder + "/detection.csv", 1, [&](const results::Table& lot) { return curves.add(lot); },
        [&](std::string_view line) { return curves.skips(line); });
    if (!done) return done;
  }
  const Result<results::Table> events = read_table(folder + "/timeline.csv");
  if (!events) return events.problems();
  Result<Timeline> timeline =
      read_timeline(events.value(), kMostLanes, report.conclusion.grid.table.labels);
  if (!timeline) return timeline.problems();
  report.distributions = curves.take();
  report.timeline = std::move(timeline).value();
  report.timeline.recorded = source.replayed;
  report.reaction = reaction_chart(events.value());
  return std::monostate{};
}

// The trade-offs around the choice, or the choice under each condition, or else any few.
std::vector<MeasuredSetting> trade_offs_in(const Conclusion& conclusion) {
  constexpr std::size_t kMostFeatured = 8;
  const Grid& grid = conclusion.grid;
  if (grid.points.size() <= kMostFeatured) return {grid.points.begin(), grid.points.end()};
  std::vector<MeasuredSetting> out;
  if (conclusion.by_condition.empty()) out = conclusion.choice.trade_offs;
  for (const std::size_t i : evenly(conclusion.by_condition.size(), kMostFeatured / 2)) {
    const Choice& choice = conclusion.by_condition[i].choice;
    if (!choice.best) continue;
    const auto best =
        std::find_if(choice.trade_offs.begin(), choice.trade_offs.end(),
                     [&](const MeasuredSetting& point) { return point.index == choice.best->index; });
    out.insert(out.end(), best == choice.trade_offs.begin() ? best : best - 1, best + 1);
  }
  if (!out.empty()) return out;
  for (const std::size_t i : evenly(grid.points.size(), kMostFeatured))
    out.push_back(grid.points[i]);
  return out;
}

void name_files(WrittenPage& page) {
  if (!page.charts.empty()) page.main_chart = page.charts.front();
  for (const std::string& path : page.files.paths) {
    if (path.ends_with(std::string("/") + kCurvesChart)) page.main_chart = path;
    if (path.ends_with(kSummaryFile)) page.summary = path;
  }
}

// With every setting that the answer's table names.
std::vector<MeasuredSetting> featured_in(const Conclusion& conclusion) {
  std::vector<MeasuredSetting> out = trade_offs_in(conclusion);
  for (const ShortRow& row : conclusion.alternatives.shortlist) {
    if (row.is_listed() && std::ranges::count(out, row.at.index, &MeasuredSetting::index) == 0)
      out.push_back(conclusion.grid.points[row.at.index]);
  }
  return out;
}

}  // namespace

Result<WrittenPage> write_report(const std::string& folder, const Conclusion& conclusion,
                                 const std::vector<Episode>& episodes,
                                 const std::optional<ShownAlarm>& alarm, const Story& story) {
  Report report{conclusion, episodes, featured_in(conclusion)};
  report.alarm = alarm;
  report.story = story;
  Result<std::vector<Grid>> judged = grids_of_further_limits(conclusion);
  if (!judged) return judged.problems();
  report.judged_states = std::move(judged).value();
  if (const auto done = read_whole_rows(report); !done) return done.problems();
  if (const auto done = read_details(folder, report); !done) return done.problems();
  if (const auto done = read_later_states(report); !done) return done.problems();
  const ReportPage page = page_of(report);
  std::vector<results::OwnFile> files = files_of_page(page.html, page.charts);
  files.insert(files.begin(), {results::kConclusionFile, conclusion_json(conclusion), true});
  files.insert(files.begin(),
               {kSummaryFile, review_note(conclusion, story.simulated, page.main_chart), true});
  if (const MeasuredLines& lines = conclusion.curves.lines; !lines.empty())
    files.insert(files.begin(), {conclusion::kCurvesFile, curves_csv(conclusion.grid, lines), true});
  Result<WrittenPage> written = write_page_files(folder, files);
  if (written) name_files(written.value());
  return written;
}

}  // namespace flatline::report
