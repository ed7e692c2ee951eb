#include "conclusion/choice/set_arguments.hpp"

#include <algorithm>

#include "conclusion/table/stored_facts.hpp"
#include "sweep/axes.hpp"

namespace flatline::conclusion {

// A product has its own names and units, so they come from its --axis options, which have the same
// order as the axes of the plan.
std::optional<std::vector<std::string>> set_arguments_of(const sweep::Plan& plan, std::size_t cell,
                                                         const results::Manifest& manifest) {
  const std::vector<sweep::PlacedAxis>& axes = sweep::axes_of(plan);
  const bool is_product = manifest.product && !manifest.product->empty();
  if (is_product && (!manifest.axes || manifest.axes->size() != axes.size())) return std::nullopt;
  const bool is_system = sweep::summary_of(plan).entries.is_system;  // It keeps all its entries.
  std::vector<std::string> out;
  std::vector<sweep::Assignment> all = sweep::assignments_of(plan, cell);
  // Another way to watch may have a key of the same name as a detector, such as "timeout".
  if (std::ranges::any_of(axes, [](const auto& axis) { return axis.places.front() == "/watch"; }))
    std::stable_partition(all.begin(), all.end(), [](const auto& one) {
      return one.axis->places.front().starts_with("/detectors");
    });
  for (const auto& [axis, value] : all) {
    if (!axis->is_setting) continue;
    const std::vector<std::string>& values = axis->axis.values;
    const auto own =
        is_product
            ? scenario::parse_axis((*manifest.axes)[static_cast<std::size_t>(axis - axes.data())])
            : Result<scenario::Axis>(axis->axis);
    if (!own || own.value().values.size() != values.size()) return std::nullopt;
    const auto place =
        static_cast<std::size_t>(std::find(values.begin(), values.end(), value) - values.begin());
    out.push_back((is_product || is_system ? own.value().name : axis->name_in_cell()) + "=" +
                  own.value().values[place]);
  }
  return out;
}

std::optional<std::vector<std::string>> set_in_columns(const Grid& grid,
                                                       const MeasuredSetting& point) {
  const GridDetector& detector = grid.detectors[point.detector];
  std::vector<std::string> out;
  for (std::size_t p = 0; p < grid.values.size(); ++p) {
    const results::Parameter& parameter = grid.table.parameters[p];
    const std::string& value = grid.value_of(point, p).text;
    const bool is_derived =
        !parameter.label.empty() && results::may_be_counter(detector.kind, detector.label);
    if (parameter.is_condition || value.empty() || is_derived) continue;
    if (key_of_axis(parameter) == "watch" || value.find('=') != std::string::npos)
      return std::nullopt;
    const std::string& column = parameter.column;
    out.push_back(column.substr(0, column.size() - (parameter.is_time ? 2 : 0))
                      .append("=")
                      .append(value)
                      .append(parameter.is_time ? "s" : ""));
  }
  return out;
}

std::optional<std::vector<std::string>> set_arguments_of(const Decision& d,
                                                         const MeasuredSetting& setting) {
  if (setting.named) return setting.named->set;
  if (d.plan != nullptr)
    return set_arguments_of(*d.plan, static_cast<std::size_t>(setting.cell), d.input.manifest);
  // The columns lack a product's names.
  return d.input.survives ? std::nullopt : set_in_columns(d.grid, setting);
}

}  // namespace flatline::conclusion
