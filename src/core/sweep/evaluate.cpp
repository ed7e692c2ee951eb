#include "sweep/evaluate.hpp"

#include <algorithm>
#include <utility>

#include "rare/teams/team_estimate.hpp"
#include "results/row_cells.hpp"
#include "sim/uncertainty/team_crashes.hpp"
#include "sweep/work_size.hpp"

namespace flatline::sweep {

Evaluated evaluate(const World& world, Want want, Budget& budget, const Control& control) {
  want.give_up_ns = std::min(want.give_up_ns, budget.left_ns());
  std::optional<qos::Tally> count = count_world(world, control);
  if (!count) return std::unexpected(Skipped::stopped);
  budget.spend(count_ns(world));
  Measured measured{.count = {{}, *std::move(count)}};
  return measure(world, want, measured, budget, control).transform([&] {
    std::vector<SettingRows> settings = rows_of(world, measured);
    if (measured.trips.empty()) return settings;
    std::vector<std::size_t> next(settings.size());
    for (const sim::JudgedRow& judged : judged_rows(world))
      settings[judged.setting][next[judged.setting]++].set_trips(measured.trips[judged.tallied]);
    return settings;
  });
}

SettingRows evaluate_crashes(const World& world, const Budget& budget) {
  constexpr std::int64_t kMostCrashes = 100'000;
  const std::optional<qos::Tally> crashes =
      rare::crash_experiments(world.scenario, {without_program(world.cells.front().judged)},
                              budget.left_ns(), true, kMostCrashes);
  if (!crashes) return {};
  qos::Knowledge knowledge;
  knowledge.crashes_together = sim::crashes_together(world.scenario);
  const qos::Measurer measurer(*crashes, knowledge);
  SettingRows rows;
  for (const sim::JudgedRow& judged : judged_rows(world)) {
    std::vector<qos::Estimate> times =
        measurer.measure(judged.tallied, world.scenario.duration, qos::BatchPlan::kBatches);
    times.resize(results::kDetectionMeasures);
    if (!times.back().mean) continue;
    rows.emplace_back().state = name_of(judged.state);
    set_measures(times, rows.back());
  }
  return rows;
}

}  // namespace flatline::sweep
