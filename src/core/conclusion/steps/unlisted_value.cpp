#include "conclusion/steps/unlisted_value.hpp"

#include <algorithm>
#include <cmath>
#include <ranges>

#include "base/text.hpp"
#include "conclusion/choice/choosing.hpp"
#include "conclusion/choice/set_arguments.hpp"
#include "conclusion/curves/lines.hpp"

namespace flatline::conclusion {
namespace {

// The values of an axis, and this one. Of a long list only its neighbours stay.
std::string list_with(const Grid& grid, const sweep::ParameterColumn& column, std::size_t dial,
                      double value) {
  constexpr std::size_t kLongest = 50;
  std::vector<double> values{value};
  for (const GridValue& one : grid.values[dial]) {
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

FoundValue unlisted_at(const Grid& grid, const sweep::Plan& plan, const MeasuredLine& line,
                       double value) {
  const MeasuredSetting& point = line.points.front();
  const sweep::ParameterColumn column = parameters_of(plan)[line.parameter.value()];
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
  return {.named = {.name = setting_name_at(grid, line, value),
                    .set = set,
                    .label = grid.detectors[point.detector].label,
                    .axis = axis + "=" + list_with(grid, column, line.parameter.value(), value)},
          .beside = point.cell};
}

MeasuredSetting setting_at(const Decision& d, const FoundValue& value) {
  const MeasuredSetting& beside =
      *std::ranges::find(d.grid.points, value.beside, &MeasuredSetting::cell);
  const std::deque<MeasuredSetting> settings = settings_of(d.grid);
  const auto worst = std::ranges::find_if(
      settings, [&](const MeasuredSetting& one) { return is_same_setting(d.grid, one, beside); });
  MeasuredSetting at = worst == settings.end() ? beside : *worst;
  at.is_listed = false;
  at.named = std::make_shared<const Unlisted>(value.named);
  at.time.set({value.time_s});
  at.rate.set(value.rate);
  at.node_rate.set(value.rate);
  if (!is_beyond_record(d.grid, d.asked, d.choice)) at.judged = {};
  // It waits longer than its neighbour, so it need not miss where that does.
  at.judged.verdict = std::min(at.judged.verdict, Verdict::beyond_evidence);
  at.always_suspects = at.never_trusts = false;
  // Its bound must not read as "none seen" where its neighbour had false alarms.
  at.is_estimated = d.grid.is_estimated || (beside.rate.has_mean() && !at.rate.has_mean());
  // It was measured only in the state of the curves.
  for (const auto& [figure, limit] : std::views::zip(at.by_limit, d.asked.limits))
    figure = is_shown_limit(d.grid, limit) ? (limit.is_rate() ? at.rate : at.time) : Figure{};
  return at;
}

// A fixed timeout detects a crash later by just as much as it is longer, and errs no more often. So
// this needs no simulation.
std::optional<MeasuredSetting> longest_wait(const Decision& c) {
  const Grid& grid = c.grid;
  if (!c.choice.best || !is_beyond_record(grid, c.asked, c.choice) || !c.can_be_rerun() ||
      c.asked.has_further_limits() || !where_of(*c.plan).empty())
    return std::nullopt;
  const MeasuredSetting& best = *c.choice.best;
  const GridDetector& detector = grid.detectors[best.detector];
  if (detector.kind != "fixed_timeout" || !detector.dial ||
      grid.table.parameters[*detector.dial].name != "timeout")
    return std::nullopt;
  const double own = grid.value_of(best, *detector.dial).number;
  const double spare = time_limit(grid, c.asked) - std::fmax(best.time.mean, best.time.hi);
  if (!(spare > 0)) return std::nullopt;
  const double value = rounded_down(own + spare);
  if (value <= own) return std::nullopt;
  FoundValue found = unlisted_at(
      grid, *c.plan, {.parameter = detector.dial, .state = "", .points = {best}}, value);
  found.time_s = best.time.mean + value - own;
  found.rate = best.rate.numbers();  // It may be lower.
  return setting_at(c, found);
}

}  // namespace flatline::conclusion
