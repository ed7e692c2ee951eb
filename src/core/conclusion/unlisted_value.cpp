#include "conclusion/unlisted_value.hpp"

#include <algorithm>
#include <cmath>

#include "base/text.hpp"
#include "conclusion/decision.hpp"
#include "conclusion/grid_robustness.hpp"
#include "conclusion/next_step.hpp"
#include "report/choice/choosing.hpp"
#include "report/grid/dial_lines.hpp"

namespace flatline::study {
namespace {

// The values of an axis, and this one. Of a long list only its neighbours stay.
std::string list_with(const report::Grid& grid, const sweep::ParameterColumn& column,
                      std::size_t dial, double value) {
  constexpr std::size_t kLongest = 50;
  std::vector<double> values{value};
  for (const report::GridValue& one : grid.values[dial]) {
    if (!std::isnan(one.number)) values.push_back(one.number);
  }
  std::ranges::sort(values);
  std::string all, near;
  const auto own = std::ranges::find(values, value);
  for (auto one = values.begin(); one != values.end(); ++one) {
    all += "," + text_for(column, *one);
    if (std::abs(one - own) <= 1) near += "," + text_for(column, *one);
  }
  return (all.size() > kLongest ? near : all).substr(1);
}

}  // namespace

std::string text_for(const sweep::ParameterColumn& column, double value) {
  return column.is_time ? format_duration(Duration{std::llround(value * 1e9)})
                        : format_number(value);
}

report::Unlisted unlisted_at(const report::Grid& grid, const sweep::Plan& plan,
                             const report::DialLine& line, double value) {
  const report::GridPoint& point = line.points.front().at;
  const sweep::ParameterColumn column = parameters_of(plan)[line.dial.value()];
  const std::string name = column.label + "." + column.name;
  const std::string axis = column.axis != nullptr ? column.axis->axis.name : name;
  const bool is_as_written = column.axis == nullptr || summary_of(plan).entries.is_system;
  const std::string key = (is_as_written ? axis : column.axis->name_in_cell()) + "=";
  std::vector<std::string> set =
      set_arguments_of(plan, static_cast<std::size_t>(point.cell), {}).value();
  auto own =
      std::ranges::find_if(set, [&](const std::string& one) { return one.starts_with(key); });
  if (own == set.end()) own = set.emplace(set.begin());
  *own = key + text_for(column, value);
  return {setting_name_at(grid, line, value),
          grid.detectors[point.detector].label,
          set,
          axis + "=" + list_with(grid, column, line.dial.value(), value),
          point.cell,
          report::kAbsent,
          {},
          std::nullopt};
}

// A fixed timeout detects a crash later by just as much as it is longer, and errs no more often. So
// this needs no simulation.
void add_longest_wait(report::Conclusion& c, const sweep::Plan& plan, const Judging& judging) {
  const report::Grid& grid = c.grid;
  if (!c.choice.best || !is_beyond_record(grid, c.asked, c.choice) || !can_be_rerun(c, plan) ||
      c.asked.has_further_limits() || !where_of(plan).empty())
    return;
  const report::GridPoint& best = *c.choice.best;
  const report::GridDetector& detector = grid.detectors[best.detector];
  if (detector.kind != "fixed_timeout" || !detector.dial ||
      grid.table.parameters[*detector.dial].name != "timeout")
    return;
  const double own = grid.value_of(best, *detector.dial).number;
  const double spare = time_limit(grid, c.asked) - std::fmax(best.time.mean, best.time.hi);
  if (!(spare > 0)) return;
  const double value = report::rounded_down(own + spare);
  if (value <= own) return;
  c.safer = unlisted_at(grid, plan, {detector.dial, "", {{best}}}, value);
  c.safer->time_s = best.time.mean + value - own;
  c.safer->rate = best.rate;  // It may be lower.
  add_next_step(c, &plan, judging);
}

}  // namespace flatline::study
