#include "report/drawing/svg.hpp"


#include "found.hpp"
#include "report/html/page.hpp"
#include "sample.hpp"
#include "support/catch.hpp"

using namespace flatline::report;

TEST_CASE("text in a drawing is escaped, also in its name") {
  Svg svg(100, 50, "a <b> & \"c\"", "it's");
  svg.text({1.005, 2}, "</svg><script>", "note");
  const std::string file = svg.file_text();
  CHECK(file.find("<script") == std::string::npos);
  CHECK(file.find("&lt;/svg&gt;&lt;script&gt;") != std::string::npos);
  CHECK(file.find("a &lt;b&gt; &amp; &quot;c&quot;") != std::string::npos);
}

TEST_CASE("a drawing says what it is to who cannot see it") {
  const std::string text = Svg(100, 50, "Title", "What it shows").inline_text();
  CHECK(text.find("role=\"img\"") != std::string::npos);
  CHECK(text.find("aria-label=\"Title. What it shows\"") != std::string::npos);
}

TEST_CASE("names are cut between characters") {
  CHECK(shortened("abc", 3) == "abc");
  CHECK(shortened("abcd", 3) == "abc…");
  CHECK(shortened("äöüx", 3) == "äöü…");
}

TEST_CASE("the timeline shows losses, stalls and suspicions") {
  const Timeline timeline = read_timeline(sample::table(sample::timeline_csv()), 3).value();
  REQUIRE(timeline.lanes.size() == 1);
  const Lane& lane = timeline.lanes[0];
  CHECK(lane.sends.size() == 25);
  CHECK(lane.arrivals.size() == 24);
  CHECK(lane.losses == std::vector<double>{4});
  REQUIRE(lane.truth.size() == 1);
  CHECK(lane.truth[0].from == 9.5);
  CHECK(lane.truth[0].to == 14.5);
  REQUIRE(lane.suspicions.size() == 1);
  CHECK(lane.suspicions[0].to == Approx(15.1));
  const std::string svg = sample::report().at("timeline.svg");
  CHECK(svg.find("class=\"stall\"") != std::string::npos);
  CHECK(svg.find("worker/0 watched by monitor/0") != std::string::npos);
}

TEST_CASE("what is still open when the timeline ends lasts until then") {
  const auto timeline = read_timeline(
      sample::table("time_s,monitored,monitor,label,state,event\n0,a,b,,,send\n1,a,,,,crash\n"
                    "3,a,b,x,suspected,suspect\n9,a,b,,,send\n"),
      3);
  REQUIRE(timeline.ok());
  CHECK(timeline.value().lanes[0].truth[0].to == 9);
  CHECK(timeline.value().lanes[0].suspicions[0].to == 9);
}

TEST_CASE("an event that is not known is refused with its line") {
  const auto timeline =
      read_timeline(sample::table("time_s,monitored,monitor,label,state,event\n0,a,b,,,jump\n"), 3);
  REQUIRE_FALSE(timeline.ok());
  CHECK(timeline.problems()[0].line == 2);
}

TEST_CASE("a timeline shows the pairs where something happened, and counts from near its begin") {
  std::string csv = "time_s,monitored,monitor,label,state,event\n";
  for (int second = 100'000; second < 100'060; ++second) {
    for (const char* node : {"a", "b", "c", "d"}) {
      csv += std::to_string(second) + ".25," + node + ",m,,,send\n";
    }
    if (second == 100'020) csv += "100020.5,d,m,3x,suspected,suspect\n";
  }
  const Timeline timeline = read_timeline(sample::table(csv), 2).value();
  REQUIRE(timeline.lanes.size() == 2);
  CHECK(timeline.lanes[0].monitored == "a");
  CHECK(timeline.lanes[1].monitored == "d");
  CHECK(timeline.lanes[1].suspicions.at(0).from == Approx(20.5));
  CHECK(time_axis(timeline) == "time since 1d3h46m40s of the measurement");
}

TEST_CASE("what was done about dead nodes is counted, node by node") {
  const std::string head = "time_s,monitored,monitor,label,state,event\n";
  const std::string held =
      "0,a,m,,,send\n1,a,m,x,dead,suspect\n1,a,n,x,dead,suspect\n2,b,m,x,dead,suspect\n";
  CHECK_FALSE(reaction_chart(sample::table(head + held)).has_value());
  const auto chart = reaction_chart(
      sample::table(head + held +
                    "3,b,m,x,acted,suspect\n3,b,m,,,copy\n4,a,m,x,dead,trust\n5,b,m,,,copied\n"
                    "6,a,n,x,dead,trust\n"));
  REQUIRE(chart.has_value());
  REQUIRE(chart->series.size() == 3);
  CHECK(chart->series[0].name == "declared dead");
  CHECK(chart->series[0].x == std::vector<double>{0, 1, 2, 6, 6});
  CHECK(chart->series[0].y == std::vector<double>{0, 1, 2, 1, 1});
  CHECK(chart->series[1].y == std::vector<double>{0, 1, 1});
  CHECK(chart->series[2].y == std::vector<double>{0, 1, 0, 0});
}
