#include "found.hpp"
#include "report/drawing/line_chart.hpp"
#include "report/html/page.hpp"
#include "sample.hpp"
#include "support/catch.hpp"

using namespace flatline::report;

TEST_CASE("each detector has a line through its best settings, in both figures of papers") {
  const Rows rows = sample::rows(sample::cells_csv());
  const std::vector<LineChart> charts =
      detector_charts(rows, trade_off(rows, "suspected", Measure::detection_mean));
  REQUIRE(charts.size() == 2);
  for (const LineChart& chart : charts) {
    REQUIRE(chart.series.size() == 4);  // a line and its dots each
    CHECK(chart.series[0].name == "3x (fixed_timeout)");
    CHECK(chart.series[2].name == "phi_normal");
  }
  // Without a mistake there is no rate, and full accuracy.
  CHECK(charts[0].series[0].x == std::vector<double>{1.5, 2.5});
  CHECK(charts[1].series[0].x == std::vector<double>{1.5, 4.5});
  // 400 mistakes in 10,000 hours, 200 to 800 of them.
  CHECK(charts[0].series[0].y[0] == Approx(400.0 / 10'000 / 3600));
  CHECK(charts[0].series[0].intervals[0].hi == Approx(800.0 / 10'000 / 3600));
}

TEST_CASE("a detector alone is not compared, nor are settings of different worlds") {
  const std::string all = sample::cells_csv();
  const std::string first_rows = all.substr(0, all.find("\n3,phi_normal") + 1);
  const Rows alone = sample::rows(first_rows);
  CHECK(detector_charts(alone, trade_off(alone, "suspected", Measure::detection_mean)).empty());
  const Rows rows = sample::rows(all, {"interval_s"});
  const std::vector<TradeGroup> worlds = trade_off(rows, "suspected", Measure::detection_mean);
  REQUIRE(worlds.size() == 2);
  CHECK(detector_charts(rows, worlds).empty());
}

TEST_CASE("an interval is a stroke that ends where the axis does if it has no end") {
  LineChart chart;
  chart.y.log = true;
  chart.series = {{"a", LineStyle::line, {1, 2}, {0.1, 0.01}, {{0.1, 0.05, 0.2}, {0.01, 0, 0.02}}}};
  const Chart drawn = draw_line_chart(chart);
  REQUIRE(drawn.svg);
  const std::string svg = drawn.svg->inline_text();
  CHECK(count(svg, " whisker\"") == 2);
  CHECK_FALSE(holds(svg, "nan"));
}
