// Writes the HTML and the charts that show what happened in one run.
#include "report/story/story_page.hpp"

#include "report/html/page_files.hpp"
#include "report/html/page_parts.hpp"

namespace flatline::report {
namespace {

Chart pair_chart(const PairCloseUp& pair) {
  Timeline timeline;
  timeline.window_from = pair.from;
  timeline.window_to = pair.to;
  Lane& lane = timeline.lanes.emplace_back(
      Lane{pair.node, pair.monitor, pair.sends, pair.losses, pair.arrivals, {}, {}});
  for (const auto& [fault, node] : pair.faults)
    lane.truth.push_back({fault.from, fault.to, fault.what, node});
  BeatWords words{pair.axis, {}, {}};
  for (const PairCloseUp::Detector& detector : pair.detectors) {
    timeline.labels.push_back(detector.name);
    words.rows.push_back(detector.name + ": " + detector.outcome);
    words.gauges.push_back(detector.gauge);
    for (const auto& [one, is_right] : detector.suspicions)
      lane.suspicions.push_back(
          {one.from, one.to, one.what, detector.name, is_right ? "right" : "wrong"});
  }
  words.series = timeline.labels;
  Chart chart{pair.file, pair.heading, pair.caption, {}};
  chart.svg = draw_beats(timeline, words, chart, kHalfWidth);
  chart.phone = draw_beats(timeline, words, chart, kPhoneWidth);
  return chart;
}

std::string chapters_html(const Story& story) {
  std::string out = section_opening("story", "Fault by fault") +
                    "<div class=\"wide story\" tabindex=\"0\" role=\"region\" "
                    "aria-labelledby=\"story-name\"><table>\n<thead><tr><td></td>";
  for (const std::string& name : story.settings)
    out += "<th scope=\"col\">" + prose_html(name) + "</th>";
  out += "</tr></thead>\n";
  for (const Chapter& chapter : story.chapters) {
    out += "<tbody><tr class=\"marked\"><th scope=\"rowgroup\" colspan=\"" +
           std::to_string(story.settings.size() + 1) + "\">" +
           prose_html((chapter.time.empty() ? "" : "At " + chapter.time + ": ") + chapter.heading) +
           "</th></tr>\n";
    for (const Chapter::Row& row : chapter.rows) {
      out += std::string(row.is_detail ? "<tr class=\"detail\">" : "<tr>") + "<th scope=\"row\">" +
             prose_html(row.name) + "</th>";
      for (const std::string& cell : row.cells) out += "<td>" + prose_html(cell) + "</td>";
      out += "</tr>\n";
    }
    out += "</tbody>\n";
  }
  return out + "</table></div>\n";
}

}  // namespace

std::vector<Chart> close_up_charts(const Story& story) {
  std::vector<Chart> charts;
  for (const PairCloseUp& pair : story.pairs) charts.push_back(pair_chart(pair));
  for (const LaneChart& team : story.teams) charts.push_back(lane_chart(team));
  return charts;
}

std::string simulated_html(const Story& story) {
  std::string text;
  for (const std::string& line : story.simulated) text += (text.empty() ? "" : " ") + line;
  return text.empty() ? "" : "<p class=\"next setup\">" + prose_html(text) + "</p>\n";
}

std::string story_html(const Story& story, std::vector<Chart>& charts) {
  std::string notes;
  for (const std::string& note : story.notes) notes += (notes.empty() ? "" : " ") + note;
  if (!story.command.empty()) return closing_html({notes + "  " + story.command});
  if (!story.run) return "";
  charts.push_back(lane_chart(*story.run));
  const std::string run = figure_html(charts.back());
  const std::vector<Chart> close_ups = close_up_charts(story);
  charts.insert(charts.end(), close_ups.begin(), close_ups.end());
  return run + chapters_html(story) +
         (notes.empty() ? "" : "<p class=\"grounds\">" + prose_html(notes) + "</p>\n") +
         "</section>\n" + figures_html(close_ups) +
         (story.suspicions.rows.empty() ? "" : table_html(story.suspicions, "suspicions"));
}

std::vector<results::OwnFile> story_files(const Story& story, const std::string& version) {
  ChartPage frame;
  frame.kind = "flatline timeline";
  frame.title = story.title;
  frame.version = version;
  std::vector<Chart> charts;
  const std::string body = "<header><p class=\"kind\">" + frame.kind + "</p>\n" +
                           element("h1", story.title) + simulated_html(story) + "</header>\n" +
                           story_html(story, charts);
  return files_of_page(whole_page(frame, body), charts);
}

}  // namespace flatline::report
