#include "sweep/world_rows.hpp"

#include <optional>
#include <ranges>

#include "results/row_cells.hpp"
#include "sweep/axes.hpp"
#include "sweep/one_off_split.hpp"
#include "sweep/world_measurer.hpp"

namespace flatline::sweep {
namespace {

WorldMeasurer measurer_of(const World& world, const Measured& measured) {
  return {world, measured.count.tally, measured.crashes, measured.never_trusted,
          measured.long_times};
}

results::Row row_of(const World& world, const Measured& measured, const sim::JudgedRow& judged,
                    const std::vector<qos::Estimate>& measures) {
  results::Row row;
  row.cell = -1;
  row.state = name_of(judged.state);
  set_measures(measures, row);
  if (const auto& evidence = world.scenario.evidence) {
    row.has_record = true;
    row.assumed = row.of(results::Measure::mistake_rate).mean < evidence->rarest_per_hour;
  }
  if (!measured.worst.empty()) {
    row.worst_group = measured.worst[judged.tallied].name;
    row.set_worst(results::figure_of(measured.worst[judged.tallied].monthly));
  }
  if (measured.rates) measured.rates->describe(judged.tallied, row);
  return row;
}

}  // namespace

std::vector<SettingRows> rows_of(const World& world, const Measured& measured) {
  const WorldMeasurer measurer = measurer_of(world, measured);
  std::vector<SettingRows> settings(world.cells.size());
  for (const sim::JudgedRow& judged : judged_rows(world)) {
    settings[judged.setting].push_back(row_of(
        world, measured, judged, measurer.measure(judged.tallied, 0, measured.rates).measures));
  }
  for (SettingRows& setting : settings) mark_counting(setting);
  return settings;
}

void for_each_row(const Plan& plan, const World& world, const Measured& measured,
                  std::size_t points, const UseRow& use) {
  const WorldMeasurer measurer = measurer_of(world, measured);
  std::optional<OneOffSplit> split;
  if (summary_of(plan).has_one_offs &&
      (!measured.count.recurring.rows.empty() || !rare::has_one_offs(world.scenario)))
    split.emplace(plan, world, measured);
  for (auto&& [judged, name] : std::views::zip(judged_rows(world), parameter_rows(plan, world))) {
    const std::size_t tallied = judged.tallied;
    const qos::MeasuredRow found = measurer.measure(tallied, points, measured.rates);
    results::Row row = row_of(world, measured, judged, found.measures);
    if (!plan.has_groups) row.worst.reset();
    if (plan.has_groups && !row.worst) row.worst.emplace();
    if (measured.rates) {
      row.counted = results::figure_of(monthly_of(measurer.measure(tallied, 0, {}).measures));
    } else if (plan.base.down_to) {
      row.counted = row.of(results::Measure::alarms_of_node);
      mark_as_counted(*plan.base.down_to, world.counted_because, row);
    }
    if (split) {
      split->describe(tallied, found.measures, row);
    } else if (measured.rates) {
      row.set_trips(measured.rates->tripped_by(tallied));
    }
    use(row, name, found.distribution);
  }
}

}  // namespace flatline::sweep
