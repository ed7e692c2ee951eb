#pragma once
// The parts that every page is made of, as HTML.

#include <string>
#include <string_view>
#include <utility>

#include "report/charts/charts.hpp"
#include "report/html/page_of_charts.hpp"

namespace flatline::report {

/// <name>text</name> on a line of its own.
std::string element(std::string_view name, std::string_view text);
/// Escapes a text, and keeps each number on the line of its unit.
std::string prose_html(std::string_view text);

/// A sentence of ChartPage::closing, split at its two blanks. Either part may be empty.
std::pair<std::string, std::string> words_and_command(const std::string& sentence);
std::string closing_html(const std::vector<std::string>& sentences);

/// `text` as a string of JSON that is safe inside a script element.
std::string script_text(std::string_view text);

/// A section with its heading, without its end.
std::string section_opening(const std::string& id, std::string_view heading,
                            std::string_view css = {});

/// "delay_tail.svg" is the figure delay_tail.
std::string id_of(const std::string& file);

/// REQUIRES: there is a drawing.
std::string figure_html(const Chart& chart);
/// Those that have a drawing: narrow ones side by side, wide ones below each other.
std::string figures_html(const std::vector<Chart>& charts);
/// The screen's width decides which of the two is shown.
std::string desk_and_phone(const Svg& desk, const Svg& phone);
/// The notes of the page, and the reasons for charts that could not be drawn.
std::string notes_html(const ChartPage& page, const std::vector<Chart>& charts);
std::string table_html(const PageTable& table, const std::string& id);
std::string code_html(const CodeBlock& code, const std::string& id);
std::string findings_html(const Findings& findings);
std::string check_list_html(const std::vector<Check>& checks);

/// The page around its body. Of scripts and styles only its own may run.
std::string whole_page(const ChartPage& page, const std::string& body);

/// The caption of a chart. All but its first three sentences are folded.
std::string caption_html(std::string_view text);

}  // namespace flatline::report
