#pragma once
// A page made of sentences, charts and tables. The caller says what to show; this room knows how:
// one look, one way to draw and one small script for every page that flatline writes.

#include <cstddef>
#include <cstdint>
#include <limits>
#include <optional>
#include <string>
#include <vector>

#include "base/units.hpp"
#include "flatline/base/result.hpp"
#include "results/own_files.hpp"
#include "results/table.hpp"

namespace flatline::report {

enum class LineStyle { points, line, steps };

/// One series of a chart. Points with a coordinate that is not finite, or not positive on a log
/// axis, are left out; a line has a gap there. Steps hold each value until the next x.
/// REQUIRES: as many x as y.
struct ChartSeries {
  std::string name;  ///< Empty: drawn like the series before it, without an entry in the legend.
  LineStyle style = LineStyle::line;
  std::vector<double> x;
  std::vector<double> y;
  std::vector<Estimate> intervals = {};  ///< Of each y, drawn as a whisker; empty: of none.
};

struct ChartAxis {
  std::string name;  ///< "delay", "share of heartbeats slower"
  bool log = false;
  bool seconds = false;  ///< Ticks as durations (1 ms, 10 s).
};

struct LineChart {
  std::string file;  ///< "delay_tail.svg": letters, digits, '_' and '-'; unique in a page
  std::string heading;
  std::string caption;  ///< What it shows and how to read it; also for those who cannot see it.
  ChartAxis x, y;
  std::vector<ChartSeries> series;
  /// From here on (x) nothing is measured: marked with `beyond_text`. NaN: nowhere.
  double beyond = std::numeric_limits<double>::quiet_NaN();
  std::string beyond_text;
};

/// A bar that is stacked of parts.
struct Bar {
  std::string name;
  std::string note;               ///< At the other end: "412 mistakes".
  std::vector<double> parts;      ///< One per series; shares of 1, not negative.
  std::vector<std::string> tips;  ///< What each part is, as tool tip; may be empty.
};

/// Bars that lie one below the other. Where one is longer than 1, a line marks 1.
struct BarChart {
  std::string file;  ///< As in LineChart.
  std::string heading;
  std::string caption;
  std::string axis;  ///< "share of the mistakes"
  std::vector<std::string> series;
  std::vector<Bar> bars;
};

/// One of several steps, each of which begins where the one before it ends.
struct WaterfallStep {
  std::string name;
  std::string note;  ///< At the other end: "39.8 s".
  double from_s = 0, to_s = 0;
  double latest_s = 0;  ///< It may end as late as that.
};

struct Waterfall {
  std::string file;  ///< As in LineChart.
  std::string heading;
  std::string caption;
  std::vector<WaterfallStep> steps;
  double verdict_s = 0;  ///< Marked by an upright line.
};

struct PageTable {
  std::string heading;
  std::vector<std::string> lead;  ///< Sentences above, a paragraph each.
  std::string note;               ///< A line below; may be empty.
  std::vector<std::string> columns;
  std::vector<std::vector<std::string>> rows;
  bool is_aside = false;            ///< Plain text and Markdown have it only among the details.
  bool is_early = false;            ///< Before the lines to paste and the charts.
  std::vector<std::size_t> marked;  ///< Rows that stand out: the setting that was chosen.
  /// A heading that the columns from `grouped_from` on share: "false alarms a month, on".
  std::string group = {};
  std::size_t grouped_from = 0;
  std::size_t fixed_rows = 0;  ///< So many rows stay at the top when a reader sorts.
  std::size_t needed_columns = 3;  ///< A narrow terminal drops none of the first so many.
};

/// One setting of a slider, and what it does.
struct Stop {
  double value = 0;  ///< Where the slider stands: seconds, or the number itself.
  std::string name;  ///< "55 s"
  double mean_s = 0;
  double p99_s = 0;   ///< From a crash to the verdict.
  Estimate monthly;   ///< False alarms per node; where none was seen, without a mean.
  std::string label;  ///< Written at its point, "50 s, the default"; empty: nothing.
  /// The pause that it survives, and p99_s, in the words of the page's table. Empty: not shown, and
  /// p99_s with three digits.
  std::string survives = {}, within = {};
  std::string on_average = {};  ///< mean_s in the same words. Empty: with three digits.
  double estimate = kAbsent;    ///< False alarms per node, as the tail of a record suggests.
};

/// All settings that differ in one number, for a reader to slide through.
struct Slider {
  std::string file;         ///< Of its chart, as in LineChart.
  std::string setting;      ///< "node-monitor-grace-period"
  std::vector<Stop> stops;  ///< Ascending by value, two at least.
  std::size_t chosen = 0;
  double nodes = 1;                              ///< In the reader's cluster.
  double within_s = kAbsent, monthly = kAbsent;  ///< What was asked: the corner to be in.
  /// What the two ends of Stop::monthly are.
  enum class Spread : std::uint8_t {
    interval,  ///< A 95 % interval.
    machines,  ///< The rates on calm and on rough machines.
    assumed    ///< Nothing: the rate rests on an assumption.
  };
  Spread spread = Spread::interval;
  /// What Stop::monthly counts, if not false alarms per node: "needless elections a month".
  std::string rate_name = {};
};

/// Heartbeats of some pairs, one by one, around the first false alarm.
struct BeatChart {
  results::Table events;  ///< As timeline.csv has them.
  std::vector<std::string> labels;
  std::string heading;
};

/// A heading with text below it.
struct TextSection {
  std::string heading;
  std::vector<std::string> paragraphs;
  bool is_question = false;  ///< Before the answer.
  bool is_on_record = false;  ///< The one sheet of a record has it, too.
};

/// Text to copy as it stands.
struct CodeBlock {
  std::string heading;
  std::string lead;  ///< A sentence above; may be empty.
  std::string text;
  bool is_folded = false;  ///< Waits behind a click, as all long ones do.
  bool is_exact = false;   ///< Plain text does not indent it: files such as YAML mind that.
  bool is_on_record = false;  ///< As in TextSection; lines to paste always are.
};

/// A setting that deserves a sentence.
struct Finding {
  std::string role;     ///< "Fastest", "Fewest false alarms".
  std::string setting;  ///< "3x: timeout 3 s".
  std::string text;     ///< What it costs and what it gives.
};

/// What holds under one condition of the world.
struct Findings {
  std::string condition;  ///< Empty if there is but one.
  std::string summary;
  std::vector<Finding> settings;
};

enum class Tone { good, bad, neutral };

/// A line of the list at the top: a tick or a cross, what was asked, what was found.
struct Check {
  Tone verdict = Tone::neutral;
  std::string what;
  std::string found;
};

struct ChartPage {
  std::string kind;  ///< "flatline fit"
  std::string title;
  bool leads_with_answer = false;    ///< The first sentence is the heading of the page.
  std::vector<std::string> facts;    ///< Short, shown in one line.
  std::vector<std::string> summary;  ///< Sentences, a paragraph each; one that begins with two
                                     ///< blanks belongs to the one before.
  std::string warning;               ///< Before all else; may be empty.
  std::vector<Findings> findings;
  std::vector<Check> checks;
  std::optional<Slider> slider;
  std::vector<TextSection> sections;
  std::vector<CodeBlock> paste;  ///< What to do with the answer, before the charts.
  std::vector<BarChart> bars;    ///< Before the other charts.
  std::optional<Waterfall> waterfall;  ///< Beside them.
  std::vector<LineChart> charts;
  std::optional<BeatChart> beats;
  std::vector<PageTable> tables;
  std::string code_heading;  ///< Of a block of text as it stands, such as a scenario; may be empty.
  std::string code;
  std::vector<CodeBlock> codes;    ///< Further ones.
  std::vector<std::string> notes;  ///< At the end.
  std::string version;
  std::size_t headline = 0;  ///< With leads_with_answer: this sentence is the heading instead.
  /// Sentences that end the answer, after its early tables and its lines to paste. Words after two
  /// blanks are a command, which is never broken.
  std::vector<std::string> closing = {};
  /// The page is the record of a decision: the answer prints on one sheet, without the details.
  bool is_record = false;
};

/// The name of the page in a folder.
inline constexpr const char* kPageFile = "report.html";

struct WrittenPage {
  std::string html;                 ///< Path of the page.
  std::vector<std::string> charts;  ///< Paths of the SVG files.
  results::Written files = {};      ///< All of them, with remarks on the files that were kept.
  // Paths of a sweep's files. Each is empty if that file was not written.
  std::string main_chart = {};  ///< Its curves, or else its first chart.
  std::string summary = {};
};

/// report.html, and each chart as SVG. The page loads nothing, forbids every load, and can be read
/// without its script. Equal input gives equal bytes.
std::vector<results::OwnFile> chart_page_files(const ChartPage& page);

/// The same page as one file with nothing beside it; as text.
std::string chart_page_html(const ChartPage& page);

/// Its sentences, checks and tables for a terminal, or as Markdown. Charts, code and notes are left
/// out. Plain text fits `width` columns, 80 unless told; only lines to paste may be wider.
std::string plain_text(const ChartPage& page);
std::string plain_text(const ChartPage& page, std::size_t width);
std::string markdown(const ChartPage& page);

/// What those leave out and --why adds: the sections, and the tables that stand aside. Each
/// begins with a blank line, so that the text can follow the answer directly.
std::string plain_details(const ChartPage& page, std::size_t width);
std::string markdown_details(const ChartPage& page);

/// `text` in lines of 80 columns, each after `indent` blanks.
std::string wrapped(const std::string& text, std::size_t indent);

}  // namespace flatline::report
