// Implements --until-decided: adds replications until each target is decided, within a budget.
#include "cli/core/until_decided.hpp"

#include <algorithm>
#include <cmath>
#include <span>
#include <utility>

#include "cli/core/command.hpp"
#include "detect/program.hpp"
#include "flatline/results/table.hpp"
#include "flatline/sim/knowledge.hpp"
#include "flatline/sweep/rows.hpp"
#include "flatline/tune/judging.hpp"

namespace flatline::cli {
namespace {

constexpr double kMostWorkNs = 60e9;
// A run of exactly the estimated length decides only half of the time.
constexpr double kMargin = 1.5;
constexpr double kLeastGrowth = 2;
constexpr double kMostReplications = 10'000;  // The limit of a scenario.
// The event engine's time for one message. The number of messages is known only after a run.
constexpr double kMessageNs = 120;

// A script's time for one heartbeat. It is assumed, because no clock may decide a result.
constexpr double kProgramNs = 10'000;

double programs_ns(const sweep::Plan& plan) {
  const auto is_program = [](const auto& entry) { return detect::is_program(*entry.info); };
  const auto programs = std::ranges::count_if(plan.judges, is_program);
  return static_cast<double>(programs) * kProgramNs * sweep::planned_heartbeats(plan);
}

// The estimated CPU time of the simulation behind these rows.
double work_ns(const sweep::Plan& plan, const report::TableLots& rows) {
  if (sweep::suitable_engine(plan) != sweep::Engine::event)
    return sweep::expected_ns(plan) + programs_ns(plan);
  double per_second = 0;
  value_or_fail(rows([&](const results::Table& batch) -> Result<std::monostate> {
                  for (std::size_t r = 0; r < batch.rows.size(); ++r) {
                    const auto sent = results::cell_number(batch.at(r, "messages_per_s"));
                    per_second = std::max(per_second, sent.value_or(0));
                  }
                  return std::monostate{};
                }),
                kInputOutput);
  return per_second * plan.base.duration.seconds() * plan.base.replications * kMessageNs *
             static_cast<double>(plan.base.team ? plan.cells : plan.worlds.size()) +
         programs_ns(plan);
}

// How many replications to simulate next. Nothing if more would decide nothing, or if the budget
// does not allow twice as many. `worked_ns` is the part of the budget that is spent.
std::optional<std::uint32_t> next_replications(const sweep::Plan& plan,
                                               const report::TableLots& rows, double worked_ns) {
  const double times =
      value_or_fail(study::times_to_decide(rows, study::judging_of(plan.base, true)), kFailed);
  if (times <= 1) return std::nullopt;
  const double now = plan.base.replications;
  const double wanted = std::ceil(now * std::max(kLeastGrowth, times * kMargin));
  const double room = std::min(kMostReplications,
                               std::floor((kMostWorkNs - worked_ns) / (work_ns(plan, rows) / now)));
  // If the budget allows no further round after this one, this one uses all of it.
  const double next = wanted * (1 + kLeastGrowth) > room ? room : wanted;
  if (next < now * kLeastGrowth) return std::nullopt;
  return static_cast<std::uint32_t>(next);
}

SimulatedPlan simulated(sweep::Plan plan, const Simulation& simulation, ProgressMeter& meter) {
  SimulatedPlan out{std::move(plan), {}};
  out.worlds.resize(out.plan.worlds.size());
  sweep::ExecuteOptions options =
      execute_options(simulation, engine_of(simulation, out.plan), meter);
  options.lists_mistakes = true;
  const auto use = [&](std::size_t, const sweep::World& world, const qos::Tally& tally) {
    std::size_t w = 0;
    while (out.plan.worlds[w].first_cell != world.first_cell) ++w;
    out.worlds[w] = tally;
  };
  const sweep::Executed done = sweep::execute_in_memory(std::span(&out.plan, 1), use, options);
  meter.finish();
  if (done.outcome == sweep::Outcome::interrupted)
    fail(kInterrupted, "interrupted; nothing is kept, the same command starts anew");
  return out;
}

report::TableLots rows_of(const SimulatedPlan& done) {
  return [&done](const report::UseLot& use) -> Result<std::monostate> {
    for (std::size_t w = 0; w < done.worlds.size(); ++w) {
      auto used = use(sweep::cells_table(done.plan, done.plan.world(w), done.worlds[w]));
      if (!used) return used;
    }
    return std::monostate{};
  };
}

}  // namespace

std::optional<Duration> longer_runs(const sweep::Plan& plan) {
  const Duration fair = sim::fair_duration(plan.base);
  const double times = fair.seconds() / plan.base.duration.seconds();
  if (times <= 1 || times * (sweep::expected_ns(plan) + programs_ns(plan)) > kMostWorkNs)
    return std::nullopt;
  return fair;
}

SimulatedPlan simulate_until_decided(const PlanOf& plan_of, const sweep::Plan& first,
                                     const Simulation& simulation, ProgressMeter& meter) {
  // Shares of the rest of the bar. Nobody knows whether a further round will follow.
  constexpr double kOfFirstRound = 0.5, kOfLaterRound = 0.8;
  meter.enter(kOfFirstRound, "");
  SimulatedPlan done = simulated(first, simulation, meter);
  double worked_ns = work_ns(first, rows_of(done));
  while (const auto next = next_replications(done.plan, rows_of(done), worked_ns)) {
    meter.enter(kOfLaterRound, "");
    done = simulated(plan_of(*next), simulation, meter);
    worked_ns += work_ns(done.plan, rows_of(done));
  }
  return done;
}

bool is_decided(const std::string& folder, const sweep::Plan& first, const sweep::Plan& plan) {
  constexpr std::size_t kBatchRows = 1000;
  // Only --until-decided stores more replications than the scenario asks for.
  if (plan.base.replications > first.base.replications) return true;
  const report::TableLots rows = [&](const report::UseLot& use) {
    return results::read_csv_lots(folder + "/cells.csv", kBatchRows, use);
  };
  return !next_replications(plan, rows, work_ns(plan, rows));
}

}  // namespace flatline::cli
