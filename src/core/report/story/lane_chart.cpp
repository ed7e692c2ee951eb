// Draws a run with time across and a lane for each node.

#include <algorithm>
#include <cmath>
#include <set>

#include "base/evenly.hpp"
#include "report/drawing/chart_layout.hpp"
#include "report/drawing/scene.hpp"
#include "report/story/story_page.hpp"

namespace flatline::report {
namespace {

constexpr double kLaneHeight = 24, kFullBar = 18, kLeastBar = 3, kLaneText = 17;
constexpr std::array kBarClasses{"wrong suspected", "wrong dead", "right suspected", "right dead"};
constexpr std::array kBarNames{"wrongly suspected", "wrongly called dead", "rightly suspected",
                               "rightly called dead"};

// Round times of a clock, of which at most `most` lie in a span of this length.
double clock_step(double length, double most) {
  for (const double step : {1, 2, 5, 10, 15, 30, 60, 120, 300, 600, 900, 1800, 3600, 7200, 10800,
                            21600, 43200, 86400}) {
    if (length / step <= most && length > 3) return step;
  }
  const double unit = length > 3 ? 86400 : 1;
  const std::vector<double> ticks = linear_ticks(0, length / unit, static_cast<int>(most / 1.5));
  return ticks.size() > 1 ? unit * (ticks[1] - ticks[0]) : length;
}

class LanePainter {
 public:
  LanePainter(const LaneChart& chart, double width)
      : chart_(chart),
        width_(width),
        left_(gutter(chart, width)),
        x_(false, chart.from, chart.to, left_, width - 2),
        svg_(width, 0, chart.heading, chart.caption) {}

  Svg paint() {
    add_key();
    add_marks();
    for (const LanePanel& panel : chart_.panels) add_panel(panel);
    if (chart_.origin)
      svg_.text({(left_ + width_) / 2, y_ += 10}, "time since the fault began", "tick",
                Anchor::middle);
    svg_.set_height(y_ + 6);
    return std::move(svg_);
  }

 private:
  static double gutter(const LaneChart& chart, double width) {
    double widest = 0;
    for (const LanePanel& panel : chart.panels) {
      for (const NodeLane& lane : panel.lanes) widest = std::max(widest, label_width(lane.name));
    }
    return std::min(widest, width / 3) + 10;
  }

  // The key explains only what the lanes have.
  void add_key() {
    std::set<std::size_t> bars;
    std::set<std::string> shades;
    bool has_actions = false, has_messages = false;
    for (const LanePanel& panel : chart_.panels) {
      for (const NodeLane& lane : panel.lanes) {
        for (std::size_t b = 0; b < lane.bars.size(); ++b) {
          if (!lane.bars[b].empty()) bars.insert(b);
        }
        for (const Shade& shade : lane.shades) shades.insert(shade.what);
        has_actions = has_actions || !lane.actions.empty();
        has_messages = has_messages || !lane.sends.empty();
      }
    }
    LegendFlow flow({2, 4}, width_, 12, kLaneText + 1);
    const auto entry = [&](std::string_view name) {
      constexpr double kLegendSample = 20;
      const Pixel at = flow.place(kLegendSample + label_width(name));
      svg_.text({at.x + kLegendSample, at.y + 10}, name, "tick");
      y_ = at.y + kLaneText;
      return at;
    };
    for (const std::string& what : shades) svg_.rect(entry(shade_name(what)), 16, 12, what);
    for (const std::size_t b : bars) svg_.rect(entry(kBarNames[b]), 16, 12, kBarClasses[b]);
    if (has_actions) add_action(entry(chart_.action), 8);
    if (!has_messages) return;
    const Pixel sent = entry("message");
    svg_.strokes({sent.x + 8}, sent.y, sent.y + 12, "beat");
    const Pixel lost = entry("lost");
    svg_.strokes({lost.x + 8}, lost.y, lost.y + 12, "lost");
  }

  void add_action(Pixel corner, double shift) {
    const double x = corner.x + shift;
    svg_.area({{x - 6, corner.y}, {x + 6, corner.y}, {x, corner.y + 11}}, "pick");
  }

  // The names of faults stand in two rows above the first panel. One without room is left out.
  void add_marks() {
    std::array rows{LabelSpacing(8), LabelSpacing(8)};
    std::size_t used = 0;
    for (const auto& [time, name] : chart_.marks) {
      const double at = x_.at(time), half = label_width(name) / 2;
      const double centre = std::max(half, std::min(at, width_ - half));
      for (std::size_t row = 0; row < rows.size(); ++row) {
        if (!rows[row].reserve(centre, 2 * half)) continue;
        marks_.push_back({at, centre, row, &name});
        used = std::max(used, row + 1);
        break;
      }
    }
    mark_height_ = used == 0 ? 0 : 6 + kLaneText * static_cast<double>(used);
  }

  void add_panel(const LanePanel& panel) {
    for (const std::string& line : label_lines(panel.title, width_ - 4, LabelRole::title))
      svg_.text({2, y_ += kLaneText + 3}, line, "head");
    y_ += 4 + std::exchange(mark_height_, 0);
    for (const Mark& mark : std::exchange(marks_, {})) {
      const double base = y_ - 8 - kLaneText * static_cast<double>(mark.row);
      svg_.text({mark.centre, base}, *mark.name, "entry", Anchor::middle);
      svg_.line({mark.at, y_ - 6}, {mark.at, y_}, "pointer");
    }
    add_axis(y_, y_ + kLaneHeight * static_cast<double>(panel.lanes.size()));
    for (const NodeLane& lane : panel.lanes) add_lane(lane);
    y_ += 24;
  }

  void add_axis(double top, double bottom) {
    const double origin = chart_.origin.value_or(0), length = chart_.to - chart_.from;
    const double step = clock_step(length, (width_ - left_) / 62);
    LabelSpacing spacing(8);
    for (double n = std::ceil((chart_.from - origin) / step); origin + n * step <= chart_.to; ++n) {
      const double at = x_.at(origin + n * step);
      const std::string label = chart_.origin || step >= 86400 || step < 0.1
                                    ? (n == 0 ? "0" : exact_time(n * step))
                                    : clock_time(n * step, chart_.to);
      const double half = label_width(label) / 2, centre = std::min(at, width_ - half);
      svg_.line({at, top}, {at, bottom + 4}, "grid");
      if (n >= 0 && spacing.reserve(centre, 2 * half))
        svg_.text({centre, bottom + 17}, label, "tick", Anchor::middle);
    }
  }

  void add_lane(const NodeLane& lane) {
    const double base = y_ + kLaneHeight;
    constexpr double kLetter = 6.2;
    svg_.text({left_ - 6, base - 7},
              shortened_in_middle(lane.name, static_cast<std::size_t>(width_ / 3 / kLetter)),
              "tick", Anchor::end);
    const auto add_shades = [&](bool are_leads) {
      for (const Shade& shade : lane.shades) {
        if ((shade.what == "leads") != are_leads) continue;
        const double left = x_.at(shade.from);
        svg_.rect({left, y_ + (are_leads ? 9 : 1)}, std::max(2.0, x_.at(shade.to) - left),
                  are_leads ? 7 : kLaneHeight - 1, shade.what, "",
                  shade_name(shade.what) + " for " + readable_time(shade.to - shade.from));
      }
    };
    add_shades(false);
    for (std::size_t b = 0; b < lane.bars.size(); ++b) add_bar(lane.bars[b], base, kBarClasses[b]);
    add_shades(true);
    svg_.strokes(places_of(lane.sends), y_ + 4, base - 11, "beat");
    svg_.strokes(places_of(lane.losses), base - 10, base - 2, "lost");
    for (const std::size_t i : evenly(lane.actions.size(), 100))
      add_action({x_.at(lane.actions[i]), y_ + 1}, 0);
    for (const LaneTip& tip : lane.tips)
      svg_.rect({x_.at(tip.from), y_}, x_.at(tip.to) - x_.at(tip.from), kLaneHeight, "hit", "",
                tip.text);
    svg_.line({left_, base}, {width_ - 2, base}, "grid");
    y_ = base;
  }

  // At most one for each pixel.
  [[nodiscard]] std::vector<double> places_of(const std::vector<double>& times) const {
    std::vector<double> places;
    for (const double time : times) {
      if (places.empty() || x_.at(time) - places.back() >= 1) places.push_back(x_.at(time));
    }
    return places;
  }

  // On a narrow screen, neighbouring columns are drawn as one.
  void add_bar(const std::vector<double>& shares, double base, std::string_view css) {
    const double column = (width_ - 2 - left_) / static_cast<double>(shares.size());
    const auto together = static_cast<std::size_t>(std::ceil(1.3 / column));
    std::vector<Pixel> outline;
    double before = 0;
    for (std::size_t c = 0; !shares.empty() && c < shares.size() + together; c += together) {
      const std::size_t first = std::min(c, shares.size());
      double share = 0;
      for (std::size_t i = first; i < std::min(c + together, shares.size()); ++i)
        share = std::max(share, shares[i]);
      const double height = share > 0 ? std::max(kLeastBar, share * kFullBar) : 0;
      if (height == before) continue;
      const double x = left_ + column * static_cast<double>(first);
      outline.insert(outline.end(), {{x, base - before}, {x, base - height}});
      before = height;
    }
    svg_.area(outline, css);
  }

  struct Mark {
    double at = 0, centre = 0;
    std::size_t row = 0;
    const std::string* name = nullptr;
  };

  const LaneChart& chart_;
  double width_, left_;
  Scale x_;
  Svg svg_;
  std::vector<Mark> marks_;
  double mark_height_ = 0, y_ = 0;
};

}  // namespace

Chart lane_chart(const LaneChart& lanes) {
  return {lanes.file, lanes.heading, lanes.caption, LanePainter(lanes, kWholeWidth).paint(),
          LanePainter(lanes, kPhoneWidth).paint()};
}

}  // namespace flatline::report
