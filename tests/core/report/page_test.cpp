#include "found.hpp"
#include "sample.hpp"
#include "support/catch.hpp"

using namespace flatline::report;

namespace {

std::string with_replaced(std::string text, const std::string& from, const std::string& to) {
  for (std::size_t at = text.find(from); at != std::string::npos;
       at = text.find(from, at + to.size()))
    text.replace(at, from.size(), to);
  return text;
}

}  // namespace

TEST_CASE("the page of a replay speaks of a trace") {
  flatline::results::Manifest manifest = sample::manifest();
  manifest.command = "flatline replay t.csv";
  manifest.engine = "replay";
  manifest.duration = "24m47.469711894s";
  const std::string html = sample::report(sample::cells_csv(), manifest).at("report.html");
  for (const std::string part :
       {"24.8\u00a0min replayed", "The trace, beat by beat", "version, trace and settings give"}) {
    INFO(part);
    CHECK(holds(html, part));
  }
  for (const std::string part : {"simulated", "seed", "Seed", "Replications", "first run"}) {
    INFO(part);
    CHECK_FALSE(holds(html, part));
  }
}

TEST_CASE("the page has its parts in order") {
  const std::string html = sample::report().at("report.html");
  std::size_t last = html.find("</style>");
  for (const std::string part :
       {">sample<",
        "<h1>Recommended: a heartbeat every 500\u00a0ms, and 3x with a timeout of 5\u00a0s</h1>",
        "id=\"latency_mistakes\"", "id=\"heat_map\"", "to see", "a page", "id=\"timeline\"",
        "id=\"detection_time\"", "All rows", "How to reproduce this",
        "flatline sweep sample.json --seed 7", "  scenario.json", "The scenario, as run"}) {
    INFO(part);
    last = html.find(part, last);
    REQUIRE(last != std::string::npos);
  }
}

TEST_CASE("hostile names stay text") {
  const std::string hostile = "</script><b>'&";
  flatline::results::Manifest manifest = sample::manifest();
  manifest.name = manifest.command = hostile;
  const auto files = sample::report(with_replaced(sample::cells_csv(), "3x", hostile), manifest,
                                    "{\"why\": \"" + hostile + "\"}");
  // Markdown shows a block of code as it stands.
  for (const auto& [name, text] : files)
    CHECK_FALSE(holds(name == "summary.md" ? text.substr(0, text.find("```")) : text, "<b>"));
  const std::string& html = files.at("report.html");
  const auto data = count(html, R"(<script type="application/json" class="readings">)");
  CHECK(count(html, "</script>") == 1 + data);
  CHECK(count(html, "<script") == 1 + data);
  CHECK(holds(html, "&lt;/script&gt;&lt;b&gt;&#39;&amp;"));
}

TEST_CASE("an unfinished run is marked") {
  flatline::results::Manifest manifest = sample::manifest();
  CHECK_FALSE(holds(sample::report().at("report.html"), "incomplete"));
  manifest.complete = false;
  CHECK(holds(sample::report(sample::cells_csv(), manifest).at("report.html"),
              "These results are incomplete"));
}

TEST_CASE("a long table is cut, keeps the choice and says so; the page stays small") {
  std::string csv = sample::cells_csv();
  for (int i = 10; i < 13'010; ++i)
    csv += std::to_string(i) + ",fixed_timeout,3x,suspected,0.5," + std::to_string(i) +
           ",any,,8,7,9,9,700,7,6,8,0.9,0,2\n";
  const std::string html = sample::report(csv).at("report.html");
  CHECK(holds(html, " of 13,010 rows, the best ones among them"));
  CHECK(count(html.substr(html.find("All rows")), "<tr class=\"marked\">") == 1);
  CHECK(html.size() < 150'000);
}

TEST_CASE(
    "where several monitors watch, the first that suspects counts, and later rows have charts") {
  for (const std::string later : {"majority", "acted"}) {
    CAPTURE(later);
    const std::string csv =
        with_replaced(with_replaced(sample::cells_csv(true), ",suspected,", ",first,"), ",dead,",
                      "," + later + ",");
    CHECK(sample::conclusion(csv).grid.state == "first");
    CHECK(sample::report(csv).contains("latency_mistakes_" + later + ".svg"));
  }
}

TEST_CASE("a page speaks of dead nodes where settings can hold a node dead") {
  // One that only suspects stays in the comparison.
  std::string csv = sample::cells_csv(true);
  const std::size_t dead = csv.find("0,fixed_timeout,3x,dead,");
  csv.erase(dead, csv.find('\n', dead) + 1 - dead);
  const Conclusion mixed = sample::conclusion(csv);
  CHECK(mixed.grid.state == "dead");
  REQUIRE(mixed.grid.points.size() == 10);
  CHECK(mixed.grid.points[0].time.mean == 2.25);
  CHECK(mixed.grid.points[1].time.mean == 8.25);
}

TEST_CASE("equal results give equal files, and a table that is none gives no page") {
  const auto files = sample::report();
  CHECK(files == sample::report());
  for (const std::string name :
       {"latency_mistakes.svg", "heat_map.svg", "detection_time.svg", "timeline.svg",
        "detectors_mistakes.svg", "detectors_accuracy.svg"})
    CHECK(files.contains(name));
  CHECK(sample::report("nonsense\n").empty());
}

TEST_CASE("only sound lines of other cells are skipped in detection.csv, and they count") {
  const Rows rows = sample::rows(sample::cells_csv());
  CurveReader reader(rows, {0});
  CHECK(reader.skips("3,phi_normal,suspected,15,0,1000"));
  CHECK(reader.skips("3,phi_normal,suspected,25,999,1000"));
  for (const char* line :
       {"0,3x,suspected,10,0,1000", "3,phi_normal,suspected,25,x,1000",
        "3,phi_normal,suspected,25,1000", "x,phi_normal,suspected,1,2,3", "3", ""})
    CHECK_FALSE(reader.skips(line));
  const auto added =
      reader.add(sample::table("cell,label,state,detection_time_ns,cumulative_ns,total_ns\n3,phi_"
                               "normal,suspected,25,x,9\n"));
  CHECK(added.problems().front().line == 4);
}
