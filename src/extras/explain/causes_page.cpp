// Causes as a page of charts and tables.

#include <algorithm>
#include <iterator>

#include "base/text.hpp"
#include "build_info.hpp"
#include "explain/causes_found.hpp"

namespace flatline::study {
namespace {

constexpr std::size_t kMostCharts = 24;  // of ablations; the tables have all rows
constexpr std::size_t kShownCauses = 3;  // in a cell of a table
constexpr const char* kWhyMore =
    "Above 100 %, there are more false alarms without that source. A fault can hide them: an "
    "adaptive detector waits longer after it, and a node that is down or already suspected causes "
    "no new one. A small rise can also be chance.";

bool has_cause(const Causes& causes, const Ablation& run, std::size_t cause) {
  for (std::size_t r = 0; r < run.rows.size(); ++r) {
    if (causes.rows[r].counts && run.rows[r].by[cause] > 0) return true;
  }
  return false;
}

// All charts show the same causes, so that each has the same colour everywhere.
std::vector<std::size_t> causes_in_charts(const Causes& causes) {
  std::vector<std::size_t> out;
  for (std::size_t c = 0; c < causes.names.size(); ++c) {
    if (has_cause(causes, causes.baseline, c) ||
        std::any_of(causes.ablations.begin(), causes.ablations.end(),
                    [&](const Ablation& ablation) { return has_cause(causes, ablation, c); }))
      out.push_back(c);
  }
  return out;
}

std::string readable_cause(std::string name) {
  std::replace(name.begin(), name.end(), '_', ' ');
  return name;
}

// A part per cause, as a share of `all`.
report::Bar bar_of(const Mistakes& mistakes, std::int64_t all,
                   const std::vector<std::size_t>& shown) {
  report::Bar bar;
  for (const std::size_t c : shown) {
    bar.parts.push_back(all == 0 ? 0
                                 : static_cast<double>(mistakes.by[c]) / static_cast<double>(all));
    bar.tips.push_back(std::to_string(mistakes.by[c]) + ", " + share_text(mistakes.by[c], all));
  }
  return bar;
}

// With the legend, but no bars yet.
report::BarChart chart_of_causes(const Causes& causes, const std::vector<std::size_t>& shown) {
  report::BarChart chart;
  for (const std::size_t c : shown) chart.series.push_back(readable_cause(causes.names[c]));
  return chart;
}

std::string counted(std::int64_t n, const std::string& what) {
  return std::to_string(n) + " " + what + (n == 1 ? "" : "s");
}

report::BarChart tally_chart(const Causes& causes, const std::vector<std::size_t>& shown) {
  report::BarChart chart = chart_of_causes(causes, shown);
  chart.file = "tally.svg";
  chart.heading = "False alarms by cause";
  chart.caption =
      "The causes of each detector's false alarms, found from what really happened: each false "
      "alarm is counted once, as a combination if several causes contributed to it.";
  chart.axis = "share of the detector's false alarms";
  for (std::size_t r = 0; r < causes.rows.size(); ++r) {
    if (!causes.rows[r].counts) continue;
    const Mistakes& mistakes = causes.baseline.rows[r];
    report::Bar bar = bar_of(mistakes, mistakes.all, shown);
    bar.name = causes.rows[r].name;
    bar.note = counted(mistakes.all, "false alarm");
    chart.bars.push_back(std::move(bar));
  }
  return chart;
}

report::BarChart ablation_chart(const Causes& causes, std::size_t row,
                                const std::vector<std::size_t>& shown) {
  const std::int64_t all = causes.baseline.rows[row].all;
  report::BarChart chart = chart_of_causes(causes, shown);
  chart.file = "ablation_" + std::to_string(row) + ".svg";
  chart.heading = "Without each source: " + causes.rows[row].name;
  chart.caption = "What remains of " + counted(all, "false alarm") +
                  " when one source is switched off, by cause. The shorter the bar, the "
                  "more false alarms depend on that source.";
  chart.axis = "share of the false alarms as it is";
  for (const Ablation* ablation : ranking(causes, row)) {
    report::Bar bar = bar_of(ablation->rows[row], all, shown);
    bar.name = ablation->without;
    bar.note = std::to_string(ablation->rows[row].all) + " remain, " +
               share_text(ablation->rows[row].all, all);
    chart.bars.push_back(std::move(bar));
  }
  return chart;
}

report::PageTable ablation_table(const Causes& causes, std::size_t row) {
  const std::int64_t all = causes.baseline.rows[row].all;
  report::PageTable table;
  table.heading = "What remains of " + counted(all, "false alarm") + ": " + causes.rows[row].name;
  table.columns = {"without", "remain", "of all", "causes of what remains"};
  for (const Ablation* ablation : ranking(causes, row)) {
    const Mistakes& left = ablation->rows[row];
    table.rows.push_back({ablation->without, std::to_string(left.all), share_text(left.all, all),
                          causes_text(causes, left, kShownCauses)});
    if (left.all > all) table.note = kWhyMore;
  }
  return table;
}

// Of the scenario as it is; causes that no row has are left out.
report::PageTable tally_table(const Causes& causes) {
  report::PageTable table;
  table.heading = "False alarms by cause";
  table.columns = {"detector", "false alarms"};
  std::vector<std::size_t> shown;
  for (std::size_t c = 0; c < causes.names.size(); ++c) {
    if (!has_cause(causes, causes.baseline, c)) continue;
    shown.push_back(c);
    table.columns.push_back(causes.names[c]);
  }
  for (std::size_t r = 0; r < causes.rows.size(); ++r) {
    if (!causes.rows[r].counts) continue;
    const Mistakes& mistakes = causes.baseline.rows[r];
    std::vector<std::string> line{causes.rows[r].name, std::to_string(mistakes.all)};
    for (const std::size_t c : shown) {
      const std::int64_t n = mistakes.by[c];
      line.push_back(n == 0 ? "-" : std::to_string(n) + " (" + share_text(n, mistakes.all) + ")");
    }
    table.rows.push_back(std::move(line));
  }
  return table;
}

// Names the states that are shown, if others are left out.
std::string states_note(const Causes& causes) {
  if (std::ranges::all_of(causes.rows, &CauseRow::counts)) return "";
  const auto is_first = [](const CauseRow& row) { return row.counts && row.state == "first"; };
  return std::string("Each detector is shown in the state that counts") +
         (std::ranges::any_of(causes.rows, is_first)
              ? " (first: at least one monitor takes the node for dead)"
              : "") +
         ". --format csv has all states.";
}

// What remains without each source, for each row that has false alarms.
void add_ablations(const Causes& causes, const std::vector<std::size_t>& shown,
                   report::ChartPage& page) {
  if (causes.ablations.empty()) return;
  std::size_t rows = 0;
  for (std::size_t r = 0; r < causes.rows.size(); ++r) {
    if (!causes.rows[r].counts || causes.baseline.rows[r].all == 0) continue;
    page.tables.push_back(ablation_table(causes, r));
    if (++rows <= kMostCharts) page.bars.push_back(ablation_chart(causes, r, shown));
  }
  std::string& note = page.tables.back().note;
  if (rows > 0) note += (note.empty() ? "" : " ") + switches_text(causes);
  if (rows > kMostCharts) {
    page.notes.push_back("The charts show the first " + std::to_string(kMostCharts) +
                         " detectors with false alarms; the tables show all.");
  }
}

}  // namespace

report::ChartPage page_of(const Causes& causes, const scenario::Scenario& scenario) {
  report::ChartPage page;
  page.kind = "flatline explain causes";
  page.title = scenario.name;
  page.version = FLATLINE_VERSION;
  page.facts = {counted(std::ranges::count_if(causes.rows, &CauseRow::counts), "detector"),
                format_duration(scenario.duration) + " simulated",
                counted(scenario.replications, "replication"),
                "seed " + std::to_string(scenario.seed),
                counted(std::ssize(causes.ablations) + 1, "run")};
  const auto main_row = std::ranges::find_if(causes.rows, &CauseRow::counts) - causes.rows.begin();
  page.summary = conclusions(causes, static_cast<std::size_t>(main_row));
  if (!scenario.why.empty()) page.notes.push_back("The scenario asks: " + scenario.why);
  const std::vector<std::size_t> shown = causes_in_charts(causes);
  page.tables.push_back(tally_table(causes));
  page.tables.back().note = states_note(causes);
  const bool any_mistakes = std::any_of(causes.baseline.rows.begin(), causes.baseline.rows.end(),
                                        [](const Mistakes& mistakes) { return mistakes.all > 0; });
  if (any_mistakes) page.bars.push_back(tally_chart(causes, shown));
  add_ablations(causes, shown, page);
  page.code_heading = "The scenario";
  page.code = scenario::resolved_json(scenario);
  return page;
}

}  // namespace flatline::study
