// Implements --until-decided: adds replications until each target is decided, within a budget.
#include "conclusion/trials/until_decided.hpp"

#include <algorithm>
#include <cmath>
#include <utility>

#include "base/budgets.hpp"
#include "base/failure.hpp"
#include "base/text.hpp"
#include "conclusion/grid/grid.hpp"
#include "conclusion/verdict/longer_run.hpp"
#include "detect/program.hpp"
#include "loading/question_plan.hpp"
#include "results/table.hpp"
#include "sim/prices.hpp"
#include "sim/uncertainty/knowledge.hpp"
#include "sweep/rows.hpp"
#include "sweep/work_size.hpp"

namespace flatline::conclusion {
namespace {

// A run of exactly the estimated length decides only half of the time.
constexpr double kMargin = 1.5;
constexpr double kLeastGrowth = 2;
constexpr double kMostReplications = 10'000;  // The limit of a scenario.

// A script's time for one heartbeat. It is assumed, because no clock may decide a result.
constexpr double kProgramNs = 10'000;

double programs_ns(const sweep::Plan& plan) {
  const auto is_program = [](const auto& entry) { return detect::is_program(*entry.info); };
  const auto programs = std::ranges::count_if(plan.judges, is_program);
  return static_cast<double>(programs) * kProgramNs * sweep::planned_heartbeats(plan);
}

// The estimated CPU time of the simulation behind these rows.
double work_ns(const sweep::Plan& plan, const results::Rows& rows) {
  if (sweep::suitable_engine(plan) != sweep::Engine::event)
    return sweep::expected_ns(plan) + programs_ns(plan);
  double per_second = 0;
  for (const results::Row& row : rows.rows)
    per_second = std::fmax(per_second, row.of(results::Measure::messages).mean);
  return per_second * plan.base.duration.seconds() * plan.base.replications *
             sim::price::kMessageNs *
             static_cast<double>(plan.base.team ? plan.cells : plan.worlds.size()) +
         programs_ns(plan);
}

// How many replications to simulate next. Nothing if more would decide nothing, or if the budget
// does not allow twice as many. `worked_ns` is the part of the budget that is spent.
std::optional<std::uint32_t> next_replications(const sweep::Plan& plan, const results::Rows& rows,
                                               double worked_ns) {
  const double times =
      times_to_decide(rows, for_table(question_for(plan.base, true), table_of_rows(plan, rows)));
  // Each round repeats the estimate.
  worked_ns += 2 * price_of(plan).estimate_ns;
  if (times <= 1) return std::nullopt;
  const double now = plan.base.replications;
  const double wanted = std::ceil(now * std::max(kLeastGrowth, times * kMargin));
  const double room = std::min(kMostReplications, std::floor((budget::kUntilDecidedNs - worked_ns) /
                                                             (work_ns(plan, rows) / now)));
  // If the budget allows no further round after this one, this one uses all of it.
  const double next = wanted * (1 + kLeastGrowth) > room ? room : wanted;
  if (next < now * kLeastGrowth) return std::nullopt;
  return static_cast<std::uint32_t>(next);
}

SimulatedPlan simulated(sweep::Plan plan, const sweep::ExecuteOptions& options) {
  auto worlds = pieces_in_memory(plan, options);
  if (!worlds) fail(kInterrupted, "interrupted; nothing is kept, the same command starts anew");
  return {std::move(plan), *std::move(worlds)};
}

results::Rows rows_in_csv(const std::string& csv) {
  return value_or_fail(read_rows(value_or_fail(results::read_csv(csv), kInputOutput)), kInvalid);
}

}  // namespace

void lengthen_runs(loading::LoadedScenario& loaded) {
  const sweep::Plan plan = plan_of(loaded, false);
  const Duration fair = sim::fair_duration(plan.base);
  const double times = fair.seconds() / plan.base.duration.seconds();
  if (times <= 1 ||
      times * (sweep::expected_ns(plan) + programs_ns(plan)) > budget::kUntilDecidedNs)
    return;
  loaded.document = value_or_fail(
      loaded.document.with("/duration", format_duration(fair), "--until-decided"), kFailed);
  loaded.scenario.duration = fair;
}

sweep::Plan with_replications(loading::LoadedScenario loaded, const sweep::Plan& first,
                              std::uint32_t replications) {
  loaded.document = value_or_fail(
      loaded.document.with("/replications", std::to_string(replications), "--until-decided"),
      kFailed);
  loaded.scenario = value_or_fail(
      scenario::read_scenario(loaded.document, loaded.folder, loaded.options), kInvalid);
  loaded.scenario.targets = first.base.targets;
  loaded.scenario.headroom = first.base.headroom;
  loaded.scenario.prefer = first.base.prefer;
  sweep::Plan plan = loading::with_needed_estimate(plan_of(loaded, false));
  plan.with_detection = first.with_detection;
  return plan;
}

SimulatedPlan simulate_until_decided(
    const loading::LoadedScenario& loaded, const sweep::Plan& first,
    const std::function<sweep::ExecuteOptions(const sweep::Plan&)>& begin_round) {
  double worked_ns = 0;
  for (sweep::Plan plan = first;;) {
    SimulatedPlan done = simulated(plan, begin_round(plan));
    const results::Rows rows = rows_in_csv(cells_csv(plan, done.worlds));
    worked_ns += work_ns(plan, rows);
    const auto next = next_replications(plan, rows, worked_ns);
    if (!next) return done;
    worked_ns += price_of(plan).estimate_ns;
    plan = with_replications(loaded, first, *next);
  }
}

bool is_decided(const std::string& folder, const sweep::Plan& first, const sweep::Plan& plan) {
  // Only --until-decided stores more replications than the scenario asks for.
  if (plan.base.replications > first.base.replications) return true;
  const results::Rows rows =
      rows_in_csv(value_or_fail(results::read_file(folder + "/cells.csv"), kInputOutput));
  return !next_replications(plan, rows, work_ns(plan, rows));
}

}  // namespace flatline::conclusion
