#include "conclusion/grid/grid.hpp"

#include "base/rates.hpp"
#include "report/charts/curves.hpp"
#include "report/charts/grid_panels.hpp"
#include "report/drawing/label_placer.hpp"
#include "sample.hpp"
#include "support/catch.hpp"

namespace flatline::report {

TEST_CASE("a detector has a panel, an interval a line, and the dial runs along it") {
  const Conclusion conclusion = sample::conclusion();
  const std::vector<GridPanel> panels = panels_of(conclusion.grid, 0);
  REQUIRE(panels.size() == 2);
  CHECK(panels[0].title == "3x");
  CHECK(panels[1].title == "Phi (normal)");
  REQUIRE(panels[0].lines.size() == 2);
  CHECK(panels[0].lines[1].name == "every 1 s");
  REQUIRE(panels[0].lines[1].points.size() == 3);
  CHECK(setting_name(conclusion.grid, *panels[0].lines[1].points[2]) ==
        "3x: timeout 5 s, every 1 s");
  CHECK(setting_name(conclusion.grid, *panels[1].lines[0].points[0]) == "phi 8, every 500 ms");
}

TEST_CASE("conditions never share a line, and have names that read well") {
  std::string csv = sample::cells_csv();
  const std::string place = "/zones/jitter/exponential/mean_s";
  csv.replace(csv.find("interval_s"), 10, place);
  const Conclusion conclusion = sample::conclusion(csv, {place});
  REQUIRE(conclusion.grid.conditions.size() == 2);
  CHECK(conclusion.grid.conditions[0] == "jitter exponential mean 500 ms");
  for (const std::uint32_t condition : {0U, 1U}) {
    for (const GridPanel& panel : panels_of(conclusion.grid, condition)) {
      REQUIRE(panel.lines.size() == 1);
      for (const MeasuredSetting* point : panel.lines[0].points)
        CHECK(point->condition == condition);
    }
  }
}

TEST_CASE("a setting without a false alarm lies in the strip, and only a dashed line reaches it") {
  const Conclusion conclusion = sample::conclusion();
  const Scene scene = panel_scenes(curves_of(conclusion.grid, conclusion), 400).front();
  double strip_top = 0;
  std::size_t hollow = 0, lines = 0, dashed = 0;
  for (const SceneShape& shape : scene.shapes) {
    if (shape.role == ShapeRole::strip) strip_top = shape.points.front().y;
    if (shape.role == ShapeRole::hollow) {
      ++hollow;
      CHECK(shape.points.front().y > strip_top);
    }
    if (shape.role == ShapeRole::unbacked && shape.points.back().y >= strip_top) ++dashed;
    if (shape.role != ShapeRole::thin) continue;
    ++lines;
    for (const Pixel& point : shape.points) CHECK(point.y < strip_top);
  }
  CHECK(hollow == 2);
  CHECK(lines == 2);
  CHECK(dashed == 2);
}

TEST_CASE("labels of one point take the free places around it, and then none") {
  LabelPlacer placer({0, 0, 200, 200});
  placer.add_mark({100, 100}, 4, true);
  std::vector<Frame> boxes;
  while (const auto label = placer.beside({100, 100}, 4, {LabelRole::value, {}, "2.5 s"}))
    boxes.push_back(box_of(*label));
  CHECK(boxes.size() >= 2);
  for (std::size_t i = 0; i < boxes.size(); ++i) {
    for (std::size_t k = 0; k < i; ++k)
      CHECK((boxes[i].right <= boxes[k].left || boxes[k].right <= boxes[i].left ||
             boxes[i].bottom <= boxes[k].top || boxes[k].bottom <= boxes[i].top));
  }
  CHECK_FALSE(LabelPlacer({0, 0, 20, 200})
                  .beside({10, 100}, 4, {LabelRole::value, {}, "250 ms"})
                  .has_value());
}

TEST_CASE("a label that would stand nearer to another mark gets a leader") {
  LabelPlacer placer({0, 0, 200, 200});
  const SceneLabel label{LabelRole::value, {}, "7 s"};
  for (const Pixel at : {Pixel{100, 100}, {92, 92}, {108, 108}, {92, 108}, {108, 92}})
    placer.add_mark(at, 3, true);
  CHECK_FALSE(placer.beside({100, 100}, 3, label).has_value());
  CHECK(placer.with_leader({100, 100}, 3, label, 10, 50).has_value());
}

TEST_CASE("a long label is broken between words or characters, and loses nothing") {
  CHECK(label_lines("timeout 5 s, every 250 ms", 150) ==
        std::vector<std::string>{"timeout 5 s, every", "250 ms"});
  CHECK(label_lines("ääää", 30) == std::vector<std::string>{"ää", "ää"});
}

TEST_CASE("rates are said as people say them, and their ends are rounded outwards") {
  CHECK(times_said(kOnceAMonth) == "once a month");
  CHECK(times_said(0.5 * kOnceAMonth) == "6 times a year");
  CHECK(times_said(2 * kOnceADay) == "twice a day");
  CHECK(times_said(kOnceAYear / 14) == "once in 14 years");
  CHECK(times_said({6 * kOnceAYear, 4.9 * kOnceAYear, 8.1 * kOnceAYear}) ==
        "about 6 times a year (4 to 9)");
  CHECK(times_said({kOnceAYear / 14, 0, kOnceAYear / 4.9}) ==
        "about once in 14 years (at most once in 4 years)");
  CHECK(times_said({kAbsent, kAbsent, 5.1 * kOnceAMonth}) == "less than 6 times a month");
  CHECK(count_said({}) == "unknown");
  CHECK(limit_said(4.28571 * kOnceAMonth) == "once a week");
  CHECK(limit_said(0.0821918 * kOnceAMonth) == "once a year");
  CHECK(time_rounded_up(5.001) == "5.1 s");
  CHECK(time_rounded_up(5) == "5 s");
  CHECK(time_rounded_up(10.01) == "10.1 s");
  CHECK(time_rounded_up(30.02) == "30.1 s");
  CHECK(time_rounded_up(120.1) == "2 min 1 s");
}

TEST_CASE("what is said of a bound is never below it") {
  const std::vector<std::pair<std::string, double>> units{
      {"second", 1},      {"minute", 1.0 / 60},   {"hour", kOnceAnHour},
      {"day", kOnceADay}, {"month", kOnceAMonth}, {"year", kOnceAYear}};
  double bound = kOnceAYear / 500;
  for (int step = 0; step < 2500; ++step, bound *= 1.01) {
    std::string said = count_said({kAbsent, kAbsent, bound}).substr(2);
    CAPTURE(said, bound);
    std::erase(said, ',');
    double read = said.starts_with("1 in ") ? kOnceAYear / std::stod(said.substr(5)) : 0;
    for (const auto& [name, once] : units) {
      if (said.ends_with(name)) read = once * std::stod(said);
    }
    REQUIRE(read >= bound * (1 - 1e-6));
    REQUIRE(read <= bound * 1.4);
  }
}

}  // namespace flatline::report
