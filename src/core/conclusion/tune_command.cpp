// Builds the `flatline tune` command that searches a gap in the grid of a sweep.
#include <algorithm>
#include <cmath>

#include "base/shell_path.hpp"
#include "conclusion/doubts.hpp"
#include "flatline/base/holds.hpp"
#include "flatline/base/shell.hpp"
#include "flatline/base/text.hpp"
#include "flatline/study/dial.hpp"
#include "flatline/study/verdict_words.hpp"
#include "scenario/target_period.hpp"
#include "sweep/axes.hpp"

namespace flatline::study {
namespace {

std::string option_for(const scenario::Target& target) {
  const std::string state = target.state.empty() ? "" : " of " + target.state;
  if (target.is_rate()) {
    const scenario::TargetPeriod period = scenario::period_of(target);
    return "--at-most " + for_shell(format_number(period.count) + "/" + period.typed +
                                    (target.of_cluster() ? " per cluster" : "") + state);
  }
  const std::string digits = quantile_digits(target);
  const bool is_mean = report::measure_named(target.measure) == report::Measure::detection_mean;
  const std::string part = digits.empty()    ? (is_mean ? "mean:" : "max:")
                           : digits == "99"  ? ""
                           : digits == "999" ? "p99.9:"
                                             : "p" + digits + ":";
  return "--within " + for_shell(part + format_duration({std::llround(target.most * 1e9)}) + state);
}

// Lists values from the choice towards its neighbour. At an edge of the grid they go down towards a
// quarter of the choice, or up to at most eight times. Empty if fewer than two are valid.
std::string values_of_gap(const sweep::Plan& plan, const sweep::ParameterColumn& dial,
                          const report::GridGap& gap) {
  constexpr int kSteps = 6, kDigits = 2;
  const double chosen = gap.chosen.number;
  const double other = gap.neighbour ? gap.neighbour->number : chosen * (gap.is_below ? 0.25 : 2);
  const bool is_open = dial.is_time && !gap.neighbour && !gap.is_below;
  std::vector<std::string> values;
  for (int step = 0; step < kSteps; ++step) {
    double value = is_open ? chosen * std::pow(8, step / (kSteps - 1.0))
                           : chosen + (other - chosen) * step / kSteps;
    if (step > 0) value = report::in_digits(value, kDigits);
    std::string text =
        dial.is_count ? std::to_string(std::max(1LL, std::llround(value))) : format_number(value);
    if (dial.is_time) text = format_duration({std::llround(value * 1e9)});
    if (!holds(values, text) && sweep::accepts(plan, *dial.axis, text)) values.push_back(text);
  }
  if (values.size() < 2) return "";
  if (gap.is_below) std::reverse(values.begin(), values.end());
  std::string list;
  for (const std::string& value : values) list.append(list.empty() ? "" : ",").append(value);
  return list;
}

std::string options_of(const ScenarioOrigin& origin, const std::vector<scenario::Target>& targets) {
  const Overrides& given = origin.overrides;
  std::string out;
  for (const std::string& path : origin.plugins) out += " --plugin " + for_shell(path);
  for (const std::string& text : given.set) out += " --set " + for_shell(text);
  if (given.down_to && !origin.is_product)
    out += " --set " + for_shell("down_to=" + *given.down_to);
  for (const std::string& text : given.axes) out += " --axis " + for_shell(text);
  if (!origin.headroom.empty() && !origin.is_product)
    out += " --headroom " + for_shell(origin.headroom);
  if (!given.seed.empty()) out += " --seed " + for_shell(given.seed);
  for (const scenario::Target& target : targets) {
    // Only a file can have two targets on one measure, and an option would replace both.
    const auto is_alike = [&](const scenario::Target& other) {
      return other.measure == target.measure;
    };
    if (std::ranges::count_if(targets, is_alike) == 1) out += " " + option_for(target);
  }
  return out;
}

}  // namespace

std::string tune_command(const scenario::Evidence& evidence,
                         const std::vector<scenario::Target>& targets) {
  std::string out = "flatline tune ";
  out += evidence.recording.empty() ? "RECORDING" : path_for_shell(evidence.recording);
  for (const scenario::Target& target : targets) out += " " + option_for(target);
  return out;
}

std::string tune_command(ScenarioOrigin origin, const sweep::Plan& plan,
                         const report::Conclusion& c, const report::GridGap& gap,
                         const std::vector<scenario::Target>& targets) {
  const std::vector<sweep::ParameterColumn> columns = sweep::parameters_of(plan);
  const auto dial = std::ranges::find_if(columns, [&](const auto& column) {
    return column.heading() == c.grid.table.parameters[gap.parameter].column;
  });
  if (gap.is_tied || dial == columns.end() || dial->axis == nullptr) return "";
  std::vector<std::string>& axes = origin.overrides.axes;
  std::string search;
  if (origin.is_product) {
    // The plan of a product has an axis for each --axis, in their order.
    if (axes.size() != sweep::axes_of(plan).size()) return "";
    axes.erase(axes.begin() + (dial->axis - sweep::axes_of(plan).data()));
  } else if (dial->axis->of_detectors && dial->name != "fall" &&
             dial->name == dial_of_kind(c.grid.detectors[c.choice.best->detector].kind)) {
    search = " --search between";
  } else {
    const std::string name = dial->axis->axis.name, values = values_of_gap(plan, *dial, gap);
    if (values.empty()) return "";
    std::erase_if(axes,
                  [&](const std::string& text) { return key_value(text, "--axis").first == name; });
    search = " --axis " + for_shell(name + "=" + values);
  }
  return "flatline tune " + path_for_shell(origin.input) + options_of(origin, targets) + search;
}

}  // namespace flatline::study
