#include <algorithm>
#include <sstream>

#include "flatline/report/page_of_charts.hpp"
#include "support/catch.hpp"

using namespace flatline;
using namespace flatline::report;

namespace {

ChartPage page() {
  ChartPage out;
  out.title = "db1";
  out.summary = {"Take 3 s."};
  out.checks = {{Verdict::good, "delays follow a law", "gamma"},
                {Verdict::bad, "no clock was set", "once"}};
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
      text.starts_with("Take 3 s.\n\nok     delays follow a law: gamma\nFAILS  no clock was set: "
                       "once\n\nSettings\n\n  Each on the same link.\n\n  setting   n  meaning\n"
                       "  timeout  12  a|b word0"));
  CHECK(text.find("page alone") == std::string::npos);
  CHECK(text.find("word39") != std::string::npos);
  std::istringstream lines(text);
  for (std::string line; std::getline(lines, line);) CHECK(line.size() <= 80);
}

TEST_CASE("a table fits every width and keeps every word") {
  ChartPage wide = page();
  wide.tables[0].columns = {"setting", "false alarms per node and month", "noticed within",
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
  CHECK(text.find("- **FAILS** no clock was set: once\n") != std::string::npos);
  CHECK(text.find("| setting | n | meaning |\n|---|---:|---|\n| timeout | 12 | a\\|b word0") !=
        std::string::npos);
  CHECK(text.find("word39 |\n| window | 7 | short |\n") != std::string::npos);
}
