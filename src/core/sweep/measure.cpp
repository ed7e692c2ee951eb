// Starts the simulations of one world: the count, further detection times, the estimate, the
// groups, and the trials of trust and of one-off faults.

#include "sweep/measure.hpp"

#include <algorithm>

#include "base/budgets.hpp"
#include "detect/program.hpp"
#include "flatline/detect/registry.hpp"
#include "rare/scripted.hpp"
#include "rare/teams/team_estimate.hpp"
#include "sim/prices.hpp"
#include "sim/uncertainty/team_crashes.hpp"
#include "sweep/axes.hpp"
#include "sweep/long_times.hpp"
#include "sweep/work_size.hpp"
#include "sweep/world_measurer.hpp"
#include "sweep/world_rows.hpp"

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

std::expected<void, Skipped> add_times(const World& world, const Want& want, Measured& measured,
                                       Budget& budget, const Control& control) {
  if (!want.times) return {};
  if (add_crashes(world, want, measured)) {
    const scenario::Scenario& own = world.scenario;
    const auto messages = static_cast<double>(measured.count.tally.messages);
    budget.spend(
        std::min(rare::expected_crashes_ns(own),
                 std::max(crash_budget_ns(own, messages, want.worlds),
                          sim::price::kFirstCrashesNs * static_cast<double>(own.push.to.size()))));
  }
  if (!world.scenario.team && want.knows_times && want.knows_times(rows_of(world, measured)))
    return {};
  const double share_ns =
      want.is_one_of_many ? 0 : budget::kLongRunsNs / static_cast<double>(want.worlds);
  auto times = long_times(
      world, measured.count.tally,
      std::clamp(share_ns, budget::kLongRunAtLeastNs, budget::kLongRunOfWorldNs), budget, control);
  if (!times) return std::unexpected(Skipped::stopped);
  measured.long_times = *std::move(times);
  return {};
}

// The estimate, and then the worst group. They share `most_ns`, the budget and the progress.
bool add_rates(World world, const Want& want, double most_ns, Measured& measured, Budget& budget,
               const Control& control) {
  world.scenario = rare::without_one_offs(std::move(world.scenario));
  if (!want.rates) world.scenario.down_to.reset();
  const Sum& sum = measured.count;
  const qos::Tally& tally = sum.recurring.rows.empty() ? sum.tally : sum.recurring;
  const double share = want.groups && !unlike_groups(world.scenario).empty() ? 0.5 : 1;
  if (world.scenario.down_to) {
    measured.rates = Estimated::of(world, tally, want.states, share * most_ns, want.only_timed,
                                   budget, control.part(0, share));
    if (!measured.rates) return false;
  }
  if (!want.groups) return true;

  const WorldMeasurer measurer(world, tally);
  std::vector<qos::Estimate> averages(tally.rows.size());
  for (const sim::JudgedRow& row : judged_rows(world))
    averages[row.tallied] = monthly_of(measurer.measure(row.tallied, 0, measured.rates).measures);
  auto worst = worst_groups(world, averages, measured.rates, want.states, share * most_ns, budget,
                            control.part(share, share));
  if (!worst) return false;
  measured.worst = *std::move(worst);
  return true;
}

}  // namespace

sim::JudgedSetting without_program(sim::JudgedSetting setting) {
  if (!detect::is_program(*setting.info)) return setting;
  setting.info = detect::find_detector("fixed_timeout");
  setting.setting = detect::read_setting(*setting.info, {{"timeout", "1d"}}).value();
  return setting;
}

std::optional<qos::Tally> count_world(const World& world, const Control& control) {
  const Plan plan = plan_of({world});
  std::optional<qos::Tally> tally;
  const auto keep = [&](std::size_t, const World&, const qos::Tally& sum) { tally = sum; };
  execute_in_memory(std::span(&plan, 1), keep, {control.silent(), suitable_engine(plan)});
  return tally;
}

std::expected<void, Skipped> measure(const World& world, const Want& want, Measured& measured,
                                     Budget& budget, const Control& control) {
  if (want.trust) measured.never_trusted = never_trusted_in(world, &measured.count.tally);
  if (want.one_offs) measured.trips = trips_in(world);
  const bool estimates = want.rates && world.scenario.down_to;
  const double before_ns = budget.used_ns();

  const auto times = [&] { return add_times(world, want, measured, budget, control); };
  const auto rates = [&]() -> std::expected<void, Skipped> {
    if (!estimates && !want.groups) return {};
    // In a table, the work on the times counts towards that of the estimate.
    const double most_ns = want.most_ns - (want.is_one_of_many ? 0 : budget.used_ns() - before_ns);
    Budget own(want.give_up_ns);
    const bool is_whole = add_rates(world, want, most_ns, measured, own, control);
    budget.spend(own.used_ns());
    if (is_whole) return {};
    return std::unexpected(control.is_stopped() ? Skipped::stopped : Skipped::too_costly);
  };
  if (const auto first = want.times_last ? rates() : times(); !first) return first;
  if (estimates && want.times && want.is_settled && want.is_settled(rows_of(world, measured)))
    return {};
  return want.times_last ? times() : rates();
}

}  // namespace flatline::sweep
