// Heartbeats one by one, and what each detector makes of them.

#include <algorithm>
#include <array>
#include <cmath>

#include "base/evenly.hpp"
#include "base/text.hpp"
#include "qos/fault_kinds.hpp"
#include "report/charts/charts.hpp"
#include "report/drawing/scene.hpp"

namespace flatline::report {
namespace {

constexpr double kBeatsLeft = 66;  // room for "arrived" and "threshold"
constexpr double kNameHeight = 16, kBeatsHeight = 42, kVerdictHeight = 17, kBetweenLanes = 12;
constexpr double kGaugeHeight = 48;
constexpr std::size_t kMostDrawnBeats = 400;

class BeatPainter {
 public:
  BeatPainter(const Timeline& t, const BeatWords& words, const Chart& chart, double width)
      : t_(t),
        words_(words),
        width_(width),
        x_(false, t.window_from, t.window_to, kBeatsLeft, width - 2),
        svg_(width, 0, chart.heading, chart.caption) {}

  Svg paint() {
    add_key();
    for (const Lane& lane : t_.lanes) add_lane(lane);
    svg_.line({kBeatsLeft, y_}, {width_ - 2, y_}, "axis");
    double free_from = 0;
    for (const Tick& tick : x_.ticks(TickText::seconds)) {
      const double at = x_.at(tick.value), half = label_width(tick.label) / 2;
      if (tick.value < 0) continue;
      svg_.line({at, y_}, {at, y_ + 4}, "axis");
      if (at - half < free_from || at + half > width_) continue;
      svg_.text({at, y_ + 18}, tick.label, "tick", Anchor::middle);
      free_from = at + half + 8;
    }
    y_ += 22;
    for (const std::string& line : label_lines(words_.axis, width_ - kBeatsLeft))
      svg_.text({(kBeatsLeft + width_) / 2, y_ += kNameHeight}, line, "tick", Anchor::middle);
    svg_.set_height(y_ + 8);
    return std::move(svg_);
  }

 private:
  [[nodiscard]] bool is_visible(double time) const {
    return time >= t_.window_from && time <= t_.window_to;
  }
  [[nodiscard]] bool is_visible(const Span& span) const {
    return span.to > t_.window_from && span.from < t_.window_to;
  }

  [[nodiscard]] bool has(std::string_view what, std::string_view merit = {}) const {
    const auto is_it = [&](const Span& span) { return span.what == what && span.merit == merit; };
    return std::any_of(t_.lanes.begin(), t_.lanes.end(), [&](const Lane& lane) {
      return std::any_of(lane.truth.begin(), lane.truth.end(), is_it) ||
             std::any_of(lane.suspicions.begin(), lane.suspicions.end(), is_it);
    });
  }

  void add_cross(Pixel at, double arm) {
    svg_.line({at.x - arm, at.y - arm}, {at.x + arm, at.y + arm}, "lost");
    svg_.line({at.x - arm, at.y + arm}, {at.x + arm, at.y - arm}, "lost");
  }

  // It explains only what the lanes have.
  void add_key() {
    Pixel at{2, 12};
    const auto entry = [&](std::string_view name) {
      constexpr double kSample = 20;
      const double needed = kSample + label_width(name);
      if (at.x + needed > width_) at = {2, at.y + kNameHeight + 2};
      svg_.text({at.x + kSample, at.y + 4}, name, "tick");
      const Pixel corner{at.x, at.y - 6};
      at.x += needed + 12;
      return corner;
    };
    const Pixel beat = entry("heartbeat");
    svg_.line({beat.x + 8, beat.y}, {beat.x + 8, beat.y + 12}, "beat");
    if (std::any_of(t_.lanes.begin(), t_.lanes.end(),
                    [](const Lane& lane) { return !lane.losses.empty(); })) {
      const Pixel lost = entry("lost");
      add_cross({lost.x + 8, lost.y + 6}, 4);
    }
    for (const qos::FaultFacts& kind : qos::kFaultKinds) {
      if (has(kind.key)) svg_.rect(entry(kind.noun.one), 16, 12, kind.key);
    }
    if (has("gray")) svg_.rect(entry(shade_name("gray")), 16, 12, "gray");  // as in timeline.csv
    for (const std::string state : {"suspected", "dead"}) {
      if (has(state)) svg_.rect(entry(state), 16, 12, "s7 " + state);
      for (const std::string merit : {"wrong", "right"}) {
        if (has(state, merit))
          svg_.rect(entry(merit + (state == "dead" ? "ly called dead" : "ly suspected")), 16, 12,
                    merit + " " + state);
      }
    }
    y_ = at.y + 12;
  }

  void add_span(const Span& span, double top, double height, std::string_view css,
                const std::string& what) {
    if (!is_visible(span)) return;
    const double left = x_.at(span.from);
    svg_.rect(
        {left, top}, std::max(1.5, x_.at(span.to) - left), height, css, "",
        what + " from " + readable_time(span.from) + " for " + readable_time(span.to - span.from));
  }

  [[nodiscard]] std::vector<double> places_of(const std::vector<double>& times) const {
    std::vector<double> all, out;
    for (const double time : times) {
      if (is_visible(time)) all.push_back(x_.at(time));
    }
    for (const std::size_t i : evenly(all.size(), kMostDrawnBeats)) out.push_back(all[i]);
    return out;
  }

  void add_beats(const Lane& lane) {
    svg_.text({kBeatsLeft - 6, y_ + 16}, "sent", "tick", Anchor::end);
    svg_.text({kBeatsLeft - 6, y_ + 34}, "arrived", "tick", Anchor::end);
    const std::vector<double> sends = places_of(lane.sends);
    svg_.strokes(sends, y_ + 6, y_ + 18, "beat");
    svg_.strokes(places_of(lane.arrivals), y_ + 24, y_ + 36, "beat");
    const double room = width_ / static_cast<double>(1 + sends.size());
    for (const double at : places_of(lane.losses))
      add_cross({at, y_ + 30}, std::clamp(room / 3, 1.5, 4.0));
    y_ += kBeatsHeight;
  }

  [[nodiscard]] const Gauge* gauge_of(std::size_t k) const {
    return k < words_.gauges.size() && words_.gauges[k] ? &*words_.gauges[k] : nullptr;
  }

  // The limit stands near the top, and the curve is cut off a little above it.
  void add_gauge(const Gauge& gauge) {
    double top = 0;
    for (const auto& [time, limit] : gauge.limit) top = std::max(top, 1.4 * limit);
    const Scale y(false, 0, top > 0 ? top : 1, y_ + kGaugeHeight, y_ + 5);
    const auto line = [&](const std::vector<std::pair<double, double>>& values) {
      std::vector<Pixel> points;
      for (std::size_t i = 0; i < values.size(); ++i) {
        const auto [time, value] = values[i];
        const auto [earlier, lower] = values[i > 0 ? i - 1 : 0];
        const auto between = [&, at = time, now = value, then = earlier,
                              old = lower](double share) {
          points.push_back({x_.at(then + share * (at - then)), y.at(old + share * (now - old))});
        };
        if (time < t_.window_from) continue;
        if (earlier < t_.window_from) between((t_.window_from - earlier) / (time - earlier));
        if (lower < top && value > top) between((top - lower) / (value - lower));
        const Pixel point{x_.at(time), y.at(value)};
        if (points.empty() ||
            std::hypot(point.x - points.back().x, point.y - points.back().y) > 0.5)
          points.push_back(point);
      }
      return points;
    };
    svg_.text({kBeatsLeft - 6, y_ + kGaugeHeight - 2}, gauge.name, "tick", Anchor::end);
    svg_.polyline(line(gauge.curve), "gauge s0");
    const std::vector<Pixel> limit = line(gauge.limit);
    svg_.polyline(limit, "limit");
    if (!limit.empty())
      svg_.text({kBeatsLeft - 6, std::min(limit.front().y + 4, y_ + kGaugeHeight - 16)},
                gauge.limit_name, "tick", Anchor::end);
    y_ += kGaugeHeight;
  }

  void add_verdicts(const Lane& lane, std::size_t k, const std::vector<std::string>& name) {
    const std::string& label = t_.labels[k];
    const auto place =
        std::find(words_.series.begin(), words_.series.end(), label) - words_.series.begin();
    const std::string colour = "s" + std::to_string(place % kSeriesCount);
    for (const std::string& line : name)
      svg_.text({kBeatsLeft, (y_ += kNameHeight) - 3}, line, "entry");
    if (const Gauge* gauge = gauge_of(k)) add_gauge(*gauge);
    svg_.line({kBeatsLeft, y_ + 7}, {width_ - 2, y_ + 7}, "grid");
    for (const bool dead : {false, true}) {
      for (const Span& span : lane.suspicions) {
        if (span.label == label && (span.what == "dead") == dead)
          add_span(span, y_ + 2, 10,
                   (span.merit.empty() ? colour : span.merit) + (dead ? " dead" : " suspected"),
                   label + " holds the node for " + span.what);
      }
    }
    y_ += kVerdictHeight;
  }

  void add_lane(const Lane& lane) {
    for (const std::string& line :
         label_lines(lane.monitored + " watched by " + lane.monitor, width_ - 4))
      svg_.text({2, y_ += kNameHeight}, line, "entry");
    y_ += 6;
    std::vector<std::vector<std::string>> names;
    double height = kBeatsHeight;
    for (std::size_t k = 0; k < t_.labels.size(); ++k) {
      names.push_back(label_lines(words_.rows.empty() ? t_.labels[k] : words_.rows[k],
                                  width_ - kBeatsLeft - 2));
      height += kNameHeight * static_cast<double>(names.back().size()) + kVerdictHeight +
                (gauge_of(k) != nullptr ? kGaugeHeight : 0);
    }
    for (const Span& span : lane.truth)
      add_span(span, y_, height, span.what,
               shade_name(span.what) + (span.label == lane.monitored ? "" : " of " + span.label));
    add_beats(lane);
    for (std::size_t k = 0; k < t_.labels.size(); ++k) add_verdicts(lane, k, names[k]);
    if (&lane != &t_.lanes.back()) y_ += kBetweenLanes;
  }

  const Timeline& t_;
  const BeatWords& words_;
  double width_;
  Scale x_;
  Svg svg_;
  double y_ = 0;
};

}  // namespace

std::string shade_name(std::string_view what) {
  if (const auto* kind = qos::fault_with_key(what == "gray" ? "gray_failure" : what))
    return kind->noun.one;
  if (what == "partition_other_side") return "partition, remaining nodes";
  std::string name(what);
  std::replace(name.begin(), name.end(), '_', ' ');
  return name;
}

Svg draw_beats(const Timeline& timeline, const BeatWords& words, const Chart& chart, double width) {
  Svg svg = BeatPainter(timeline, words, chart, width).paint();
  svg.set_palette(Palette::others);
  return svg;
}

std::string time_axis(const Timeline& t) {
  return t.origin.ns == 0 ? "time since the measurement began"
                          : "time since " + format_duration(t.origin) + " of the measurement";
}

Chart timeline_chart(const Timeline& t, const std::vector<std::string>& series, const Facts& facts,
                     const std::vector<std::string>& names) {
  Chart chart{
      "timeline.svg", t.recorded ? "The trace, beat by beat" : "One run, beat by beat", "", {}};
  if (t.lanes.empty() || t.window_to <= t.window_from) {
    chart.caption = "The results hold no timeline.";
    return chart;
  }
  const std::string where =
      t.origin.ns == 0
          ? "From " + readable_time(t.window_from) + " to " + readable_time(t.window_to)
          : readable_time(t.window_to - t.window_from) + " after " + format_duration(t.origin);
  chart.caption = where + (t.recorded ? " of what was measured" : " of the first run") +
                  ", around the first " + facts.alarm() +
                  " or crash if one was found: heartbeats, what "
                  "became of them, and when each detector suspected. Shaded: what was true. A bar "
                  "outside a crash is a " +
                  facts.alarm() + ".";
  if (t.hidden_lanes > 0) {
    chart.caption += " " + std::to_string(t.hidden_lanes) + " further pair" +
                     (t.hidden_lanes == 1 ? " is" : "s are") + " in timeline.csv.";
  }
  const BeatWords words{time_axis(t), series, names};
  chart.svg = draw_beats(t, words, chart, kWholeWidth);
  chart.phone = draw_beats(t, words, chart, kPhoneWidth);
  return chart;
}

}  // namespace flatline::report
