#include "report/html/page_of_charts.hpp"

#include <algorithm>
#include <functional>

#include "flatline/base/check.hpp"
#include "report/drawing/bar_chart.hpp"
#include "report/drawing/line_chart.hpp"
#include "report/drawing/waterfall.hpp"
#include "report/html/page.hpp"
#include "report/html/page_files.hpp"
#include "report/html/page_parts.hpp"
#include "report/html/slider.hpp"

namespace flatline::report {
namespace {

// What belongs to the first sentence; the others have their places further down. Without any, all.
std::string lead(const std::vector<std::string>& summary, std::size_t heading) {
  const auto is_detail = [](const std::string& sentence) { return sentence.starts_with("  "); };
  const auto last_detail = std::find_if(summary.rbegin(), summary.rend(), is_detail);
  // What follows the details of the heading has a place of its own on the page.
  const auto end = static_cast<std::size_t>(summary.rend() - last_detail);
  // The last details are the figures of the answer, which stands out even if it is not the heading.
  const auto answer = summary.rend() - std::find_if_not(last_detail, summary.rend(), is_detail);
  std::string out;
  for (std::size_t i = 0; i < (end > heading ? end : summary.size()); ++i) {
    const std::string css = i + 1 == static_cast<std::size_t>(answer) ? "lead answer" : "lead";
    if (i != heading) out += "<p class=\"" + css + "\">" + prose_html(summary[i]) + "</p>\n";
  }
  return out;
}

// The page of an answer puts all that the terminal shows on its first screen.
bool is_answer(const ChartPage& page) {
  const auto is_choice = [](const PageTable& table) { return !table.group.empty(); };
  return page.leads_with_answer && page.headline < page.summary.size() &&
         (page.is_record || !page.closing.empty() ||
          std::any_of(page.tables.begin(), page.tables.end(), is_choice));
}

std::string facts_html(const ChartPage& page) {
  std::string facts;
  for (const std::string& fact : page.facts)
    facts += (facts.empty() ? "" : " &middot; ") + prose_html(fact);
  return facts.empty() ? "" : "<p class=\"facts\">" + facts + "</p>\n";
}

// The heading of an answer is one sentence, unless that is only a word or two.
std::string answer_lead(const ChartPage& page) {
  constexpr std::size_t kShortestHeading = 16;
  std::vector<std::string> summary = page.summary;
  std::string& first = summary[page.headline];
  std::size_t end = first.find(". ", kShortestHeading);
  while (end != std::string::npos && !(first[end + 2] >= 'A' && first[end + 2] <= 'Z'))
    end = first.find(". ", end + 1);
  std::string out = element("h1", first.substr(0, end == std::string::npos ? end : end + 1));
  first.erase(0, end == std::string::npos ? end : end + 2);
  for (const std::string& sentence : summary) {
    if (!sentence.empty()) out += "<p class=\"lead\">" + prose_html(sentence) + "</p>\n";
  }
  return out;
}

std::string header(const ChartPage& page) {
  const bool leads = page.leads_with_answer && page.headline < page.summary.size();
  const std::string kind =
      escaped(page.kind) + (leads && !page.title.empty() ? " &middot; " + escaped(page.title) : "");
  std::string out = "<header><p class=\"kind\">" + kind + "</p>\n";
  if (is_answer(page)) {
    out += answer_lead(page);
  } else if (leads) {
    out += element("h1", page.summary[page.headline]) + lead(page.summary, page.headline) +
           facts_html(page);
  } else {
    out += element("h1", page.title.empty() ? page.kind : page.title) + facts_html(page);
  }
  if (!page.warning.empty())
    out += "<p class=\"warning\" role=\"note\">" + escaped(page.warning) + "</p>\n";
  return out + "</header>\n";
}

template <typename Wanted>
std::string sections(const ChartPage& page, Wanted is_wanted) {
  std::string out;
  for (std::size_t i = 0; i < page.sections.size(); ++i) {
    const TextSection& section = page.sections[i];
    if (!is_wanted(section)) continue;
    out += section_opening("text-" + std::to_string(i + 1), section.heading);
    for (const std::string& paragraph : section.paragraphs) out += element("p", paragraph);
    out += "</section>\n";
  }
  return out;
}

std::string in_short(const ChartPage& page) {
  const bool has_words = !page.leads_with_answer && !page.summary.empty();
  if (!has_words && page.findings.empty() && page.checks.empty()) return "";
  std::string out = section_opening("answer", "In short");
  if (has_words) {
    for (const std::string& paragraph : page.summary) out += element("p", paragraph);
  }
  for (const Findings& findings : page.findings) out += findings_html(findings);
  return out + check_list_html(page.checks) + "</section>\n";
}

std::string tables(const ChartPage& page, bool early) {
  std::string out;
  for (std::size_t i = 0; i < page.tables.size(); ++i) {
    if (page.tables[i].is_early == early)
      out += table_html(page.tables[i], "table-" + std::to_string(i + 1));
  }
  return out;
}

std::string codes(const std::vector<CodeBlock>& blocks, const std::string& id,
                  std::optional<bool> on_record = {}) {
  std::string out;
  for (std::size_t i = 0; i < blocks.size(); ++i) {
    if (!on_record || blocks[i].is_on_record == *on_record)
      out += code_html(blocks[i], id + "-" + std::to_string(i + 1));
  }
  return out;
}

Chart beats_of(const BeatChart& beats) {
  const ShownAlarm alarm{beats, "The bar is the false alarm, and faults are shaded."};
  if (auto chart = alarm_chart(alarm, "timeline.svg", kWholeWidth)) return *std::move(chart);
  constexpr std::size_t kMostLanes = 2;
  const Result<Timeline> timeline = read_timeline(beats.events, kMostLanes, beats.labels);
  FLATLINE_CHECK(timeline.ok(), "the events are those of a timeline");
  Chart chart = timeline_chart(timeline.value(), beats.labels);
  chart.heading = beats.heading;
  return chart;
}

// What makes the false alarms comes before the words that explain it.
std::vector<Chart> early_charts_of(const ChartPage& page) {
  std::vector<Chart> charts;
  for (const BarChart& chart : page.bars) charts.push_back(draw_bar_chart(chart));
  if (page.waterfall) charts.push_back(draw_waterfall(*page.waterfall));
  return charts;
}

std::vector<Chart> charts_of(const ChartPage& page) {
  std::vector<Chart> charts;
  for (const LineChart& chart : page.charts) charts.push_back(draw_line_chart(chart));
  if (page.beats) charts.push_back(beats_of(*page.beats));
  return charts;
}

std::string last_parts(const ChartPage& page, const std::vector<Chart>& charts,
                       std::optional<bool> on_record) {
  const CodeBlock code{page.code_heading.empty() ? "As text" : page.code_heading, "", page.code};
  return figures_html(charts) + tables(page, false) +
         (page.code.empty() ? "" : code_html(code, "code")) + codes(page.codes, "code", on_record) +
         notes_html(page, charts);
}

std::string answer_body(const ChartPage& page, const std::vector<Chart>& charts) {
  const auto on_record = [&](const TextSection& one) { return page.is_record && one.is_on_record; };
  const std::string record =
      page.is_record ? sections(page, on_record) + codes(page.codes, "code", true) : "";
  return "<div class=\"verdict\">\n" + header(page) + check_list_html(page.checks) +
         tables(page, true) + codes(page.paste, "paste") + closing_html(page.closing) +
         facts_html(page) + record +
         (page.is_record ? "</div>\n<div class=\"off-record\">\n" : "</div>\n<div>\n") +
         (page.slider ? slider_html(*page.slider) : "") + figures_html(early_charts_of(page)) +
         sections(page, std::not_fn(on_record)) +
         last_parts(page, charts, page.is_record ? std::optional(false) : std::nullopt) +
         "</div>\n";
}

std::string plain_body(const ChartPage& page, const std::vector<Chart>& charts) {
  const auto is_question = [](const TextSection& one) { return one.is_question; };
  return header(page) + sections(page, is_question) + in_short(page) +
         (page.slider ? slider_html(*page.slider) : "") + tables(page, true) +
         closing_html(page.closing) + figures_html(early_charts_of(page)) +
         sections(page, std::not_fn(is_question)) + codes(page.paste, "paste") +
         last_parts(page, charts, std::nullopt);
}

std::string page_html(const ChartPage& page, const std::vector<Chart>& charts) {
  return whole_page(page, is_answer(page) ? answer_body(page, charts) : plain_body(page, charts));
}

}  // namespace

std::vector<results::OwnFile> chart_page_files(const ChartPage& page) {
  std::vector<Chart> charts = charts_of(page);
  const std::string html = page_html(page, charts);
  if (page.slider) charts.push_back(slider_chart(*page.slider));
  for (Chart& chart : early_charts_of(page)) charts.push_back(std::move(chart));
  return files_of_page(html, charts);
}

std::string chart_page_html(const ChartPage& page) {
  return page_html(page, charts_of(page));
}

}  // namespace flatline::report
