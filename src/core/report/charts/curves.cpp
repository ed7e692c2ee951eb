// Chooses the panels, lines and ranges of the chart of false alarms against detection time.
#include "report/charts/curves.hpp"

#include <algorithm>
#include <cmath>
#include <map>
#include <set>
#include <utility>

#include "base/evenly.hpp"
#include "base/rates.hpp"
#include "conclusion/choice/choosing.hpp"
#include "conclusion/choice/shortlist.hpp"
#include "conclusion/curves/lines.hpp"
#include "conclusion/grid/grid_counter.hpp"
#include "conclusion/grid/grid_roles.hpp"
#include "report/charts/grid_panels.hpp"
#include "report/text/grid_words.hpp"

namespace flatline::report {
namespace {

constexpr double kInsideEdge = 1.1;  // A mark at the very end of the axis would be cut.
constexpr std::size_t kMostLines = 5;

// Picks at most `most` evenly spaced indices below `count`. `wanted` replaces the nearest one.
std::vector<std::size_t> evenly_with(std::size_t count, std::size_t most,
                                     std::optional<std::size_t> wanted) {
  std::vector<std::size_t> out = evenly(count, most);
  if (!wanted || out.empty()) return out;
  const auto distance = [&](std::size_t i) { return i > *wanted ? i - *wanted : *wanted - i; };
  *std::ranges::min_element(out, {}, distance) = *wanted;
  return out;
}

// The setting to mark under one condition.
const MeasuredSetting* choice_in(const Conclusion& c, std::size_t condition) {
  const bool holds_for_all =
      c.choice.best && (c.choice.ground == Ground::met || c.asked.limits.empty() ||
                        std::ranges::none_of(c.grid.points, conclusion::is_met));
  if (holds_for_all) return &*c.choice.best;
  for (const ConditionChoice& one : c.by_condition) {
    if (one.condition == condition && one.choice.best) return &*one.choice.best;
  }
  return nullptr;
}

ShownPanel shown_panel(const Grid& grid, GridPanel panel, std::size_t condition,
                       const MeasuredSetting* chosen, const MeasuredSetting* survivor,
                       const Shortlist& rows) {
  ShownPanel out{panel.title, condition, panel.detector, {}, 0, nullptr};
  if (grid.conditions.size() > 1 && has_panels_by_condition(grid))
    out.title += (out.title.empty() ? "With " : ", with ") + grid.conditions[condition];
  std::optional<std::size_t> chosen_line;
  std::set<std::size_t> named_lines;
  for (std::size_t l = 0; l < panel.lines.size() && chosen != nullptr; ++l) {
    const MeasuredSetting& first = *panel.lines[l].points.front();
    for (const MeasuredSetting* point : panel.lines[l].points) {
      if (point->condition == chosen->condition || has_panels_by_condition(grid)) {
        if (is_same_setting(grid, *point, *chosen)) out.choice = point;
      }
      if (survivor != nullptr && is_same_setting(grid, *point, *survivor)) {
        out.survivor = point;
        named_lines.insert(l);
      }
      const auto is_it = [&](const ShortRow& row) {
        return row.is_listed() && is_same_setting(grid, *point, row.at);
      };
      if (std::ranges::none_of(rows, is_it)) continue;
      out.named.push_back(point);
      named_lines.insert(l);
    }
    // The panels of other detectors also keep the line with the choice's heartbeat interval.
    const auto parameter = grid.detectors[first.detector].line;
    if (parameter && grid.id_of(first, *parameter) == grid.id_of(*chosen, *parameter))
      chosen_line = l;
  }
  const std::size_t most =
      panel.detector && panel.lines.size() > kMostLines + 1 ? kMostLines : panel.lines.size();
  std::set<std::size_t> kept = named_lines;
  for (const std::size_t l : evenly_with(panel.lines.size(), most, chosen_line)) {
    if (!panel.detector || std::ssize(kept) < kSeriesCount) kept.insert(l);
  }
  for (const std::size_t l : kept)
    out.lines.push_back({std::move(panel.lines[l]), static_cast<int>(out.lines.size())});
  out.hidden_lines = panel.lines.size() - out.lines.size();
  return out;
}

// Lines of the same name get the same colour, as long as there are enough colours.
void colour_lines(std::vector<ShownPanel>& panels) {
  std::map<std::string, int> colours;
  for (const ShownPanel& panel : panels) {
    for (const ShownLine& line : panel.lines) {
      if (panel.detector && !line.name.empty())
        colours.try_emplace(line.name, static_cast<int>(colours.size()));
    }
  }
  if (colours.size() > static_cast<std::size_t>(kSeriesCount)) return;
  for (ShownPanel& panel : panels) {
    for (ShownLine& line : panel.lines) {
      if (panel.detector && !line.name.empty()) line.series = colours[line.name];
    }
  }
}

// Puts a recommendation that no axis lists on its line, and moves the ring there.
void mark_unlisted(const Grid& grid, const MeasuredSetting& point, ShownPanel& panel) {
  const auto is_neighbour = [&](const MeasuredSetting* one) { return one->cell == point.cell; };
  panel.choice = nullptr;
  const auto beside = std::ranges::find_if(panel.lines, [&](const ShownLine& one) {
    return std::ranges::any_of(one.points, is_neighbour);
  });
  if (beside == panel.lines.end()) return;
  panel.choice = &point;
  if (!panel.detector)
    return panel.lines.push_back(
        {{point.named->name, {&point}}, static_cast<int>(panel.lines.size())});
  const auto number = [&](const MeasuredSetting* one, std::size_t parameter) {
    return value_in(grid, *one, parameter).number;
  };
  auto line = beside;
  if (const auto other = grid.detectors[point.detector].line; other && number(&point, *other) > 0) {
    line = std::ranges::find_if(panel.lines, [&](const ShownLine& one) {
      return std::fabs(number(one.points.front(), *other) / number(&point, *other) - 1) < 1e-9;
    });
    if (line == panel.lines.end())
      line = panel.lines.insert(
          line, {{knob_name(grid, *other, value_in(grid, point, *other), false), {}},
                 static_cast<int>(panel.lines.size())});
  }
  const auto on_dial = [&](const MeasuredSetting* one) {
    return number(one, dial_of(grid, panel));
  };
  line->points.insert(std::ranges::upper_bound(line->points, on_dial(&point), {}, on_dial), &point);
}

void add_panels(Curves& curves, const std::vector<std::size_t>& conditions, std::size_t most,
                const Conclusion& conclusion) {
  const Grid& grid = *curves.grid;
  const std::optional<MeasuredSetting>& survivor = conclusion.choice.survivor;
  const Shortlist rows =
      &grid == &conclusion.grid ? conclusion.alternatives.shortlist : Shortlist{};
  const std::size_t each = std::max<std::size_t>(1, most / conditions.size());
  for (const std::size_t condition : conditions) {
    std::vector<ShownPanel> all;
    for (GridPanel& panel : panels_of(grid, condition))
      all.push_back(shown_panel(grid, std::move(panel), condition, choice_in(conclusion, condition),
                                survivor && &grid == &conclusion.grid ? &*survivor : nullptr,
                                rows));
    std::stable_partition(all.begin(), all.end(),
                          [](const ShownPanel& panel) { return panel.choice != nullptr; });
    const std::vector<std::size_t> kept =
        evenly(all.size(), has_panels_by_condition(grid) ? each : most);
    for (const std::size_t i : kept) curves.panels.push_back(std::move(all[i]));
    curves.hidden_panels += all.size() - kept.size();
  }
  // With two conditions, the matching panels stand side by side.
  if (conditions.size() == 2 && curves.panels.size() % 2 == 0 && has_panels_by_condition(grid)) {
    std::vector<ShownPanel> paired;
    paired.reserve(curves.panels.size());
    const std::size_t half = curves.panels.size() / 2;
    for (std::size_t i = 0; i < 2 * half; ++i)
      paired.push_back(std::move(curves.panels[i / 2 + i % 2 * half]));
    curves.panels = std::move(paired);
  }
  colour_lines(curves.panels);
  for (ShownPanel& panel : curves.panels) {
    for (ShownLine& line : panel.lines) {
      const MeasuredLine* whole = measured_line(conclusion.curves.lines, *line.points.front());
      if (whole == nullptr || &grid != &conclusion.grid ||
          whole->listed().size() != line.points.size())
        continue;
      line.curve = whole->points;
    }
    if (&grid == &conclusion.grid && answers_between(conclusion) && !curves.is_for_print)
      mark_unlisted(grid, *conclusion.unlisted(), panel);
  }
  std::ranges::stable_partition(curves.panels, [&](const ShownPanel& panel) {
    return panel.choice != nullptr && !panel.choice->is_listed;
  });
}

// The longest time that the axis must show. A line ends at its first point in the strip, because
// slower points would only stretch the axis.
double slowest_of_interest(const Curves& curves) {
  double slowest = curves.within;
  for (const ShownPanel& panel : curves.panels) {
    for (const MeasuredSetting* point : {panel.choice, panel.survivor, curves.current_in(panel)}) {
      if (point != nullptr && curves.is_drawn(*point))
        slowest = std::fmax(slowest, point->time.mean);
    }
    for (const ShownLine& line : panel.lines) {
      if (line.best != nullptr && curves.is_drawn(*line.best))
        slowest = std::fmax(slowest, line.best->time.mean);
      double first_below = kAbsent;
      for (const MeasuredSetting* point : line.points) {
        if (!curves.is_drawn(*point)) continue;
        if (curves.is_below(*point)) {
          first_below = std::fmin(first_below, point->time.mean);
        } else {
          slowest = std::fmax(slowest, point->time.mean);
        }
      }
      slowest = std::fmax(slowest, first_below);
      for (const MeasuredSetting& point : line.curve) {
        if (curves.is_drawn(point) && !curves.is_below(point))
          slowest = std::fmax(slowest, point.time.mean);
      }
    }
  }
  return slowest;
}

std::vector<const MeasuredSetting*> points_of_curves(const Curves& curves) {
  std::vector<const MeasuredSetting*> out;
  for (const ShownPanel& panel : curves.panels) {
    for (const ShownLine& line : panel.lines) {
      for (const MeasuredSetting& point : line.curve) out.push_back(&point);
    }
  }
  std::erase_if(out, [&](const MeasuredSetting* point) { return !curves.is_drawn(*point); });
  return out;
}

void set_bounds(const Curves& curves, ShownPanel& panel) {
  panel.least_bound = panel.greatest_bound = kAbsent;
  for (const ShownLine& line : panel.lines) {
    for (const MeasuredSetting* point : line.points) {
      if (!curves.is_drawn(*point) || !curves.is_below(*point)) continue;
      const double bound = std::fmax(point->rate.hi, curves.grid->down_to);
      panel.least_bound = std::fmin(panel.least_bound, bound);
      panel.greatest_bound = std::fmax(panel.greatest_bound, bound);
    }
  }
}

void set_ranges(Curves& curves) {
  const Grid& grid = *curves.grid;
  if (!grid.points.empty())
    curves.reach = grid.facts.rarest * (grid.is_of_cluster ? grid.points.front().watched : 1);
  const std::vector<const MeasuredSetting*> points = shown_points(curves);
  curves.draws_always_suspecting = std::ranges::all_of(points, &MeasuredSetting::always_suspects);
  double time_lo = curves.within, rate_lo = curves.most, rate_hi = curves.most, bound = kAbsent;
  for (const MeasuredSetting* point : points) {
    if (!curves.is_drawn(*point)) {
      ++(point->always_suspects && !curves.draws_always_suspecting ? curves.always_suspecting
                                                                   : curves.untimed);
      continue;
    }
    ++curves.drawn;
    time_lo = std::fmin(time_lo, point->time.mean);
    rate_lo = std::fmin(rate_lo, point->rate.mean);
    rate_hi = std::fmax(rate_hi, point->rate.mean);
    if (!point->rate.has_mean()) bound = std::fmax(bound, point->rate.hi);
  }
  if (curves.drawn == 0) return;
  std::vector<const MeasuredSetting*> others = points_of_curves(curves);
  for (const ShownPanel& panel : curves.panels) {
    const MeasuredSetting* const current = curves.current_in(panel);
    if (current != nullptr && curves.is_drawn(*current)) others.push_back(current);
  }
  for (const MeasuredSetting* point : others) {
    time_lo = std::fmin(time_lo, point->time.mean);
    rate_lo = std::fmin(rate_lo, point->rate.mean);
    rate_hi = std::fmax(rate_hi, point->rate.mean);
  }
  constexpr double kTimeRoom = 1.3, kRoomBelow = 2.5, kRoomAbove = 8, kNarrowestRates = 60;
  if (std::isnan(rate_lo)) rate_lo = rate_hi = bound;
  const double floor = std::fmin(curves.grid->down_to, curves.most);
  if (curves.grid->down_to > 0 && (rate_lo < floor || bound > 0)) rate_lo = floor;
  // The wanted corner needs some height to be seen.
  curves.rate_lo =
      std::fmin(rate_lo / kRoomBelow, curves.is_asked ? curves.most / (2 * kRoomBelow) : kAbsent);
  curves.rate_hi =
      std::max(std::fmin(rate_hi * kRoomAbove, curves.most_rate), curves.rate_lo * kNarrowestRates);
  curves.time_lo = time_lo / kTimeRoom;
  curves.time_hi = slowest_of_interest(curves) * kTimeRoom;
  for (const MeasuredSetting* point : points) {
    if (point->time.mean * kInsideEdge > curves.time_hi && std::isfinite(point->time.mean) &&
        curves.is_below(*point))
      ++curves.slow;
  }
  for (ShownPanel& panel : curves.panels) set_bounds(curves, panel);
}

// That value was measured only in the state of the conclusion's own grid.
const char* word_for_unlisted(const Conclusion& c, const Grid& grid) {
  if (&grid != &c.grid) return "nearest listed";
  return is_beyond_record(grid, c.asked, c.choice) && !is_proved(c.choice) ? "nearest"
                                                                           : "recommended";
}

}  // namespace

std::vector<const MeasuredSetting*> shown_points(const Curves& curves) {
  std::vector<const MeasuredSetting*> out;
  for (const ShownPanel& panel : curves.panels) {
    for (const ShownLine& line : panel.lines)
      out.insert(out.end(), line.points.begin(), line.points.end());
  }
  return out;
}

const MeasuredSetting* Curves::current_in(const ShownPanel& panel) const {
  if (!current) return nullptr;
  const MeasuredSetting* point = &current->worst.value();
  for (const MeasuredSetting& own : current->points) {
    if (own.condition == panel.condition && !panel.has_fronts) point = &own;
  }
  const bool has_rate = point->rate.has_mean() || point->rate.hi > 0;
  return point->always_suspects || (has_rate && std::isfinite(point->time.mean)) ? point : nullptr;
}

SharedScope Curves::scope_of(conclusion::Figure MeasuredSetting::* figure) const {
  SharedScope out(*grid);
  for (const MeasuredSetting* point : shown_points(*this)) {
    if (is_drawn(*point)) out.add(point->*figure);
  }
  return out;
}

bool Curves::is_drawn(const MeasuredSetting& point) const {
  return point.time.mean > 0 && std::isfinite(point.time.mean) &&
         (point.rate.has_mean() || point.rate.hi > 0) &&
         (draws_always_suspecting || !point.always_suspects) &&
         !(point.time.mean * kInsideEdge > time_hi);
}

Curves curves_of(const Grid& grid, const Conclusion& conclusion, bool is_for_print) {
  const std::size_t most_conditions = is_for_print ? 24 : 12, most_panels = is_for_print ? 24 : 18;
  Curves out;
  out.is_for_print = is_for_print;
  out.grid = &grid;
  const Ground ground = conclusion.choice.ground;
  const std::vector<Limit>& limits = conclusion.asked.limits;
  out.answer = &conclusion;
  out.has_other_limits =
      !has_two_states(grid) && std::ranges::any_of(limits, [&](const Limit& one) {
        return one.state != limits.front().state;
      });
  out.within = time_limit(grid, conclusion.asked);
  out.most = rate_limit(grid, conclusion.asked);
  if (!is_for_print) out.current = current_figures(conclusion, grid);
  if (!grid.facts.is_run && conclusion.choice.settings > 1 && !is_for_print)
    out.choice_word = conclusion.keeps_unlisted    ? "best listed"
                      : names_unlisted(conclusion) ? word_for_unlisted(conclusion, grid)
                      : recommends(conclusion)     ? "recommended"
                                                   : "nearest";
  if (out.within > 0 || out.most > 0) {
    out.wanted = out.has_other_limits ? "limits of " + grid.state : "your limits";
    out.is_asked = true;
  } else if (&grid == &conclusion.grid && grid.points.size() > 1 &&
             !conclusion.input.source.replayed && ground == Ground::surely_quiet) {
    out.most = kOnceAMonth;
    out.wanted = "quiet enough";
  }
  if (&grid == &conclusion.grid && conclusion.margins.worse_line.size() > 1)
    out.with_worse_line = &conclusion;
  add_panels(out, evenly(grid.conditions.size(), most_conditions), most_panels, conclusion);
  set_ranges(out);
  return out;
}

Curves with_only(const Curves& whole, ShownPanel panel, double most_rate) {
  Curves out;
  out.grid = whole.grid;
  out.panels.push_back(std::move(panel));
  out.within = whole.within;
  out.most = whole.most;
  out.wanted = whole.wanted;
  out.is_asked = whole.is_asked;
  out.current = whole.current;
  out.choice_word = whole.choice_word;
  out.answer = whole.answer;
  out.has_other_limits = whole.has_other_limits;
  out.most_rate = most_rate;
  out.with_worse_line = out.panels.front().has_fronts ? nullptr : whole.with_worse_line;
  set_ranges(out);
  return out;
}

ShownPanel with_fewer_points(ShownPanel panel) {
  constexpr std::size_t kMostPointsOfLine = 120;
  for (ShownLine& line : panel.lines) {
    const std::vector<std::size_t> kept = evenly(line.points.size(), kMostPointsOfLine);
    const std::vector<const MeasuredSetting*> all = std::exchange(line.points, {});
    for (std::size_t i = 0; i < all.size(); ++i) {
      if (all[i] == panel.choice || all[i] == line.best ||
          std::binary_search(kept.begin(), kept.end(), i))
        line.points.push_back(all[i]);
    }
  }
  return panel;
}

std::size_t dial_of(const Grid& grid, const ShownPanel& panel) {
  return grid.detectors[panel.detector.value_or(0)].dial.value_or(0);
}

}  // namespace flatline::report
