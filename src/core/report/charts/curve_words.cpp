// The words around the curves: their heading, their caption, and the figures of a point.
#include <algorithm>

#include "base/text.hpp"
#include "conclusion/grid/grid_roles.hpp"
#include "report/charts/curves.hpp"
#include "report/charts/grid_panels.hpp"
#include "report/text/alarm_words.hpp"
#include "report/text/grid_words.hpp"
#include "report/text/robustness_words.hpp"
#include "report/text/text.hpp"

namespace flatline::report {
namespace {

// A sentence that counts what the chart leaves out. It is empty if nothing is.
class LeftOut {
 public:
  LeftOut& add(std::size_t count, const char* thing, const std::string& which = "") {
    if (count > 0) text_ += (text_.empty() ? " Not drawn: " : "; ") + plural(count, thing) + which;
    return *this;
  }
  [[nodiscard]] std::string text() const { return text_ + (text_.empty() ? "" : "."); }

 private:
  std::string text_;
};

std::string lines_left_out(const Curves& curves) {
  const Grid& grid = *curves.grid;
  std::size_t hidden_lines = 0;
  std::vector<bool> has_condition(grid.conditions.size(),
                                  std::ranges::any_of(curves.panels, &ShownPanel::has_fronts) ||
                                      !has_panels_by_condition(grid));
  for (const ShownPanel& panel : curves.panels) {
    hidden_lines += panel.hidden_lines;
    has_condition[panel.condition] = true;
  }
  return LeftOut()
      .add(static_cast<std::size_t>(std::count(has_condition.begin(), has_condition.end(), false)),
           "further condition")
      .add(curves.hidden_panels, "further panel")
      .add(hidden_lines, "further line")
      .text();
}

std::string settings_left_out(const Curves& curves) {
  return LeftOut()
      .add(curves.slow, "slower setting", " of the strip")
      .add(curves.always_suspecting, "setting",
           " with a " + alarm_word(*curves.grid) +
               " at more than one heartbeat in ten, or most of the time")
      .add(curves.untimed, "setting", " without a detection time or a rate")
      .text();
}

std::string state_sentence(const Grid& grid) {
  if (grid.state == "suspected" || state_in_words(grid.state).empty()) return "";
  return " A node counts as dead when " +
         (grid.state == "majority" ? "more than half of its monitors mark it dead"
          : grid.state == "first"  ? "any of its monitors marks it dead"
          : grid.state == "all"    ? "all of its monitors mark it dead"
                                   : state_in_words(grid.state)) +
         ".";
}

}  // namespace

std::string point_tip(const Curves& curves, const MeasuredSetting& point, const std::string& name) {
  const Grid& grid = *curves.grid;
  const bool is_seen = point.rate.has_mean() || point.is_estimated;
  const std::string miss = unseen_miss_sentence(*curves.answer, point);
  return (name.empty() ? setting_name(grid, point) : name) + "\n" + scope_lead(grid, point.time) +
         time_words(grid, time_cell(point)) + "\n" + scope_lead(grid, point.rate) + "a " +
         alarm_word(grid) + " " + rate_phrase(grid.period, point.rate) +
         (is_seen ? "" : " (none seen)") +
         (is_seen && point.counted_because != 0 ? ", only counted" : "") +
         (point.messages > 0 ? "\n" + messages_cell(point) + " messages a second" : "") +
         (miss.empty() ? "" : "\n" + miss);
}

std::string unlisted_name(const Grid& grid, const MeasuredSetting& point) {
  const GridDetector& detector = grid.detectors[point.detector];
  const Parameter& dial = grid.table.parameters[detector.dial.value_or(detector.named.front())];
  const std::optional<std::size_t> other = detector.line;
  return dial.name + " " + parameter_value(dial, format_number(point.value, 4)) +
         (other ? ", " + knob_name(grid, *other, grid.value_of(point, *other)) : "");
}

std::string dial_label(const Grid& grid, const MeasuredSetting& point) {
  const GridDetector& detector = grid.detectors[point.detector];
  if (!detector.dial) return "";
  const bool is_threshold = grid.table.parameters[*detector.dial].name == "threshold";
  return (is_threshold && detector.kind.starts_with("phi_") ? "\u03c6 " : "") +
         value_in(grid, point, *detector.dial).said;
}

std::string plain_values(const Grid& grid, const MeasuredSetting& point, bool has_interval) {
  const GridDetector& detector = grid.detectors[point.detector];
  std::string out;
  for (const std::size_t p : detector.named) {
    if (p != detector.dial && detector.dial && !has_interval) continue;
    const bool is_phi = p == detector.dial && detector.kind.starts_with("phi_") &&
                        grid.table.parameters[p].name == "threshold";
    // Of a setting that is not listed, only the numbers are known.
    if (point.named && !(value_in(grid, point, p).number > 0)) continue;
    conclusion::add_part(
        out, is_phi ? dial_label(grid, point) : knob_name(grid, p, value_in(grid, point, p)));
  }
  std::ranges::replace(out, '_', ' ');
  return out;
}

std::string curves_heading(const Grid& grid) {
  return capitalised(alarm_word(grid)) + "s against " +
         (consequence_in(grid, grid.time_state).result != nullptr ? "failover" : "detection") +
         " time";
}

std::string curves_caption(const Curves& curves) {
  const Grid& grid = *curves.grid;
  // A page folds all but the first sentences away.
  std::string out =
      "Each mark is a setting, and lower and further left is better." + lines_left_out(curves);
  const auto is_measured = [](const ShownPanel& panel) {
    return std::ranges::any_of(panel.lines, [](const auto& line) { return !line.curve.empty(); });
  };
  if (std::ranges::any_of(curves.panels, is_measured))
    out += " Thick lines are measured between the marks too.";
  const auto has_ring = [&](const ShownPanel& panel) {
    return panel.choice != nullptr && curves.is_drawn(*panel.choice);
  };
  if (std::ranges::any_of(curves.panels, has_ring) && curves.palette != Palette::others)
    out += curves.choice_word.empty() ? " The ring marks the setting that the answer describes."
                                      : " The ring marks the " + curves.choice_word + " setting.";
  const auto has_diamond = [&](const ShownPanel& panel) {
    const MeasuredSetting* const current = curves.current_in(panel);
    return current != nullptr && (panel.choice == nullptr || !is_same_row(*panel.choice, *current));
  };
  if (std::ranges::any_of(curves.panels, has_diamond))
    out += " The diamond is the current setting.";
  if (curves.is_asked)
    out += curves.has_other_limits
               ? " The shaded corner holds the limits of the state " + grid.state +
                     " alone, so a setting in it may miss those of another state."
               : " The shaded corner holds your limits.";
  if (curves.reach > 0) {
    out +=
        " A line is solid as far as the record backs it, and dashed where only the fitted model "
        "does.";
  } else if (has_lines(grid) && curves.is_for_print) {
    out +=
        " A thin line joins only marks that are near each other, and no measurement backs a dashed "
        "one.";
  } else if (has_lines(grid)) {
    out += " A thin line only joins marks, and no measurement backs a dashed one.";
  }
  if (curves.has_bands)
    out += curves.reach > 0 ? " The band is a 95 % interval."
                            : " Bands and upright bars are 95 % intervals.";
  if (grid.is_estimated) {
    const std::size_t counted = only_counted(grid);
    out += " Rates are estimated, " +
           (counted == 0 ? "not counted."
                         : "but only counted for " + plural(counted, "setting") + ".");
  }
  if (curves.with_worse_line != nullptr) {
    const Headroom& headroom = *curves.with_worse_line->robustness.headroom;
    out += std::string(" The faint line has the rates of the ") +
           (grid.facts.is_run ? "ring" : "choice") + "'s line if " +
           format_worse_faults(headroom, headroom.asked) +
           (headroom.has_groups && !grid.is_of_cluster ? ", in the hardest group" : "") +
           (headroom.has_round_trips ? ", at the hardest round trip that was tried." : ".");
  }
  if (std::ranges::any_of(curves.panels, &ShownPanel::survivor))
    out +=
        " The rates leave out one-off faults. An upright line marks the fastest setting that "
        "outlasted them.";
  if (std::ranges::any_of(curves.panels, [](const auto& one) { return one.least_bound > 0; }))
    out += " Settings in the strip below the axis " +
           (grid.is_estimated ? "make too few " + alarm_word(grid) + "s to plot"
                              : "made no " + alarm_word(grid)) +
           ", and the strip says what that proves.";
  return out + state_sentence(grid) + settings_left_out(curves);
}

}  // namespace flatline::report
