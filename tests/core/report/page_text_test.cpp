#include <algorithm>
#include <sstream>

#include "report/html/page_of_charts.hpp"
#include "support/catch.hpp"

using namespace flatline;
using namespace flatline::report;

namespace {

ChartPage page() {
  ChartPage out;
  out.title = "db1";
  out.summary = {"Take 3 s."};
  out.checks = {{Tone::good, "delays follow a law", "gamma"},
                {Tone::bad, "no clock was set", "once"}};
  PageTable table;
  table.heading = "Settings";
  table.lead = {"Each on the same link."};
  table.columns = {"setting", "n", "meaning"};
  std::string meaning = "a|b";
  for (int i = 0; i < 40; ++i) meaning += " word" + std::to_string(i);
  table.rows = {{"timeout", "12", meaning}, {"window", "7", "short"}};
  out.tables.push_back(table);
  table.heading = "For the page alone";
  table.is_aside = true;
  out.tables.push_back(table);
  return out;
}

}  // namespace

TEST_CASE("a page as plain text has its sentences first, and no line wider than a terminal") {
  const std::string text = plain_text(page());
  CHECK(
      text.starts_with("Take 3 s.\n\nok     delays follow a law: gamma\nFALSE  no clock was set: "
                       "once\n\nSettings\n\n  Each on the same link.\n\n  setting   n  meaning\n"
                       "  timeout  12  a|b word0"));
  CHECK(text.find("page alone") == std::string::npos);
  CHECK(text.find("word39") != std::string::npos);
  std::istringstream lines(text);
  for (std::string line; std::getline(lines, line);) CHECK(line.size() <= 80);
}

TEST_CASE("a table fits every width and keeps every word") {
  ChartPage wide = page();
  wide.tables[0].columns = {"setting", "false alarms per node per month", "noticed within",
                            "what happens"};
  const std::string meaning = wide.tables[0].rows[0][2];
  wide.tables[0].rows = {
      {"election-timeout", "0.94 times a month (0.93 to 0.95)", "31 s", meaning}};
  for (std::size_t width = 24; width <= 140; ++width) {
    const std::string text = plain_text(wide, width);
    std::istringstream lines(text);
    for (std::string line; std::getline(lines, line);) CHECK(line.size() <= width);
    for (const char* word : {"election-timeout", "(0.93", "0.95)", "31 s", "noticed", "word39"})
      CHECK(text.find(word) != std::string::npos);
  }
}

TEST_CASE("a table wraps its headings before its cells, and stacks its cells last") {
  ChartPage out;
  out.tables.emplace_back();
  out.tables[0].columns = {"setting", "noticed within", "false alarms"};
  out.tables[0].rows = {{"timeout", "3 s", "12"}};
  CHECK(plain_text(out, 40) ==
        "setting  noticed within  false alarms\n"
        "timeout             3 s            12\n");
  CHECK(plain_text(out, 24) ==
        "setting  noticed   false\n"
        "          within  alarms\n"
        "timeout      3 s      12\n");
  CHECK(plain_text(out, 23) == "setting: timeout\n  noticed within: 3 s\n  false alarms: 12\n");
}

TEST_CASE("a page as Markdown keeps each row in one line, whatever its cells hold") {
  const std::string text = markdown(page());
  CHECK(text.find("- **FALSE** no clock was set: once\n") != std::string::npos);
  CHECK(text.find("| setting | n | meaning |\n|---|---:|---|\n| timeout | 12 | a\\|b word0") !=
        std::string::npos);
  CHECK(text.find("word39 |\n| window | 7 | short |\n") != std::string::npos);
}

namespace {

ChartPage answer(const std::vector<std::string>& settings) {
  PageTable table;
  table.is_early = true;
  table.marked = {0};
  table.group = "needless elections a month, on";
  table.grouped_from = settings.size() + 2;
  table.columns = settings;
  table.columns.insert(table.columns.end(),
                       {"notices within", "survives pauses of", "calm", "usual", "rough machines"});
  table.rows = {{"1000, default", "1.8 s", "0.8 s", "0.1", "0.5", "200"},
                {"2500", "4.6 s", "2.2 s", "0.04", "0.3", "50"}};
  for (auto& row : table.rows) row.insert(row.begin() + 1, settings.size() - 1, "3");
  ChartPage out;
  out.summary = {"Keep it."};
  out.tables = {table};
  out.paste = {{"In etcd.conf", "", "a: 1\n"}};
  out.closing = {"The rates are assumed.", "For your own figures:  journalctl | flatline tune -"};
  return out;
}

}  // namespace

TEST_CASE("an answer has its table, its lines to paste and its closing, in few lines") {
  CHECK(plain_text(answer({"election-timeout"})) ==
        "Keep it.\n\n"
        "  election-timeout   notices   survives    needless elections a month, on\n"
        "                     within    pauses of   calm   usual   rough machines\n"
        "> 1000, default      1.8 s     0.8 s       0.1    0.5     200\n"
        "  2500               4.6 s     2.2 s       0.04   0.3     50\n\n"
        "In etcd.conf:\n  a: 1\n\n"
        "The rates are assumed.\nFor your own figures:  journalctl | flatline tune -\n");
  CHECK(plain_text(answer({"election-timeout"}), 40)
            .ends_with("For your own figures:\n  journalctl | flatline tune -\n"));
  const std::string text = markdown(answer({"election-timeout"}));
  CHECK(text.find("| needless elections a month, on calm | usual |") != std::string::npos);
  CHECK(text.find("| **1000, default** | **1.8 s** |") < text.find("In etcd.conf"));
  ChartPage plain = answer({"timeout"});
  plain.tables[0].group = "false alarms";
  CHECK(markdown(plain).find("| false alarms: calm | usual |") != std::string::npos);
  CHECK(text.ends_with("\n\nFor your own figures: `journalctl | flatline tune -`\n"));
}

TEST_CASE("long names of settings cost an answer one more line at most") {
  const std::string check = "cluster.fault_detection.follower_check.";
  for (const std::vector<std::string>& settings : std::vector<std::vector<std::string>>{
           {check + "timeout"},
           {check + "timeout", check + "retry_count"},
           {"periodSeconds", "failureThreshold"},
           {"node-monitor-grace-period", "node-status-update-frequency"}}) {
    const std::string text = plain_text(answer(settings));
    INFO(text);
    CHECK(std::count(text.begin(), text.end(), '\n') <= 13);
    CHECK(text.find("\n> 1000, default") != std::string::npos);
    for (std::size_t width = 36; width <= 100; ++width) {
      std::istringstream lines(plain_text(answer(settings), width));
      for (std::string line; std::getline(lines, line);)
        CHECK((line.size() <= width || line.find(check) != std::string::npos));
    }
  }
}

TEST_CASE("the mark of an answer stands in the margin at every width") {
  for (std::size_t width = 24; width <= 80; ++width) {
    const std::string text = plain_text(answer({"election-timeout"}), width);
    INFO(text);
    CHECK(text.find("\n> ") != std::string::npos);
    CHECK(text.find('?') == std::string::npos);
  }
}

TEST_CASE("the details are the sections and the tables that stand aside") {
  ChartPage out = page();
  CHECK(plain_details(answer({"timeout"}), 80).empty());
  out.sections = {{"Sources", {"One.", "Two."}}};
  CHECK(plain_details(out, 80).starts_with("\nSources\n  One.\n  Two.\n\nFor the page alone\n"));
  CHECK(markdown_details(out).starts_with("\n### Sources\n\nOne.\n\nTwo.\n\n### For the page"));
  CHECK(plain_details(out, 80).find("Settings") == std::string::npos);
}

TEST_CASE("the page of a record has the answer first, and keeps the details off its sheet") {
  ChartPage out = answer({"election-timeout"});
  out.leads_with_answer = out.is_record = true;
  out.sections = {{"Sources", {"One."}}, {"What it rests on", {"Two."}, false, true}};
  const std::string html = chart_page_html(out);
  std::size_t at = html.find("<main>");
  for (const char* part :
       {"<h1>Keep it.</h1>", "<th colspan=\"3\">needless elections a month, on</th>", "a: 1",
        "<code>journalctl | flatline tune -</code>", "What it rests on", "off-record", "Sources"}) {
    INFO(part);
    at = html.find(part, at);
    REQUIRE(at != std::string::npos);
  }
}
