#include "report/html/slider.hpp"

#include <algorithm>
#include <cmath>

#include "base/text.hpp"
#include "flatline/base/check.hpp"
#include "report/html/page_parts.hpp"

namespace flatline::report {
namespace {

// On a phone letters of a chart made for a desk would be too small to read.
struct Paper {
  double width;
  double height;
  std::string_view css;
};
constexpr Paper kDesk{760, 400, "desk"};
constexpr Paper kPhone{kPhoneWidth, 340, "phone"};

constexpr const char* kHeading = "What each second buys";
constexpr double kLeast = 1.0 / 2;  // of the rarest rate seen: how far down the chart goes

constexpr double kLeastAssumed = 0.001;  // a month; no assumption tells rarer rates apart

bool is_assumed(const Slider& slider) {
  return slider.spread != Slider::Spread::interval;
}

// The slider as its chart shows it: assumed rates end at kLeastAssumed.
Slider as_drawn(Slider slider) {
  for (Stop& stop : slider.stops) {
    for (double* rate : {&stop.monthly.mean, &stop.monthly.lo, &stop.monthly.hi}) {
      if (is_assumed(slider) && *rate < kLeastAssumed) *rate = kLeastAssumed;
    }
  }
  return slider;
}

std::string rate_name(const Slider& slider) {
  return slider.rate_name.empty() ? "false alarms per node per month" : slider.rate_name;
}

double drawn_rate(const Stop& stop) {
  return stop.monthly.mean > 0 ? stop.monthly.mean : stop.monthly.hi;
}

// Where a setting lies; those that never notice a crash lie nowhere.
bool can_be_drawn(const Stop& stop) {
  return std::isfinite(stop.p99_s) && stop.p99_s > 0 && drawn_rate(stop) > 0;
}

bool has_estimate(const Stop& stop) {
  return can_be_drawn(stop) && stop.estimate > 0;
}

struct SliderAxes {
  Scale x;
  Scale y;
};

SliderAxes axes_of(const Slider& slider, const Frame& f) {
  std::vector<double> xs, ys;
  double least = 0;
  for (const Stop& stop : slider.stops) {
    if (!can_be_drawn(stop)) continue;
    xs.push_back(stop.p99_s);
    ys.push_back(drawn_rate(stop));
    if (slider.spread == Slider::Spread::machines)
      ys.insert(ys.end(), {stop.monthly.lo, stop.monthly.hi});
    least = least == 0 ? drawn_rate(stop) : std::min(least, drawn_rate(stop));
  }
  ys.push_back(least * kLeast);
  for (const Stop& stop : slider.stops) {
    if (has_estimate(stop)) ys.push_back(stop.estimate);
  }
  if (slider.within_s > 0) xs.push_back(slider.within_s);
  if (slider.monthly > 0) ys.push_back(slider.monthly);
  return {log_scale_over(xs, f.left, f.right), log_scale_over(ys, f.bottom, f.top)};
}

// The corner that was asked for.
void draw_corner(Svg& svg, const Slider& slider, const SliderAxes& axes, const Frame& f) {
  const double right = slider.within_s > 0 ? axes.x.at(slider.within_s) : f.right;
  const double top = slider.monthly > 0 ? axes.y.at(slider.monthly) : f.top;
  if (!(slider.within_s > 0) && !(slider.monthly > 0)) return;
  svg.rect({f.left, top}, right - f.left, f.bottom - top, "asked");
}

void draw_curve(Svg& svg, const Slider& slider, const SliderAxes& axes, const Frame& f) {
  std::vector<Pixel> line, band, lower;
  for (const Stop& stop : slider.stops) {
    if (!can_be_drawn(stop)) continue;
    const double x = axes.x.at(stop.p99_s);
    if (stop.monthly.mean > 0) {
      line.push_back({x, axes.y.at(stop.monthly.mean)});
      band.push_back({x, axes.y.at(std::fmax(stop.monthly.hi, stop.monthly.mean))});
      const double least = stop.monthly.lo > 0 ? axes.y.at(stop.monthly.lo) : f.bottom;
      lower.push_back({x, std::min(f.bottom, least)});
    } else {
      band.push_back({x, axes.y.at(stop.monthly.hi)});
      lower.push_back({x, f.bottom});
    }
  }
  band.insert(band.end(), lower.rbegin(), lower.rend());
  if (slider.spread != Slider::Spread::assumed) svg.area(band, "band");
  if (line.size() > 1) svg.polyline(line, "s0 curve");
}

void draw_estimate(Svg& svg, const Slider& slider, const SliderAxes& axes) {
  std::vector<Pixel> line;
  for (const Stop& stop : slider.stops) {
    if (!has_estimate(stop)) continue;
    line.push_back({axes.x.at(stop.p99_s), axes.y.at(stop.estimate)});
    if (&stop == &slider.stops[slider.chosen])
      svg.marker(line.back(), 1, "s1", "the estimate for " + stop.name);
  }
  if (line.size() < 2) return;
  svg.polyline(line, "s1 curve dash1");
  svg.text({line.back().x - 6, line.back().y + 16}, "estimate", "label", Anchor::end);
}

// Names stand beside their points, none on top of another.
void draw_names(Svg& svg, const Slider& slider, const SliderAxes& axes, const Frame& f) {
  std::vector<Pixel> taken;
  const auto draw = [&](const Stop& stop, const std::string& text, bool is_chosen) {
    const Pixel at{axes.x.at(stop.p99_s), axes.y.at(drawn_rate(stop))};
    const bool none = !(stop.monthly.mean > 0);
    svg.marker(at, 0, is_chosen ? "pick" : none ? "hollow" : "dot", text);
    const bool is_left = at.x + 12 + text_width(text) > f.right;
    for (const Pixel& other : taken) {
      if (std::fabs(other.y - at.y) < 16 && std::fabs(other.x - at.x) < 110) return;
    }
    taken.push_back(at);
    svg.text({at.x + (is_left ? -11 : 11), std::max(f.top + 12, at.y - 7)}, text,
             is_chosen ? "label strong" : "label", is_left ? Anchor::end : Anchor::start);
  };
  const Stop& chosen = slider.stops[slider.chosen];
  if (can_be_drawn(chosen)) draw(chosen, chosen.name, true);
  for (const Stop& stop : slider.stops) {
    if (!stop.label.empty() && &stop != &chosen && can_be_drawn(stop))
      draw(stop, stop.label, false);
  }
}

std::string caption_of(const Slider& slider) {
  const bool none = std::any_of(slider.stops.begin(), slider.stops.end(),
                                [](const Stop& stop) { return !(stop.monthly.mean > 0); });
  std::string out = "Each point of the line is " +
                    (slider.setting == "setting" ? "a setting" : "a value of " + slider.setting) +
                    ": how soon it detects a crash, and how often it calls a healthy node dead. "
                    "Further down and further left is better";
  if (slider.within_s > 0 || slider.monthly > 0) out += "; the shaded corner is what was asked for";
  if (slider.spread == Slider::Spread::assumed) return out + ". The rates rest on assumptions.";
  if (slider.spread == Slider::Spread::machines)
    return out + ". The rates are assumed. The band reaches from calm to rough machines.";
  out += ". The band is the 95 % interval of the rate.";
  if (std::ranges::any_of(slider.stops, has_estimate))
    out += " The dashed line is a cautious estimate from the longest silences.";
  return none ? out +
                    " A hollow point: no false alarm was seen, and the true rate is there or below."
              : out;
}

Svg draw(const Slider& given, const Paper& paper) {
  const Slider slider = as_drawn(given);
  const Frame f{72, 14, paper.width - 16, paper.height - 54};
  Svg svg(paper.width, paper.height, kHeading, caption_of(slider));
  const SliderAxes axes = axes_of(slider, f);
  draw_corner(svg, slider, axes, f);
  draw_axes(svg, f, axes.x, TickText::seconds, "Detection time (p99)", axes.y, TickText::number,
            rate_name(slider));
  draw_curve(svg, slider, axes, f);
  draw_estimate(svg, slider, axes);
  draw_names(svg, slider, axes, f);
  return svg;
}

std::string short_json(double value) {
  constexpr int kDigits = 4;
  return std::isfinite(value) ? format_number(value, kDigits) : "null";
}

// What the script shows, by stop: [value, name, mean, p99, alarms, least, most], and
// then the texts for the pause that it survives, for p99 and for the mean, if it has them.
std::string stops_json(const Slider& slider) {
  std::string out = "[";
  for (const Stop& stop : slider.stops) {
    out += (out.size() > 1 ? "," : "") + std::string("[") + format_number(stop.value, 9) + "," +
           script_text(stop.name);
    for (const double number :
         {stop.mean_s, stop.p99_s, stop.monthly.mean, stop.monthly.lo, stop.monthly.hi})
      out += "," + short_json(number);
    out +=
        (stop.survives.empty() && stop.within.empty()
             ? ""
             : "," + script_text(stop.survives) + "," + script_text(stop.within)) +
        (stop.within.empty() || stop.on_average.empty() ? "" : "," + script_text(stop.on_average)) +
        "]";
  }
  return out + "]";
}

std::string card(const std::string& above, const std::string& id, const std::string& figure,
                 const std::string& below) {
  return "<div class=\"card\"><p class=\"role\">" + above + "</p><p class=\"big\" id=\"" + id +
         "\">" + escaped(figure) + "</p><p class=\"role\" id=\"" + id + "-more\">" +
         escaped(below) + "</p></div>\n";
}

std::string assumed_text(double rate) {
  return rate >= kLeastAssumed ? plain_number(in_digits(rate, 1)) : "< 0.001";
}

// As the page's script writes them: see `figures` there.
std::string rate_card(const std::string& above, const std::string& id, const Estimate& e,
                      Slider::Spread spread) {
  if (spread == Slider::Spread::assumed) return card(above, id, assumed_text(e.mean), "assumed");
  if (spread == Slider::Spread::machines)
    return card(above, id, assumed_text(e.mean),
                "assumed; on calm machines " + assumed_text(e.lo) + ", on rough ones " +
                    assumed_text(e.hi));
  if (!(e.mean > 0))
    return card(above, id, "none seen",
                e.hi > 0 ? "at most " + plain_number(rounded_up(e.hi)) : "");
  return card(above, id, plain_number(e.mean),
              e.has_lo() && e.has_hi() ? plain_number(e.lo) + " to " + plain_number(e.hi) : "");
}

Estimate times(const Estimate& e, double factor) {
  return {e.mean * factor, e.lo * factor, e.hi * factor};
}

// The least difference between two values, so that each can be reached.
double step_of(const Slider& slider) {
  FLATLINE_CHECK(slider.stops.size() > 1 && slider.chosen < slider.stops.size(),
                 "a slider has somewhere to go");
  double step = slider.stops.back().value - slider.stops.front().value;
  for (std::size_t i = 1; i < slider.stops.size(); ++i)
    step = std::min(step, slider.stops[i].value - slider.stops[i - 1].value);
  FLATLINE_CHECK(step > 0, "a slider's values ascend");
  return step;
}

}  // namespace

Chart slider_chart(const Slider& slider) {
  Chart chart{slider.file, kHeading, caption_of(slider), {}};
  chart.svg = draw(slider, kDesk);
  return chart;
}

std::string slider_html(const Slider& slider) {
  const Stop& stop = slider.stops[slider.chosen];
  const Estimate all = times(stop.monthly, slider.nodes);
  const std::string nodes = format_number(slider.nodes, 9);
  std::string out = section_opening("slider", kHeading, "slider");
  out += "<div class=\"controls\" hidden><label for=\"dial\">" + escaped(slider.setting) +
         " <output id=\"setting\" for=\"dial\">" + escaped(stop.name) +
         "</output></label><input type=\"range\" id=\"dial\" min=\"" +
         format_number(slider.stops.front().value, 9) + "\" max=\"" +
         format_number(slider.stops.back().value, 9) + "\" step=\"" +
         format_number(step_of(slider), 9) + "\" value=\"" + format_number(stop.value, 9) +
         "\"></div>\n<div class=\"cards\" aria-live=\"polite\">\n";
  out += card("a crash is detected within", "within",
              stop.within.empty() ? readable_time(stop.p99_s) : stop.within,
              "in 99 % of cases; " +
                  (stop.on_average.empty() ? readable_time(stop.mean_s) : stop.on_average) +
                  " on average");
  if (!stop.survives.empty())
    out += card("it survives a pause of", "survives", stop.survives, "in 99 % of cases");
  out += rate_card(escaped(rate_name(slider)), "alarms", stop.monthly, slider.spread);
  if (slider.rate_name.empty()) {
    out += rate_card(
        "a month on <input type=\"number\" id=\"nodes\" aria-label=\"nodes\" min=\"1\" value=\"" +
            nodes + "\" readonly> node" + (slider.nodes == 1 ? "" : "s"),
        "cluster", all, slider.spread);
  }
  out += "</div>\n<figure id=\"" + id_of(slider.file) + "\">\n";
  for (const Paper& paper : {kDesk, kPhone})
    out += "<div class=\"" + std::string(paper.css) + "\">" + draw(slider, paper).inline_text() +
           "</div>\n";
  out += caption_html(caption_of(slider)) + "</figure>\n";
  std::string spread;
  if (is_assumed(slider))
    spread = slider.spread == Slider::Spread::machines ? " data-spread=\"machines\""
                                                       : " data-spread=\"assumed\"";
  return out + "<script type=\"application/json\"" + spread + " id=\"stops\">" +
         stops_json(slider) + "</script>\n</section>\n";
}

}  // namespace flatline::report
