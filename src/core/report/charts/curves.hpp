#pragma once
// Selects the panels, lines, points and axes for a sweep's charts of detection time and false
// alarms.

#include <cmath>
#include <cstddef>
#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "conclusion/choice/current.hpp"
#include "report/charts/grid_panels.hpp"
#include "report/drawing/label_placer.hpp"
#include "report/drawing/scale.hpp"
#include "report/drawing/scene.hpp"
#include "report/terms.hpp"
#include "report/text/scope_words.hpp"

namespace flatline::report {

struct ShownLine : GridLine {
  int series = 0;  ///< Its colour. One heartbeat interval has the same colour in all panels.
  /// The measured curve through `points`, by rising dial. Empty if only those were measured.
  std::vector<MeasuredSetting> curve = {};
  // Only for a front:
  const MeasuredSetting* best = nullptr;  ///< Gets a ring and its name.
  std::vector<const MeasuredSetting*> apart =
      {};  ///< Those of `points` that do not lie on the front.
};

struct ShownPanel {
  std::string title;
  std::size_t condition = 0;
  std::optional<std::size_t> detector;  ///< As in GridPanel.
  std::vector<ShownLine> lines;
  std::size_t hidden_lines = 0;
  const MeasuredSetting* choice = nullptr;
  const MeasuredSetting* survivor = nullptr;  ///< See Choice::survivor.
  bool has_fronts = false;  ///< Each line joins the settings that no other of its own beats.
  std::vector<const MeasuredSetting*> named = {};  ///< The points that the answer's table names.
  /// The least and the greatest upper bound among the rates in its strip. NaN: it has none there.
  double least_bound = kAbsent, greatest_bound = kAbsent;
};

/// REQUIRES: the grid outlives this.
struct Curves {
  const Grid* grid = nullptr;
  std::vector<ShownPanel> panels;
  std::size_t hidden_panels = 0;
  /// The limits of the shaded corner, in seconds and in false alarms per second. NaN: no limit.
  double within = kAbsent, most = kAbsent;
  std::string wanted;                           ///< The label of the corner.
  bool is_asked = false;                        ///< The corner shows the user's targets.
  const Conclusion* with_worse_line = nullptr;  ///< Set if it has a line for a worse world.
  std::optional<Current> current;               ///< Every panel marks it.
  std::string choice_word;                      ///< Begins its label: "recommended". May be empty.
  bool has_other_limits = false;                ///< They judge a state that the chart lacks.
  const Conclusion* answer = nullptr;
  bool has_bands = true;
  bool has_stops = false;  ///< A reader can step through the points of each line.
  Palette palette = Palette::lines;
  double most_height = HUGE_VAL;  ///< Of a panel, in pixels. A panel with many lines may need more.
  std::optional<double> height;   ///< Of a slide. A panel has just this height, if it can.
  double most_rate = kAbsent;     ///< The axis ends here at the latest.
  /// Owns the points that combine the worst figures of all conditions. May be null.
  std::shared_ptr<const std::deque<MeasuredSetting>> worst_cases;
  bool is_for_print = false;  ///< Labels of rates are not folded, even in a narrow panel.

  // All panels have the same axes.
  double time_lo = 0, time_hi = kAbsent, rate_lo = 0, rate_hi = 0;
  /// Set if all settings suspect healthy nodes all the time. Only then are such settings drawn.
  bool draws_always_suspecting = false;
  /// The numbers of points in `panels` that are drawn, and that are left out for each reason.
  std::size_t drawn = 0, always_suspecting = 0, untimed = 0, slow = 0;
  double reach =
      kAbsent;  ///< The rarest rate that a record backs. NaN: the scenario is not fitted.

  /// Whether a rate with this upper bound may exceed the limit.
  [[nodiscard]] bool is_in_doubt(double bound) const { return bound > most * (1 + 1e-4); }
  /// The current setting under the panel's condition. Null if it has no place on the chart.
  [[nodiscard]] const MeasuredSetting* current_in(const ShownPanel& panel) const;
  [[nodiscard]] bool is_drawn(const MeasuredSetting& point) const;
  /// Whether only the line that comes from this point can be seen.
  [[nodiscard]] bool is_above(const MeasuredSetting& point) const {
    return point.rate.mean > rate_hi;
  }
  /// What the times, or the rates, of its listed settings are of.
  [[nodiscard]] SharedScope scope_of(conclusion::Figure MeasuredSetting::* figure) const;
  /// Whether the point lies in the strip: the band below the axis for rates too low to plot.
  [[nodiscard]] bool is_below(const MeasuredSetting& point) const {
    return !(point.rate.mean >= rate_lo);
  }
};

/// The curves of `grid`, with the choice and the targets of `conclusion`. `grid` is the
/// conclusion's own grid, or the grid of another state of the same table. Print marks no current
/// setting.
Curves curves_of(const Grid& grid, const Conclusion& conclusion, bool is_for_print = false);

/// `whole` with this panel in place of its own, and with axes that fit the panel.
Curves with_only(const Curves& whole, ShownPanel panel, double most_rate = kAbsent);

/// A setting between the listed ones has the cell of its neighbour.
inline bool is_same_row(const MeasuredSetting& a, const MeasuredSetting& b) {
  return a.cell == b.cell && a.is_listed == b.is_listed;
}

std::vector<const MeasuredSetting*> shown_points(const Curves& curves);
/// Thins out long lines, whose points could not be told apart. Keeps the choice.
ShownPanel with_fewer_points(ShownPanel panel);

/// What the page says of the point under the pointer.
std::string point_tip(const Curves& curves, const MeasuredSetting& point,
                      const std::string& name = {});

/// Names a point that was measured between the listed ones: "timeout 7 s, every 1 s".
std::string unlisted_name(const Grid& grid, const MeasuredSetting& point);

/// The value of the point's dial: "5 s". Empty if its detector has none.
std::string dial_label(const Grid& grid, const MeasuredSetting& point);

/// A setting of a detector that is named elsewhere: "election timeout 2 s, every 200 ms", "φ 8".
std::string plain_values(const Grid& grid, const MeasuredSetting& point, bool has_interval);

/// The parameter that varies along each line. REQUIRES: the panel has a detector.
std::size_t dial_of(const Grid& grid, const ShownPanel& panel);

/// "False alarms against detection time"
std::string curves_heading(const Grid& grid);
/// Explains how to read the curves, and what they leave out.
std::string curves_caption(const Curves& curves);

/// Adds the names of the panel's lines at the scene's foot. `with_worse` is the line that has a
/// faint twin for a worse world; it may be null.
void add_curve_legend(Scene& scene, const ShownPanel& panel, const ShownLine* with_worse);

/// Labels the mark of a setting that outlasts one-off faults, above it and within the plot.
void label_survivor(Scene& scene, LabelPlacer& placer, const Frame& plot, PointLabel mark);
/// Both take the longest form of their label that finds room.
void label_choice(Scene& scene, LabelPlacer& placer, PointLabel mark, const std::string& word,
                  const std::string& value);
void label_current(Scene& scene, LabelPlacer& placer, PointLabel mark);

/// One scene for each panel, `width` pixels wide. REQUIRES: curves.drawn > 0.
std::vector<Scene> panel_scenes(const Curves& curves, double width);

/// Where a panel has its plot, and the strip below it.
struct PanelFrames {
  Frame plot{}, strip{};
  bool is_narrow = false;
};
/// The room that add_axes() takes below the strip.
inline constexpr double kTimeAxisHeight = 41;

/// Draws the axes, the strip and the shaded corner, and returns that corner.
Frame add_axes(Scene& scene, const Curves& curves, const ShownPanel& panel,
               const PanelFrames& frames);
/// States the bound that holds for the strip's settings. Without this note, their place below the
/// axis would suggest that they are the best.
std::vector<std::string> strip_note(const Curves& curves, const ShownPanel& panel,
                                    const Frame& plot);

/// "500 ms", "1 s", "2 min". Their labels do not touch.
std::vector<Tick> time_ticks(const Scale& seconds);

/// "once a day", "once a month". They are at least `gap` apart.
std::vector<Tick> rate_ticks(const Scale& per_second, double gap);

}  // namespace flatline::report
