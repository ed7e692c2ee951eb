#include "report/html/page.hpp"

#include <algorithm>
#include <map>
#include <set>
#include <utility>

#include "base/words.hpp"
#include "conclusion/choice/contenders.hpp"
#include "conclusion/choice/shortlist.hpp"
#include "report/charts/grid_panels.hpp"
#include "report/charts/grid_tables.hpp"
#include "report/charts/lost_time_chart.hpp"
#include "report/drawing/line_chart.hpp"
#include "report/html/page_curves.hpp"
#include "report/html/page_parts.hpp"
#include "report/story/story_page.hpp"
#include "report/text/alarm_words.hpp"
#include "report/text/conclusion_words.hpp"
#include "report/text/review_note.hpp"

namespace flatline::report {
namespace {

constexpr std::size_t kListedSettings = 24;

std::string paragraph_of(const std::string& text, const std::string& css) {
  return text.empty() ? "" : "<p class=\"" + css + "\">" + prose_html(text) + "</p>\n";
}

// Opens the header.
std::string report_title(const Report& report, const ConclusionWords& words,
                         const std::string& name, const std::string& headline) {
  std::string facts;
  for (const std::string& fact : words.facts) facts += " &middot; " + prose_html(fact);
  std::string faults;
  for (const std::string& fault : report.conclusion.input.source.faults)
    faults += (faults.empty() ? " &middot; " : ", ") + prose_html(fault);
  return "<header class=\"report\"><p class=\"facts\"><span class=\"kind\">" + escaped(name) +
         "</span>" + facts + (report.story.simulated.empty() ? faults : "") + "</p>\n" +
         element("h1", headline);
}

// The answer and its room, what was simulated, and a warning if the results need one.
std::string brief_html(const Source& source, const ConclusionWords& words,
                       const std::string& simulated) {
  std::string out = paragraph_of(words.answer.text(), "lead") +
                    paragraph_of(words.room.text(), "next") +
                    paragraph_of(words.figures.text(), "next") + simulated;
  std::string warning;
  if (!source.complete)
    warning = "These results are incomplete: the run has not finished, and rows are missing. ";
  if (source.earlier)
    warning += "These are the numbers of an earlier flatline; a newer one gives others.";
  if (!warning.empty()) out += "<p class=\"warning\" role=\"note\">" + escaped(warning) + "</p>\n";
  return out;
}

std::string caveats_html(const ConclusionWords& words) {
  std::string out;
  for (const std::string& sentence : words.details.all) out += paragraph_of(sentence, "grounds");
  return out.empty() ? "" : "<section id=\"caveats\">" + out + "</section>\n";
}

// The first screen. A wide one has the text beside the main chart. A run tells its story first.
std::string opening_html(const Report& report, const ConclusionWords& words,
                         const std::string& name, const std::string& story,
                         const std::string& chart) {
  const std::string simulated = simulated_html(report.story);
  const std::string answer =
      std::string("<div class=\"box\">") + (chart.empty() ? "<div>" : "<div class=\"opening\">") + "<div>" +
      brief_html(report.conclusion.input.source, words, story.empty() ? simulated : "") +
      "</div>\n" + chart + "<div>" + paragraph_of(words.cautions.text(), "next") +
      paragraph_of(words.step, "next") + "</div></div></div>\n";
  if (story.empty())
    return report_title(report, words, name, words.headline) + "</header>\n" + answer;
  return report_title(report, words, name, report.story.title) + simulated + "</header>\n" + story +
         section_opening("verdict", words.headline) + answer + "</section>\n";
}

// A false alarm of the run takes the place of the partition, which moves to the details. The
// story's close-up of a fault replaces the one that was simulated for the page, and any other such
// moves to the details.
std::pair<std::vector<Chart>, std::vector<Chart>> beat_charts(const Report& report,
                                                              const std::vector<Chart>& told) {
  std::vector<Chart> episodes, aside;
  const auto alarm =
      report.alarm ? alarm_chart(*report.alarm, "alarm.svg", kHalfWidth) : std::nullopt;
  if (alarm) episodes.push_back(*alarm);
  for (const Episode& episode : report.episodes) {
    Chart chart = episode_chart(episode, report.conclusion.grid.facts);
    if (std::ranges::none_of(told, [&](const Chart& one) { return one.file == chart.file; }))
      (!told.empty() || (alarm && episode.kind == Episode::Kind::partition) ? aside : episodes)
          .push_back(std::move(chart));
  }
  return {episodes, aside};
}

std::vector<Chart> in_palette(Palette palette, std::vector<Chart> charts) {
  for (Chart& chart : charts) {
    if (chart.svg) chart.svg->set_palette(palette);
    if (chart.phone) chart.phone->set_palette(palette);
  }
  return charts;
}

std::string short_table_html(PageTable table, const Grid& grid) {
  if (table.rows.empty()) return "";
  table.heading =
      grid.conditions.size() > 1 ? capitalised(under(grid, "each").substr(1)) : "The shortlist";
  for (std::string& column : table.columns) std::replace(column.begin(), column.end(), '\n', ' ');
  return table_html(table, "short");
}

// In print, the opening and its table become the note of summary.md, on a sheet of their own.
std::string first_sheet(const Conclusion& conclusion, const std::string& opening) {
  const std::string commands = commands_of(conclusion);
  return "<div class=\"sheet\">" + opening + "<div class=\"printed\">" +
         paragraph_of(current_sentence(conclusion), "next") +
         (commands.empty() ? "" : code_html({"", "To repeat this:", commands}, "repeat")) +
         "</div></div>\n";
}

std::string source_html(const Conclusion& conclusion) {
  const Source& source = conclusion.input.source;
  PageTable facts;
  facts.lead = {std::string("The same flatline version, ") +
                (source.replayed
                     ? "trace and settings give the same rows; "
                     : "scenario and seed give the same rows, whatever the number of threads; ") +
                "the digest tells."};
  facts.columns = {"", ""};
  for (const auto& [name, value] : source.facts) facts.rows.push_back({name, value});
  std::string out = table_html(facts, "facts");
  if (const std::string commands = commands_of(conclusion); !commands.empty())
    out += code_html({"", "", commands, false}, "command");
  std::string sums;
  if (!source.scenario_sha256.empty()) sums += source.scenario_sha256 + "  scenario.json\n";
  if (!source.digest.empty()) sums += source.digest + "  cells.csv\n";
  if (!sums.empty())
    out += code_html(
        {"", "Checksums of the files beside this one, as sha256sum --check reads them:", sums,
         false},
        "sums");
  return out;
}

// "suspected", or "suspected for push, and first for gossip and swim".
std::string states_shown(const Report& report) {
  const Grid& grid = report.conclusion.grid;
  std::map<std::string, std::set<std::string>> labels;
  for (const MeasuredSetting& point : grid.points) {
    if (const auto at = row_of(report.rows, point))
      labels[report.rows.rows[*at].state].insert(detector_title(grid.detectors[point.detector]));
  }
  if (labels.size() < 2) return labels.empty() ? grid.state : labels.begin()->first;
  std::vector<std::string> parts;
  parts.reserve(labels.size());
  for (const auto& [state, names] : labels)
    parts.push_back(state + " for " + joined({names.begin(), names.end()}, " and "));
  return joined(parts, ", and ");
}

std::string files_html(const Report& report, const std::string& file) {
  const Grid& grid = report.conclusion.grid;
  const Facts& facts = grid.facts;
  std::string out = element(
      "p",
      "To share the result, this page is enough. " + file +
          " has its figures, in the rows whose state is " + states_shown(report) +
          ". Begin with the columns detection_time_p99_s and " +
          (grid.has_worst_groups ? "worst_group_" : "") + "false_alarms_per_node_month. " +
          (facts.is_run ? ""
                        : "For a sweep, curves.csv has only those, for each point of the lines. ") +
          "flatline figure draws curves for print.");
  if (file == "cells.csv") return out;
  return out + "<p>The run was too short to count rare " + facts.alarm() +
         "s, so this page shows estimates. Their rows are in <a href=\"" + file + "\" download>" +
         file + "</a>, and cells.csv has the counts.</p>\n";
}

std::string question_html(const Source& source) {
  if (source.why.empty() && source.expect.empty()) return "";
  return section_opening("asked", "What the scenario asks") +
         (source.why.empty() ? "" : element("p", source.why)) +
         (source.expect.empty() ? "" : element("p", "Expected: " + source.expect)) + "</section>\n";
}

std::string folded(const std::string& name, const std::string& html) {
  return html.empty()
             ? ""
             : "<details class=\"more\">" + element("summary", name) + html + "</details>\n";
}

bool has_several_causes(const std::vector<CausesOf>& settings) {
  constexpr double kSeen = 0.02;
  std::set<std::size_t> causes;
  for (const CausesOf& setting : settings) {
    for (std::size_t c = 0; c < setting.shares.size(); ++c) {
      if (setting.shares[c] > kSeen) causes.insert(c);
    }
  }
  return causes.size() > 1;
}

// How many rows have one.
std::size_t distributions_in(const Rows& rows) {
  return static_cast<std::size_t>(
      std::count_if(rows.rows.begin(), rows.rows.end(),
                    [](const Row& row) { return row.of(Measure::detection_mean).has_mean(); }));
}

std::vector<Chart> further_charts(const Report& report) {
  const Grid& grid = report.conclusion.grid;
  std::vector<Chart> charts = report.later_states;
  charts.push_back(distribution_chart(report.distributions,
                                      std::max(distributions_in(report.rows), grid.points.size())));
  charts.back() = in_palette(Palette::others, {charts.back()}).front();
  if (!report.conclusion.input.source.has_detection) {
    charts.back().caption =
        "The chart of detection times needs detection.csv, which --no-detection-csv left out. To "
        "get it, run the scenario again without that option and without --shard.";
  }
  for (LineChart chart :
       detector_charts(report.rows, trade_off(report.rows, grid.state, Measure::detection_mean))) {
    if (report.rows.rows.size() < grid.rows)
      chart.caption += " Of this large table an even sample is used.";
    charts.push_back(in_palette(Palette::detectors, {draw_line_chart(chart)}).front());
  }
  return charts;
}

// timeline.csv has the first setting of each detector, and names only its label.
std::vector<std::string> timeline_names(const Report& report) {
  const Grid& grid = report.conclusion.grid;
  std::vector<std::string> names = report.timeline.labels;
  if (grid.points.size() <= names.size() || !report.conclusion.input.source.complete) return names;
  for (std::string& name : names) {
    const auto first = std::find_if(
        grid.points.begin(), grid.points.end(),
        [&](const MeasuredSetting& point) { return grid.detectors[point.detector].label == name; });
    if (first == grid.points.end()) continue;
    const std::string& condition = grid.conditions[first->condition];
    name = setting_name(grid, *first) + (condition.empty() ? "" : ", with " + condition);
  }
  return names;
}

}  // namespace

ReportPage page_of(const Report& report) {
  const Conclusion& conclusion = report.conclusion;
  const Grid& grid = conclusion.grid;
  const Source& source = conclusion.input.source;
  const ConclusionWords words = words_of(conclusion);
  const Curves curves = curves_of(grid, conclusion);
  const GridTables settings = setting_tables(curves, conclusion);
  ChartPage frame;
  frame.kind = "flatline report";
  frame.title = source.name.empty() ? "Unnamed scenario" : source.name;
  frame.version = source.version;

  ReportPage page;
  const auto shown = [&](const std::vector<Chart>& charts) {
    page.charts.insert(page.charts.end(), charts.begin(), charts.end());
    return figures_html(charts);
  };
  const Facts& facts = grid.facts;
  CurveSections sections = curve_sections(report, curves, words.headline, page.charts);
  if (const std::optional<LineChart> lost = lost_time_chart(conclusion)) {
    const std::string first = shown(in_palette(Palette::others, {draw_line_chart(*lost)}));
    sections.others.insert(0, std::exchange(sections.main, first));
    sections.main_file = lost->file;
  }
  std::vector<Chart> told;
  std::string story = story_html(report.story, told);
  const bool leads_with_story = report.story.is_of_run && report.story.run;
  std::string body = opening_html(report, words, frame.title,
                                  leads_with_story ? std::exchange(story, "") : "", sections.main);
  body += short_table_html(short_table(conclusion, settings.tables.empty() ? kListedSettings : 0),
                           conclusion.grid);
  if (!leads_with_story) body = first_sheet(conclusion, body);
  page.main_chart = sections.main_file;
  body += sections.others;
  const std::string margins =
      conclusion.margins.of_faults.empty() ? "" : shown(in_palette(Palette::others, {margins_chart(conclusion)}));
  const std::string heading =
      settings.has_all ? "Every setting, and what its messages cost" : "The settings, and what their messages cost";
  body += tables_html(grid, settings, "heat_map", heading);
  if (!settings.tables.empty())
    page.charts.push_back({"heat_map.svg", heading, "", grid_tables_svg(settings, heading)});
  const std::string causes = shown(in_palette(Palette::others, {causes_chart(deciding_grid(report), report.causes)}));
  body += story;
  page.charts.insert(page.charts.end(), told.begin(), told.end());
  auto [episodes, aside] = beat_charts(report, told);
  aside.push_back(
      timeline_chart(report.timeline, grid.table.labels, facts, timeline_names(report)));
  std::string beats = shown(episodes);
  beats += shown(aside);
  if (report.reaction) beats += shown(in_palette(Palette::others, {draw_line_chart(*report.reaction)}));
  const std::string further = shown(further_charts(report));
  body += question_html(source) + section_opening("details", "Details") +
          files_html(report, source.rows_file) + folded("What this rests on", caveats_html(words)) +
          folded("Margins", margins) +
          folded("Causes", has_several_causes(report.causes) ? causes : "") +
          folded("Single heartbeats", beats) + folded("More charts", further) +
          folded("Notes on the figures", notes_html(frame, page.charts)) +
          folded("All rows", table_html(table_of(report), "rows")) +
          folded("How to reproduce this", source_html(conclusion)) +
          folded(source.replayed ? "The settings, as a scenario" : "The scenario, as run",
                 "<pre tabindex=\"0\"><code>" + escaped(source.scenario) + "</code></pre>\n") +
          "</section>\n";
  page.html = whole_page(frame, body);
  return page;
}

}  // namespace flatline::report
