#include "report/html/slider.hpp"

#include "found.hpp"
#include "support/catch.hpp"

using namespace flatline;
using namespace flatline::report;

namespace {

Slider timeouts() {
  Slider slider;
  slider.file = "trade_off.svg";
  slider.setting = "timeout";
  slider.stops = {{2, "2 s", 1.5, 2, {40, 30, 50}, ""},
                  {4.5, "4.5 s", 4, 4.5, {1.25, 1, 1.6}, ""},
                  {10, "10 s", 9.5, 10, {kAbsent, kAbsent, 0.02}, "10 s, the default"}};
  slider.chosen = 1;
  slider.nodes = 300;
  slider.within_s = 5;
  slider.monthly = 3;
  return slider;
}

}  // namespace

TEST_CASE("without scripts a slider shows what the chosen setting does") {
  const std::string html = slider_html(timeouts());
  for (const std::string part :
       {"<div class=\"controls\" hidden>", "min=\"2\" max=\"10\" step=\"2.5\" value=\"4.5\"",
        "id=\"within\">4.5 s<", "in 99 % of cases; 4 s on average", "id=\"alarms\">1.25<",
        "1 to 1.6", "id=\"cluster\">375<", "300 to 480", "10 s, the default"}) {
    INFO(part);
    CHECK(holds(html, part));
  }
  // For a desk and for a phone.
  CHECK(count(html, "<svg") == 2);
}

TEST_CASE("the script gets every setting, and no number where none was seen") {
  const std::string html = slider_html(timeouts());
  CHECK(holds(html, R"([[2,"2 s",1.5,2,40,30,50],[4.5,"4.5 s",4,4.5,1.25,1,1.6],)"
                    R"([10,"10 s",9.5,10,null,null,0.02]])"));
}

TEST_CASE("a slider's chart marks the chosen setting, the corner that was asked for, and bounds") {
  const std::string svg = slider_chart(timeouts()).svg->inline_text();
  CHECK(count(svg, "s0 pick") == 1);
  CHECK(count(svg, "class=\"asked\"") == 1);
  // None was seen at 10 s: a hollow point at the bound.
  CHECK(count(svg, "s0 hollow") == 1);
  CHECK(holds(svg, ">4.5 s<"));
}

TEST_CASE("assumed rates have one digit, and no band of theirs is called an interval") {
  Slider slider = timeouts();
  slider.stops[1].monthly = {1.25, 0.0004, 163};
  slider.stops[1].survives = "3.5 s";
  slider.stops[2].monthly = {0, 0, 2};
  slider.spread = Slider::Spread::machines;
  std::string html = slider_html(slider);
  for (const std::string part : {"id=\"alarms\">1<", "machines &lt; 0.001, on rough ones 200",
                                 "id=\"cluster\">400<", "id=\"survives\">3.5 s<", "\"band\""}) {
    INFO(part);
    CHECK(holds(html, part));
  }
  for (const std::string part : {"95 %", "none seen", "hollow"}) CHECK(!holds(html, part));
  slider.spread = Slider::Spread::assumed;
  slider.rate_name = "needless elections a month";
  html = slider_html(slider);
  CHECK(holds(html, "needless elections a month"));
  for (const std::string part : {"95 %", "band", "rough", "per node"}) CHECK(!holds(html, part));
}
