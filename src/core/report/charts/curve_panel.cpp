// Lays out one panel of the chart of false alarms against detection time. Both axes are
// logarithmic, so rates that are zero or too low to plot stand in a "strip" below the plot.
#include <algorithm>
#include <cmath>
#include <tuple>
#include <utility>

#include "base/rates.hpp"
#include "conclusion/curves/lines.hpp"
#include "conclusion/grid/grid_roles.hpp"
#include "report/charts/curve_paths.hpp"
#include "report/drawing/chart_layout.hpp"
#include "report/drawing/label_placer.hpp"
#include "report/drawing/thinning.hpp"
#include "report/text/alarm_words.hpp"
#include "report/text/grid_words.hpp"

namespace flatline::report {
namespace {

constexpr double kTextLine = 16, kTitleLine = 19, kStripRow = 19, kAboveStrip = 7;
constexpr double kMarkRadius = 4.5, kSpeckRadius = 2;
constexpr double kDenseBelow = 20, kLabelEvery = 64;  // pixels between the points of a line
constexpr double kNarrowPanel = 400;

double distance_between(Pixel a, Pixel b) {
  return std::hypot(a.x - b.x, a.y - b.y);
}

class PanelPainter {
 public:
  PanelPainter(const Curves& curves, const ShownPanel& panel, double width)
      : curves_(curves), grid_(*curves.grid), panel_(panel), width_(width) {}

  /// With `has_legend`, a legend names the lines or points. Without it, each point gets its name
  /// beside it, and the result is empty if a name finds no room.
  std::optional<Scene> paint(bool has_legend) {
    scene_.width = width_;
    add_heading();
    if (panel_.detector || panel_.has_fronts) add_legend();
    lay_out(scene_.height + 8);
    wanted_ = add_axes(scene_, curves_, panel_, {plot_, strip_, is_narrow()});
    for (const ShownLine& line : panel_.lines) add_points(line);
    if (curves_.has_bands) curves_.reach > 0 ? add_backed_band() : add_intervals();
    for (const ShownLine& line : panel_.lines) add_curve(line);
    add_marks();
    add_reach();
    label_answer();
    // Another label at the top of the strip would read as that of a mark in it.
    if (strip_.bottom > strip_.top)
      placer_.add_box({strip_.left, plot_.bottom + 2, strip_.right, first_row_ - 3});
    if (!has_legend && !name_points()) return std::nullopt;
    label_bests();
    label_values();
    label_wanted();
    if (has_legend && !panel_.detector && !panel_.has_fronts) add_legend();
    return std::move(scene_);
  }

 private:
  struct Placed {
    const MeasuredSetting* point;
    const ShownLine* line;
    Pixel at;
    bool is_marked;  // otherwise a small dot without a label
  };

  [[nodiscard]] bool has_ring(const Placed& one) const {
    return one.point == panel_.choice ||
           (one.point == one.line->best && curves_.palette != Palette::detectors);
  }
  [[nodiscard]] bool is_narrow() const { return width_ < kNarrowPanel && !curves_.is_for_print; }
  [[nodiscard]] Scale upright() const {
    return {true, curves_.rate_lo, curves_.rate_hi, plot_.bottom, plot_.top};
  }

  [[nodiscard]] bool is_in_strip(const ShownLine& line) const {
    return std::any_of(line.points.begin(), line.points.end(), [&](const MeasuredSetting* p) {
      return curves_.is_drawn(*p) && curves_.is_below(*p);
    });
  }

  void add_heading() {
    double y = 0;
    for (const std::string& line : label_lines(panel_.title, width_ - 2, LabelRole::title))
      scene_.labels.push_back({LabelRole::title, {1, (y += kTitleLine) - 3}, line});
    std::string name = capitalised(alarm_word(grid_)) + "s of " + rate_unit(grid_);
    name += curves_.scope_of(&MeasuredSetting::rate).heading();
    if (curves_.worst_cases && grid_.conditions.size() > 1)
      name += ", worst of all " + condition_word(grid_) + "s";
    if (grid_.is_estimated) name += only_counted(grid_) > 0 ? " (some estimated)" : " (estimated)";
    if (panel_.detector) name += ", by " + grid_.table.parameters[dial_of(grid_, panel_)].name;
    for (const std::string& line : label_lines(name, width_ - 2))
      scene_.labels.push_back({LabelRole::tick, {1, (y += kTextLine) - 1}, line});
    scene_.height = y + 4;
  }

  void lay_out(double top) {
    const double left = is_narrow() ? 62 : 104;
    plot_ = {left, top, width_ - 2, top + std::clamp(0.76 * width_, 280.0, 390.0)};
    // The strips of all panels have the same height, so that their axes line up.
    std::ptrdiff_t rows = 0;
    std::size_t note_lines = 0;
    for (const ShownPanel& panel : curves_.panels) {
      note_lines = std::max(note_lines, strip_note(curves_, panel, plot_).size());
      const MeasuredSetting* const current = curves_.current_in(panel);
      const bool has_guest =
          current != nullptr && !current->always_suspects && curves_.is_below(*current);
      rows = std::max(rows, (has_guest ? 1 : 0) +
                                std::ranges::count_if(panel.lines, [&](const ShownLine& line) {
                                  return is_in_strip(line);
                                }));
    }
    constexpr double kBelowPlot = 70, kLowestPlot = 220;  // the strip's note, and the times
    const double room = curves_.most_height - kBelowPlot - kStripRow * static_cast<double>(rows);
    plot_.bottom = std::clamp(room, top + kLowestPlot, plot_.bottom);
    const double notes = kTextLine * static_cast<double>(note_lines) + 4;
    const double strip =
        rows > 0 ? kAboveStrip + notes + kStripRow * static_cast<double>(rows) + 4 : 0;
    if (curves_.height)
      plot_.bottom = std::max(top + kLowestPlot, *curves_.height - kTimeAxisHeight - strip);
    strip_ = {left, plot_.bottom + (rows > 0 ? kAboveStrip : 0), plot_.right, plot_.bottom + strip};
    first_row_ = strip_.top + notes;
    placer_ = LabelPlacer({plot_.left + 1, plot_.top - 4, plot_.right, strip_.bottom});
    for (const std::string& note : strip_note(curves_, panel_, plot_))
      note_right_ = std::max(note_right_, plot_.left + label_width(note) + 8);
    if (rows > 0) {
      placer_.add_box({plot_.left, plot_.bottom + 2, note_right_, first_row_ - 3});
      placer_.add_line({{plot_.left, plot_.bottom + kAboveStrip / 2},
                        {plot_.right, plot_.bottom + kAboveStrip / 2}});
    }
  }

  // On a dense line, only points that are some way apart get a mark and a label.
  void add_points(const ShownLine& line) {
    const double strip_y = first_row_ + kStripRow * (strip_rows_ + 0.5);
    if (is_in_strip(line)) ++strip_rows_;
    std::vector<Placed> own;
    double length = 0;
    for (const MeasuredSetting* point : line.points) {
      if (!curves_.is_drawn(*point) || curves_.is_above(*point)) continue;
      const Pixel at{paths_.across().at(point->time.mean),
                     curves_.is_below(*point) ? strip_y : upright().at(point->rate.mean)};
      if (!own.empty()) length += std::fabs(at.x - own.back().at.x);
      own.push_back({point, &line, at, true});
    }
    if (curves_.has_stops) add_stops(line, own);
    constexpr std::size_t kManyPoints = 14;
    const bool is_dense =
        own.size() > kManyPoints &&
        (curves_.reach > 0 || length < kDenseBelow * static_cast<double>(own.size()));
    const auto chosen = std::find_if(own.begin(), own.end(),
                                     [&](const Placed& p) { return p.point == panel_.choice; });
    std::optional<Pixel> last_marked, last_drawn;
    bool has_strip_mark = false;
    for (Placed& one : own) {
      const auto is_near = [&](Pixel other) {
        return distance_between(one.at, other) < kLabelEvery;
      };
      if (is_dense && !has_ring(one) && one.point != panel_.survivor)
        one.is_marked = !(last_marked && is_near(*last_marked)) &&
                        !(chosen != own.end() && is_near(chosen->at));
      // The fastest setting in the strip always gets a mark, because readers look for it.
      if (curves_.is_below(*one.point) && !std::exchange(has_strip_mark, true))
        one.is_marked = true;
      if (one.is_marked) last_marked = one.at;
      if (!one.is_marked && last_drawn && distance_between(one.at, *last_drawn) < 2 * kSpeckRadius)
        continue;
      last_drawn = one.at;
      points_.push_back(one);
    }
  }

  [[nodiscard]] bool has_wide_band(const ShownLine& line) const {
    constexpr double kWideBand = 40;
    constexpr std::ptrdiff_t kSeveral = 3;
    return std::count_if(points_.begin(), points_.end(), [&](const Placed& one) {
             if (one.line != &line || curves_.is_below(*one.point)) return false;
             const std::vector<Pixel> ends = paths_.band_of({one.point});
             return ends.back().y - ends.front().y > kWideBand;
           }) >= kSeveral;
  }

  // Wide bands of several lines would merge into one colour, so such lines get whiskers.
  void add_intervals() {
    const auto is_wide = [&](const ShownLine& line) { return has_wide_band(line); };
    const bool would_merge = std::count_if(panel_.lines.begin(), panel_.lines.end(), is_wide) > 1;
    for (const ShownLine& line : panel_.lines) {
      if (would_merge && is_wide(line)) {
        for (const Placed& one : points_) {
          if (one.line == &line && one.is_marked && !curves_.is_below(*one.point))
            scene_.shapes.push_back({ShapeRole::whisker, paths_.band_of({one.point}), line.series});
        }
        continue;
      }
      for (const auto& run : paths_.runs_of(line))
        scene_.shapes.push_back({run.size() == 1 ? ShapeRole::whisker : ShapeRole::band,
                                 paths_.band_of(run), line.series});
    }
  }

  // The record makes all lines of a fitted scenario unsure in the same way, so one band serves.
  void add_backed_band() {
    const auto chosen = std::ranges::find_if(panel_.lines, [&](const ShownLine& line) {
      return std::ranges::contains(line.points, panel_.choice);
    });
    if (chosen == panel_.lines.end()) return;
    for (std::vector<const MeasuredSetting*> run : paths_.runs_of(*chosen)) {
      std::erase_if(run, [](const MeasuredSetting* point) { return point->is_assumed; });
      if (run.size() < 2) continue;
      scene_.shapes.push_back({ShapeRole::band, paths_.band_of(run), chosen->series});
      return;
    }
  }

  [[nodiscard]] double reach_y() const {
    return curves_.reach > 0 ? upright().at(curves_.reach) : HUGE_VAL;
  }

  void add_reach() {
    const double y = reach_y();
    if (y < plot_.top || y > plot_.bottom - kTextLine) return;
    scene_.shapes.push_back({ShapeRole::axis, {{plot_.left, y}, {plot_.right, y}}});
    for (const auto& [x, anchor] :
         {std::pair(plot_.right - 2, Anchor::end), {plot_.left + 5, Anchor::start}}) {
      if (add_if_free({LabelRole::tick, {x, y + 14}, "too rare for the record", anchor})) return;
    }
  }

  bool add_if_free(const SceneLabel& label) {
    const Frame box = box_of(label);
    if (!placer_.is_free(box) || placer_.lines_through(box) > 0) return false;
    placer_.add_box(box);
    scene_.labels.push_back(label);
    return true;
  }

  // Dashes lead from the end of a line to its next setting, which has only a bound.
  void lead_into_strip(const ShownLine& line, std::optional<Pixel> end) {
    for (const Placed& one : points_) {
      if (one.line != &line) continue;
      const bool is_later = !end || one.at.x >= end->x;
      if (!curves_.is_below(*one.point)) {
        if (is_later && !std::ranges::contains(line.apart, one.point)) end = one.at;
      } else if (end && is_later) {
        const Pixel corner{one.at.x, strip_.top};
        scene_.shapes.push_back({ShapeRole::unbacked, {*end, corner}, line.series});
        placer_.add_line({*end, corner});
        // The dashes go on only where they cross neither the note nor another row of the strip.
        if (corner.x > note_right_ && one.at.y < first_row_ + kStripRow) {
          scene_.shapes.back().points.push_back(one.at);
          placer_.add_line({corner, one.at});
        }
        return;
      }
    }
  }

  // The listed points and those that were measured between them, from left to right.
  void add_stops(const ShownLine& line, const std::vector<Placed>& listed) {
    std::vector<std::pair<Pixel, std::string>> all;
    all.reserve(listed.size() + line.curve.size());
    for (const Placed& one : listed) all.emplace_back(one.at, point_tip(curves_, *one.point));
    for (const MeasuredSetting& point : line.curve) {
      if (point.is_listed || !curves_.is_drawn(point) || curves_.is_below(point) ||
          curves_.is_above(point))
        continue;
      all.emplace_back(Pixel{paths_.across().at(point.time.mean), upright().at(point.rate.mean)},
                       point_tip(curves_, point, unlisted_name(grid_, point)));
    }
    if (all.empty()) return;
    std::ranges::stable_sort(all, {}, [](const auto& one) { return one.first.x; });
    SceneShape stops{ShapeRole::stops, {}, line.series, line.name};
    for (auto& [at, reading] : all) {
      stops.points.push_back(at);
      stops.readings.push_back(std::move(reading));
    }
    scene_.shapes.push_back(std::move(stops));
  }

  void add_curve(const ShownLine& line) {
    const std::size_t before = scene_.shapes.size();
    const bool is_thin = line.curve.empty() && !(curves_.reach > 0);
    // A slide has no caption to say that a thin line only joins marks.
    const ShapeRole joining = curves_.height ? ShapeRole::unbacked : ShapeRole::thin;
    for (const auto& run : paths_.runs_of(line))
      add_path(run, is_thin ? joining : ShapeRole::curve, line.series);
    lead_into_strip(line, scene_.shapes.size() > before
                              ? std::optional(scene_.shapes.back().points.back())
                              : std::nullopt);
    add_path(worse_points(line), ShapeRole::faint, line.series);
  }

  [[nodiscard]] std::vector<const MeasuredSetting*> worse_points(const ShownLine& line) const {
    if (curves_.with_worse_line == nullptr || !std::ranges::contains(line.points, panel_.choice))
      return {};
    std::vector<const MeasuredSetting*> worse;
    for (const MeasuredSetting& point : curves_.with_worse_line->margins.worse_line) {
      if (point.condition == panel_.condition && curves_.is_drawn(point)) worse.push_back(&point);
    }
    return worse;
  }

  void add_path(const std::vector<const MeasuredSetting*>& run, ShapeRole role, int series) {
    for (auto& path : paths_.paths_of(run, false, [](const MeasuredSetting& p) {
           return p.rate.has_mean() ? p.rate.mean : p.rate.hi;
         })) {
      const std::vector<Pixel> beyond = CurvePaths::cut_off_below(path, reach_y());
      for (const auto& [own, part] : {std::pair(role, path), {ShapeRole::unbacked, beyond}}) {
        if (part.size() < 2) continue;
        scene_.shapes.push_back({own, without_straights(part), series});
        placer_.add_line(scene_.shapes.back().points);
      }
    }
  }

  void add_marks() {
    // The choice lies on top.
    std::stable_partition(points_.begin(), points_.end(),
                          [&](const Placed& one) { return one.point != panel_.choice; });
    for (const bool is_marked : {false, true}) {
      for (const Placed& one : points_) {
        if (one.is_marked != is_marked) continue;
        const ShapeRole role = !is_marked                     ? ShapeRole::speck
                               : curves_.is_below(*one.point) ? ShapeRole::hollow
                                                              : ShapeRole::mark;
        // Specks in the strip would leave no room for labels.
        if (!is_marked && curves_.is_below(*one.point)) continue;
        scene_.shapes.push_back({role, {one.at}, one.line->series, point_tip(curves_, *one.point)});
        const double radius = has_ring(one) ? kRingRadius + 1
                              : is_marked   ? kMarkRadius
                                            : kSpeckRadius;
        placer_.add_mark(one.at, radius, is_marked);
      }
    }
  }

  [[nodiscard]] PointLabel label_of(const Placed& one, LabelRole role, std::string text) const {
    return {one.at,
            has_ring(one) ? kRingRadius + 1 : kMarkRadius,
            curves_.is_below(*one.point),
            {role, {}, std::move(text), {}, one.line->series}};
  }

  // The setting may belong to another panel, or to none. One that suspects all the time stands at
  // the upper edge.
  [[nodiscard]] std::optional<Pixel> place_of_current() const {
    const MeasuredSetting* const current = curves_.current_in(panel_);
    if (current == nullptr) return std::nullopt;
    for (const Placed& one : points_) {
      if (is_same_row(*one.point, *current)) return one.at;
    }
    const double x = paths_.across().at(std::max(current->time.mean, curves_.time_lo));
    const double y = current->always_suspects     ? plot_.top
                     : curves_.is_below(*current) ? strip_.bottom - kStripRow / 2
                                                  : upright().at(current->rate.mean);
    return Pixel{std::clamp(x, plot_.left + kDiamondRadius, plot_.right - kDiamondRadius),
                 std::max(y, plot_.top + kDiamondRadius)};
  }

  // Where each line is a detector or a protocol, the legend has named it.
  [[nodiscard]] std::string name_on_front(const MeasuredSetting& point,
                                          bool has_interval = true) const {
    if (curves_.palette != Palette::detectors) return setting_name(grid_, point);
    return plain_values(grid_, point, has_interval);
  }

  void label_answer() {
    const MeasuredSetting* const current = curves_.current_in(panel_);
    const bool stays =
        current != nullptr && panel_.choice != nullptr && is_same_row(*current, *panel_.choice);
    const std::optional<Pixel> diamond = stays ? std::nullopt : place_of_current();
    if (diamond) placer_.add_mark(*diamond, kDiamondRadius + 1, true);
    for (const Placed& one : points_) {
      const std::string value = dial_label(grid_, *one.point);
      if (one.point == panel_.survivor)
        label_survivor(scene_, placer_, plot_,
                       label_of(one, LabelRole::tick,
                                (panel_.detector ? value + " " : "") + "survives one-off faults"));
      if (has_ring(one)) scene_.shapes.push_back({ShapeRole::ring, {one.at}});
      if (one.point != panel_.choice || !(panel_.detector || panel_.has_fronts)) continue;
      const std::string whole = panel_.has_fronts        ? name_on_front(*one.point)
                                : one.line->name.empty() ? value
                                                         : value + ", " + one.line->name;
      label_choice(scene_, placer_, label_of(one, LabelRole::choice, whole),
                   (stays ? "current, " : "") + curves_.choice_word, value);
    }
    if (!diamond) return;
    const std::string& name = curves_.current->name;
    const std::string tip = point_tip(curves_, *current, name);
    scene_.shapes.push_back({ShapeRole::current, {*diamond}, 0, tip});
    const bool is_worst = panel_.has_fronts && grid_.conditions.size() > 1;
    if (curves_.has_stops)
      scene_.shapes.push_back({ShapeRole::stops,
                               {*diamond},
                               -1,
                               is_worst ? "current, at its worst" : "current",
                               {tip}});
    label_current(scene_, placer_,
                  {*diamond,
                   kDiamondRadius + 1,
                   false,
                   {LabelRole::current,
                    {},
                    (panel_.has_fronts ? name_on_front(*current) : name) +
                        (current->always_suspects ? " (off the chart)" : "")}});
  }

  void label_bests() {
    for (const Placed& one : points_) {
      if (one.point != one.line->best || one.point == panel_.choice) continue;
      for (const std::string& text :
           {name_on_front(*one.point, false), dial_label(grid_, *one.point)}) {
        if (text.empty() ||
            add_point_labels(scene_, placer_, {label_of(one, LabelRole::line_name, text)}))
          break;
      }
    }
  }

  // Settings without a dial have their names at their points.
  bool name_points() {
    std::vector<PointLabel> labels;
    labels.reserve(points_.size());
    for (const Placed& one : points_)
      labels.push_back(label_of(one, LabelRole::line_name, one.line->name));
    return add_point_labels(scene_, placer_, labels);
  }

  // Readers choose among settings with rare false alarms, so the lowest points get their labels
  // first. At equal height, the fastest come first.
  void label_values() {
    if (!panel_.detector && curves_.palette != Palette::detectors) return;
    const MeasuredSetting* const current = panel_.has_fronts ? curves_.current_in(panel_) : nullptr;
    std::vector<PointLabel> labels;
    for (const Placed& one : points_) {
      if (one.is_marked && one.point != panel_.choice && one.point != one.line->best &&
          (current == nullptr || !is_same_row(*one.point, *current)))
        labels.push_back(label_of(one, LabelRole::value, dial_label(grid_, *one.point)));
    }
    std::stable_sort(labels.begin(), labels.end(), [](const PointLabel& a, const PointLabel& b) {
      return std::tuple(-a.at.y, a.at.x) < std::tuple(-b.at.y, b.at.x);
    });
    add_point_labels(scene_, placer_, labels);
  }

  void label_wanted() {
    if (curves_.wanted.empty()) return;
    for (double y = wanted_.bottom - 5; y - 12 >= wanted_.top; y -= kTextLine) {
      const SceneLabel label{LabelRole::wanted, {wanted_.left + 5, y}, curves_.wanted};
      if (box_of(label).right <= wanted_.right + 12 && add_if_free(label)) return;
    }
  }

  void add_legend() {
    const auto worse = std::ranges::find_if(
        panel_.lines, [&](const ShownLine& line) { return worse_points(line).size() > 1; });
    add_curve_legend(scene_, panel_, worse == panel_.lines.end() ? nullptr : &*worse);
  }

  const Curves& curves_;
  const Grid& grid_;
  const ShownPanel& panel_;
  double width_;
  Frame plot_{}, strip_{}, wanted_{};
  CurvePaths paths_{curves_, plot_};
  double first_row_ = 0, note_right_ = 0;  // of the strip: the top of that row, and the note's end
  int strip_rows_ = 0;
  std::vector<Placed> points_;
  LabelPlacer placer_{Frame{}};
  Scene scene_;
};

}  // namespace

std::vector<Scene> panel_scenes(const Curves& curves, double width) {
  std::vector<Scene> out;
  for (const ShownPanel& whole : curves.panels) {
    const ShownPanel panel = with_fewer_points(whole);
    std::optional<Scene> scene =
        PanelPainter(curves, panel, width).paint(panel.detector || panel.has_fronts);
    if (!scene) scene = PanelPainter(curves, panel, width).paint(true);
    out.push_back(scene.value_or(Scene{}));
  }
  return out;
}

}  // namespace flatline::report
