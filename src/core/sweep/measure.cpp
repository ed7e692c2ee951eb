// Starts the simulations of one world: the count, further detection times, the estimate, the
// groups, and the trials of trust and of one-off faults.

#include "sweep/measure.hpp"

#include <algorithm>

#include "detect/program.hpp"
#include "flatline/detect/registry.hpp"
#include "rare/scripted.hpp"
#include "rare/teams/team_estimate.hpp"
#include "sim/uncertainty/team_crashes.hpp"
#include "sweep/axes.hpp"
#include "sweep/long_times.hpp"
#include "sweep/work_size.hpp"
#include "sweep/world_measurer.hpp"

namespace flatline::sweep {
namespace {

// Returns whether it has added any. Experiments that already bound the 99 % time stay.
bool add_crashes(const World& world, const Want& want, Measured& measured) {
  if (!world.scenario.team || !world.times_detection) return false;
  const qos::Tally& run = measured.count.tally;
  const bool is_usable = std::ranges::none_of(judged_rows(world), [&](const sim::JudgedRow& row) {
    return has_cut_crashes(run, row.tallied);
  });
  const std::int64_t known = measured.crashes ? crashes_in(*measured.crashes)
                             : is_usable      ? crashes_in(run)
                                              : 0;
  if (static_cast<double>(known) >= rare::kCrashesForBound * sim::crashes_together(world.scenario))
    return false;
  // The experiments replace the run's crashes, so a longer run has to give more of them too.
  std::optional<qos::Tally> found = rare::crash_experiments(
      world.scenario, settings_in(world.cells),
      crash_budget_ns(world.scenario, static_cast<double>(run.messages), want.worlds),
      want.is_patient, crashes_in(run));
  if (!found || crashes_in(*found) <= known) return false;
  measured.crashes = std::move(found);
  return true;
}

// The run tries a fault at one phase, beside other faults, and only until its end. So short trials
// decide.
Trips trips_in(const World& world) {
  std::vector<sim::JudgedSetting> settings = settings_in(world.cells);
  const auto is_program = [](const auto& one) { return detect::is_program(*one.info); };
  if (!rare::has_one_offs(world.scenario) || std::ranges::all_of(settings, is_program)) return {};
  for (sim::JudgedSetting& own : settings) own = without_program(std::move(own));
  return rare::tripped_in_trials(world.scenario, settings, world.warm_up);
}

}  // namespace

sim::JudgedSetting without_program(sim::JudgedSetting setting) {
  if (!detect::is_program(*setting.info)) return setting;
  setting.info = detect::find_detector("fixed_timeout");
  setting.setting = detect::read_setting(*setting.info, {{"timeout", "1d"}}).value();
  return setting;
}

std::optional<qos::Tally> count_world(const World& world, ExecuteOptions options) {
  const Plan plan = plan_of({world});
  options.engine = suitable_engine(plan);
  std::optional<qos::Tally> tally;
  const auto keep = [&](std::size_t, const World&, const qos::Tally& sum) { tally = sum; };
  execute_in_memory(std::span(&plan, 1), keep, options);
  return tally;
}

bool measure(const World& world, const Want& want, Measured& measured, Work work) {
  double used_ns = 0;
  if (work.used_ns == nullptr) work.used_ns = &used_ns;
  if (measured.never_trusted.empty())
    measured.never_trusted = never_trusted_in(world, &measured.count.tally);
  if (want.times && add_crashes(world, want, measured))
    *work.used_ns += rare::expected_crashes_ns(world.scenario);
  if (want.times && measured.long_times.empty()) {
    constexpr double kOfWorldNs = 6e9, kOfSweepNs = 2e10, kLeastNs = 1e9;
    const double share_ns = want.is_one_of_many ? 0 : kOfSweepNs / static_cast<double>(want.worlds);
    auto times =
        long_times(world, measured.count.tally, std::clamp(share_ns, kLeastNs, kOfWorldNs), work);
    if (!times) return false;
    measured.long_times = *std::move(times);
  }
  if (want.one_offs && measured.trips.empty()) measured.trips = trips_in(world);
  const bool estimates = want.rates && world.scenario.down_to;
  if (!estimates && !want.groups) return true;

  World recurring = world;
  recurring.scenario = rare::without_one_offs(std::move(recurring.scenario));
  if (!estimates) recurring.scenario.down_to.reset();
  const Sum& sum = measured.count;
  const qos::Tally& tally = sum.recurring.rows.empty() ? sum.tally : sum.recurring;
  // The average and the groups share the limit of work, and the progress.
  const bool has_groups = want.groups && !unlike_groups(world.scenario).empty();
  const double share = has_groups ? 0.5 : 1, most_ns = share * (want.most_ns - used_ns);
  const rare::GoOn go_on = work.go_on;
  work.go_on = [&](double done) { return go_on(share * done); };
  if (estimates)
    measured.rates = Estimated::of(recurring, tally, want.states, work, most_ns, want.only_timed);
  if (estimates && !measured.rates) return false;
  if (!want.groups) return true;

  const WorldMeasurer measurer(recurring, tally);
  std::vector<qos::Estimate> averages(tally.rows.size());
  for (const sim::JudgedRow& row : judged_rows(world))
    averages[row.tallied] = monthly_of(measurer.measure(row.tallied, 0, measured.rates).measures);
  work.go_on = [&](double done) { return go_on(share + share * done); };
  auto worst = worst_groups(recurring, averages, want.states, work, most_ns);
  if (!worst) return false;
  measured.worst = *std::move(worst);
  return true;
}

}  // namespace flatline::sweep
