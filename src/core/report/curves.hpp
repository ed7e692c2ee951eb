#pragma once
// What the curves of a grid show: which panels, lines and points, on which axes.

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "flatline/report/conclusion.hpp"
#include "scene.hpp"

namespace flatline::report {

struct ShownLine : GridLine {
  int series = 0;  ///< The same for one interval in all panels.
};

struct ShownPanel {
  std::string title;
  std::size_t condition = 0;
  std::optional<std::size_t> detector;  ///< As in GridPanel.
  std::vector<ShownLine> lines;
  std::size_t hidden_lines = 0;
  const GridPoint* choice = nullptr;
};

/// REQUIRES: the grid outlives this.
struct Curves {
  const Grid* grid = nullptr;
  std::vector<ShownPanel> panels;
  std::size_t hidden_panels = 0;
  /// The wanted corner: seconds, and false alarms a second. NaN: no limit.
  double within = kAbsent, most = kAbsent;
  std::string wanted;     ///< Written into it.
  bool is_asked = false;  ///< The corner is that of targets.
  bool has_bands = true;
  bool is_for_print = false;  ///< Each rate stays on one line, however narrow a panel is.

  // All panels have the same axes.
  double time_lo = 0, time_hi = kAbsent, rate_lo = 0, rate_hi = 0;
  bool draws_always_suspecting =
      false;  ///< Settings that suspect all the time are drawn: there are no others.
  std::size_t drawn = 0, always_suspecting = 0, untimed = 0,
              slow = 0;          ///< Of the points of `panels`.
  double strip_bound = kAbsent;  ///< The rates in the strip are below this. NaN: there is no strip.

  /// Whether the settings in the strip may err more often than is wanted.
  [[nodiscard]] bool is_strip_in_doubt() const { return strip_bound > most * (1 + 1e-4); }
  [[nodiscard]] bool is_drawn(const GridPoint& point) const;
  /// Whether it lies in the strip below the axis.
  [[nodiscard]] bool is_below(const GridPoint& point) const {
    return !(point.rate.mean >= rate_lo);
  }
};

/// With the choice and the wanted corner of a conclusion. `grid` is its grid, or that of another
/// state of the same table.
Curves curves_of(const Grid& grid, const Conclusion& conclusion, std::size_t most_conditions = 12,
                 std::size_t most_panels = 18);

/// The parameter along the lines. REQUIRES: the panel has a detector.
std::size_t dial_of(const Grid& grid, const ShownPanel& panel);

/// How to read them, and what is left out.
std::string curves_caption(const Curves& curves);

/// Each panel, `width` wide. REQUIRES: curves.drawn > 0.
std::vector<Scene> panel_scenes(const Curves& curves, double width);

}  // namespace flatline::report
